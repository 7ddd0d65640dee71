import { resolveRules } from "../../core/notification/resolving/resolve.ts";
import type { Problem } from "../../core/notification/rule.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import { keyOf } from "../../core/state/notification-set.ts";
import { type CheckedNotification, type Finding, validOf } from "./check-source.ts";
import { doubtsWithoutGrant } from "./doubts-without-grant.ts";
import { anyGitRepo, sampleNamesOf, unknownNamespace, withNamespace } from "./placed-anywhere.ts";
import { familyNameOf, isClusterWide, levelsAbove } from "../../core/notification/resolving/chains.ts";
import { matcherWithoutLabels, type SelectedGitRepo } from "../../core/notification/resolving/match.ts";

/**
 * Finds contexts that belong to others, and changes of final destinations. A context is an error if it names a namespace of the
 * platform or of one of the files. If it names another, only the cluster knows whether that exists, so it gets a suggestion.
 */
export function checkTenancy(checked: readonly CheckedNotification[]): { findings: Finding[]; suggestions: Finding[] } {
  const valid = checked.map(validOf).filter((it) => it !== null);
  const named = new Set(valid.flatMap(namespacesOf));
  const [findings, suggestions]: [Finding[], Finding[]] = [[], []];
  const doubts = Map.groupBy(doubtsWithoutGrant(valid), (it) => it.notification);
  const upper = valid.filter(isClusterWide);
  for (const one of checked) {
    const notification = validOf(one);
    if (notification === null) continue;
    suggestions.push(...(doubts.get(notification.identity) ?? []).map((it) => one.place(it.problem)));
    const others = isClusterWide(notification) ? [] : [...new Set([...upper, ...levelsAbove(notification, valid)])];
    const certain = problemsOf(notification, { others, isWorkspace: (it) => named.has(it) });
    findings.push(...[...certain.values()].map(one.place));
    for (const [key, problem] of problemsOf(notification, { others, isWorkspace: () => true })) {
      if (!certain.has(key))
        suggestions.push(one.place({ ...problem, message: `If that namespace is in use: ${problem.message}` }));
    }
  }
  return { findings, suggestions };
}

/** Resolves the Notification for GitRepos that it could select. Returns one problem for each place, by its path. */
function problemsOf(
  written: Notification,
  { others, isWorkspace }: { others: readonly Notification[]; isWorkspace: (namespace: string) => boolean },
): ReadonlyMap<string, Problem> {
  const notification = withNamespace(written, unknownNamespace);
  const { identity } = notification;
  const levels = [...others.map((it) => withNamespace(it, unknownNamespace)), notification];
  const resolution = resolveRules(levels, { isWorkspace });
  const problemsFor = (gitRepo: SelectedGitRepo) => {
    const selecting = resolution.levels.in(gitRepo.namespace).filter((it) => matcherWithoutLabels(it)(gitRepo));
    return resolution.rulesUnder(selecting, gitRepo).problems;
  };
  const family = levels.filter((it) => familyNameOf(it) === familyNameOf(notification));
  const names = [anyGitRepo.name, ...family.flatMap(sampleNamesOf)];
  const found = namespacesOf(notification)
    .flatMap((namespace) => names.flatMap((name) => problemsFor({ ...anyGitRepo, namespace, name })))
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
