import { parseRepository } from "../../history/parse-repository.ts";
import { compileGlob } from "./glob.ts";
import type { SelectedGitRepo } from "./match.ts";
import type { NotificationProblem } from "../schema/notification.ts";
import type { Rule } from "../rule.ts";
import { isOnHost } from "../../destination/kinds.ts";
import { hostTitleOf } from "../../destination/account.ts";

/** An administrator's grant: GitRepos of these namespaces may report to these repositories. All are patterns (`compileGlob`). */
export interface RepositoryGrant {
  readonly namespace: string;
  /** Absent: on any host. */
  readonly host?: string;
  /** `owner/name`. */
  readonly repository: string;
}

/** True if a GitRepo may be reported to the repository that it names. */
export type RepositoryPolicy = (gitRepo: Pick<SelectedGitRepo, "namespace" | "repo">) => boolean;

/** The policy for runs that write nothing to a git host: replays, checks, simulations without tenants. */
export const anyRepository: RepositoryPolicy = () => true;

/** True for the namespaces in which platform teams keep their own GitRepos, and tenants may not write. */
export function isPlatformNamespace(namespace: string): boolean {
  return namespace === "fleet-default" || namespace === "fleet-local";
}

/**
 * Decides which namespace may report to which repository (docs/guide/security.md#who-may-report-where). Without a policy, any author of a
 * GitRepo could write to every repository that the App is installed on: Fleet needs the author's credentials to read a
 * repository, but Signalman uses its own.
 *
 * 1. A namespace with grants may report only to the repositories of those grants. Repository names ignore case, as on GitHub.
 * 2. Without a grant, fleet-default and fleet-local may report to every repository, and other namespaces to none.
 * 3. An address that names no repository needs no grant, because nothing is written to it.
 *
 * Takes O(grants) for each GitRepo.
 */
export function repositoryPolicy(grants: readonly RepositoryGrant[]): RepositoryPolicy {
  const compiled = grants.map(({ namespace, host = "*", repository }) => ({
    isOfHost: compileGlob(host.toLowerCase()),
    isOfNamespace: compileGlob(namespace),
    isOfRepository: compileGlob(repository.toLowerCase()),
  }));
  return ({ namespace, repo }) => {
    const repository = parseRepository(repo);
    if (repository === null) return true;
    const own = compiled.filter((it) => it.isOfNamespace(namespace));
    if (own.length === 0) return isPlatformNamespace(namespace);
    const name = `${repository.owner}/${repository.name}`.toLowerCase();
    return own.some((it) => it.isOfHost(repository.host) && it.isOfRepository(name));
  };
}

/** The policy for commands other than `run`. If they get no grants, the grants of `run` are unknown, so all is allowed. */
export function knownPolicy(grants: readonly RepositoryGrant[]): RepositoryPolicy {
  return grants.length === 0 ? anyRepository : repositoryPolicy(grants);
}

/**
 * Keeps only the webhooks of a GitRepo whose namespace may not report to its repository. The problems appear in the condition of
 * each Notification.
 */
export function settlePolicy(
  rules: readonly Rule[],
  { gitRepo, policy }: { gitRepo: SelectedGitRepo; policy: RepositoryPolicy },
): { readonly rules: readonly Rule[]; readonly problems: readonly NotificationProblem[] } {
  if (policy(gitRepo)) return { rules, problems: [] };
  const [webhooks, refused] = [
    rules.filter((it) => !isOnHost(it.config)),
    rules.filter((it) => isOnHost(it.config) && !it.suspended),
  ];
  return { rules: webhooks, problems: refused.map((it) => refusal(it, gitRepo)) };
}

function refusal({ notification, destination, account }: Rule, { namespace, name, repo }: SelectedGitRepo): NotificationProblem {
  const repository = parseRepository(repo);
  const path = repository === null ? repo : `${repository.owner}/${repository.name}`;
  const message =
    `Destination "${destination}" is not sent for GitRepo ${namespace}/${name}: namespace ${namespace} may not report ` +
    `to ${path} on ${hostTitleOf(account)}. Signalman's administrator can allow it with --repository-policy ${namespace}=${path.replaceAll(" ", "?")}.`;
  return { notification, problem: { code: "RepositoryNotAllowed", path: ["spec", "destinations"], message } };
}
