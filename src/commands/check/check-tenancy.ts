import { resolveRules } from "../../core/notification/resolving/resolve.ts";
import type { Problem } from "../../core/notification/rule.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import { keyOf } from "../../core/state/notification-set.ts";
import { type CheckedNotification, type Finding, validOf } from "./check-source.ts";
import { doubtsWithoutGrant } from "./doubts-without-grant.ts";
import { anyGitRepo, unknownNamespace, withNamespace } from "./placed-anywhere.ts";

/**
 * Finds contexts that belong to others, and changes of final destinations. A context is an error if it names a namespace of the
 * platform or of one of the files. If it names another, only the cluster knows whether that exists, so it gets a suggestion.
 */
export function checkTenancy(checked: readonly CheckedNotification[]): { findings: Finding[]; suggestions: Finding[] } {
  const valid = checked.map(validOf).filter((it) => it !== null);
  const upper = valid.filter((it) => it.identity.kind === "ClusterNotification");
  const named = new Set(valid.flatMap(namespacesOf));
  const [findings, suggestions]: [Finding[], Finding[]] = [[], []];
  const doubts = doubtsWithoutGrant(valid);
  for (const one of checked) {
    const notification = validOf(one);
    if (notification === null) continue;
    suggestions.push(...doubts.filter((it) => it.notification === notification.identity).map((it) => one.place(it.problem)));
    const certain = problemsOf(notification, { upper, isWorkspace: (it) => named.has(it) });
    findings.push(...[...certain.values()].map(one.place));
    for (const [key, problem] of problemsOf(notification, { upper, isWorkspace: () => true })) {
      if (!certain.has(key))
        suggestions.push(one.place({ ...problem, message: `If that namespace is in use: ${problem.message}` }));
    }
  }
  return { findings, suggestions };
}

/** Resolves the Notification for GitRepos that it could select. Returns one problem for each place, by its path. */
function problemsOf(
  written: Notification,
  { upper, isWorkspace }: { upper: readonly Notification[]; isWorkspace: (namespace: string) => boolean },
): ReadonlyMap<string, Problem> {
  const notification = withNamespace(written, unknownNamespace);
  const { identity } = notification;
  const levels = identity.kind === "ClusterNotification" ? [notification] : [...upper, notification];
  const resolution = resolveRules(levels.map(withoutLabels), { isWorkspace });
  const patterns = levels.filter((it) => it.identity.name === identity.name).flatMap((it) => it.spec.gitRepos?.names ?? []);
  const names = [anyGitRepo.name, ...patterns.map((it) => it.replaceAll(/[*?]/g, "X"))];
  const found = namespacesOf(notification)
    .flatMap((namespace) => names.flatMap((name) => resolution.rulesOf({ ...anyGitRepo, namespace, name }).problems))
    .filter((it) => keyOf(it.notification) === keyOf(identity))
    .map((it) => it.problem)
    .filter(
      ({ code }) => code === "FinalDestination" || (code === "ContextNotAllowed" && identity.namespace !== unknownNamespace),
    );
  return new Map(found.toReversed().map((it) => [it.path.join("."), it]));
}

/** The namespaces that a Notification names. A pattern names none. */
function namespacesOf({ identity, spec: { gitRepos = {} } }: Notification): readonly string[] {
  if (identity.kind === "Notification") return [identity.namespace];
  const patterns = "namespaces" in gitRepos ? (gitRepos.namespaces as readonly string[]) : [];
  return patterns.filter((it) => !/[*?]/.test(it));
}

function withoutLabels(notification: Notification): Notification {
  const { selector: _selector, ...gitRepos } = notification.spec.gitRepos ?? {};
  return { ...notification, spec: { ...notification.spec, gitRepos } };
}
