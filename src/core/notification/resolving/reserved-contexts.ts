import { getContextKey } from "../../destination/status-context.ts";
import {
  isGateRule,
  getRuleMarkName,
  formatNotificationName,
  getMarkNameOrigin,
  type ResolvedRules,
} from "./context-conflicts.ts";
import type { SelectedGitRepo } from "./match.ts";
import type { NotificationProblem } from "../schema/notification.ts";
import { isPlatformNamespace, type RepositoryPolicy } from "./repository-policy.ts";
import type { Rule } from "../rule.ts";

/** What decides whether a GitRepo may write a context. None of it depends on the GitRepo that the context names. */
export interface Reservations {
  readonly policy: RepositoryPolicy;
  /** `SIGNALMAN_NAME`; "" if it is not set. */
  readonly installation: string;
  /** True if the namespace is known to have a Notification, a Cluster or a GitRepo, in any shard. */
  readonly isWorkspace: (namespace: string) => boolean;
  /** The final rules that a GitRepo of this name would get, if it had the labels that they select. */
  readonly getFinalRules: (gitRepo: Pick<SelectedGitRepo, "namespace" | "name">) => readonly Rule[];
}

/**
 * Drops the rules whose context is reserved for others (docs/reference/configuration.md#context-ownership):
 *
 * 1. `fleet/NS/…`, `fleet/NS@…` and `gate/NS/…` belong to the namespace NS, if that has a claim (`hasClaim`).
 * 2. The context of a final gate belongs to that gate, also against its own namespace.
 */
export function removeReservedContexts(
  rules: readonly Rule[],
  gitRepo: SelectedGitRepo,
  reservations: Reservations,
): ResolvedRules {
  const causes = new Map<Rule, string>();
  for (const rule of rules) {
    const markName = rule.suspended ? "" : getRuleMarkName(rule, gitRepo);
    if (markName === "") continue;
    const writer = { rule, gitRepo, markName };
    const cause = describeOwningNamespace(writer, reservations) || describeOwningGate(writer, reservations);
    if (cause !== "") causes.set(rule, `the name "${markName}" belongs to ${cause}`);
  }
  if (causes.size === 0) return { rules, problems: [] };
  return {
    rules: rules.filter((it) => !causes.has(it)),
    problems: [...causes].map(([rule, cause]): NotificationProblem => {
      const { notification, path } = getMarkNameOrigin(rule);
      const message = `Destination "${rule.destination}" is skipped for GitRepo ${gitRepo.namespace}/${gitRepo.name}: ${cause}`;
      return { notification, problem: { code: "ContextNotAllowed", path, message } };
    }),
  };
}

interface Writer {
  readonly rule: Rule;
  readonly gitRepo: SelectedGitRepo;
  /** The name of the rule's marks, without the installation's name. */
  readonly markName: string;
}

const reservedPattern = /^(?:fleet|gate)\/([a-z0-9-]{1,63})[/@]/;

/** The namespace that has a claim to the name, and the remedy; "" if there is none. */
function describeOwningNamespace({ gitRepo, markName }: Writer, reservations: Reservations): string {
  if (reservedPattern.exec(getContextKey("", markName))?.[1] === gitRepo.namespace) return "";
  // The first part of a name may be the name of an installation: of this one, or of another that shares the repository.
  const key = getContextKey(reservations.installation, markName);
  const owner = [key, key.slice(key.indexOf("/") + 1)]
    .map((it) => reservedPattern.exec(it)?.[1])
    .find((it) => it !== undefined && it !== gitRepo.namespace && hasClaim(it, gitRepo, reservations));
  if (owner === undefined) return "";
  return `namespace ${owner}. Remove the name to use the default, or use {{gitRepo.namespace}} instead of "${owner}".`;
}

/**
 * True if the namespace `owner` reserves its contexts. `owner` may also be just a word, like "shop" in "fleet/shop/prod".
 *
 * The platform's namespaces always have a claim, and so does a namespace that a grant names for the repository. Any other
 * namespace must be in use. Against a GitRepo of the platform it also needs a grant, so that nobody can stop the platform's
 * statuses by creating a namespace.
 */
function hasClaim(owner: string, { namespace, repo }: SelectedGitRepo, { policy, isWorkspace }: Reservations): boolean {
  if (isPlatformNamespace(owner)) return true;
  const isGranted = (it: string) => policy({ namespace: it, repo, needsFullGrant: true });
  // Only a grant for "*" covers the empty name, and such a grant names no namespace.
  if (isGranted(owner) && !isGranted("")) return true;
  return isWorkspace(owner) && (isGranted(owner) || !isPlatformNamespace(namespace));
}

/**
 * The final gate that has this name, and the remedy; "" if there is none. A tenant can delete or relabel the gate's GitRepo, so
 * the check does not need that GitRepo to exist: each word of the name is tried as the name of a GitRepo.
 */
function describeOwningGate({ rule, gitRepo, markName }: Writer, { installation, getFinalRules }: Reservations): string {
  if (rule.isFinal) return "";
  const key = getContextKey(installation, markName);
  // Only a configured name (`namedAt`) is searched for the names of other GitRepos.
  const words = rule.namedAt === undefined ? [] : (key.match(/[a-z0-9.-]+/g) ?? []);
  for (const name of new Set([gitRepo.name, ...words])) {
    const named = { ...gitRepo, name };
    const gate = getFinalRules(named).find(
      (it) => isGateRule(it) && getContextKey(installation, getRuleMarkName(it, named)) === key,
    );
    if (gate !== undefined)
      return `the final gate "${gate.destination}" of ${formatNotificationName(gate.notification)}. Remove this destination, or use a different context.`;
  }
  return "";
}
