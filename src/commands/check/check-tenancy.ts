import { resolveRules } from "../../core/notification/resolving/resolve.ts";
import type { Problem } from "../../core/notification/rule.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import { getNotificationKey } from "../../core/state/notification-set.ts";
import { type CheckedNotification, type CheckFinding, getValidNotification } from "./check-source.ts";
import { placeholderGitRepo, listSampleGitRepoNames, placeholderNamespace, withDefaultNamespace } from "./placeholders.ts";
import { getFamilyName, isClusterWide, findLevelsAbove } from "../../core/notification/resolving/chains.ts";
import { compileMatcherWithoutLabels, type SelectedGitRepo } from "../../core/notification/resolving/match.ts";

/**
 * Finds contexts that belong to others, and changes of final destinations. A context is an error if it names a namespace of the
 * platform or of one of the files. Any other namespace may or may not exist in the cluster, so it gets a suggestion.
 */
export function checkTenancy(checked: readonly CheckedNotification[]): { findings: CheckFinding[]; suggestions: CheckFinding[] } {
  const valid = checked.map(getValidNotification).filter((it) => it !== null);
  const named = new Set(valid.flatMap(listNamedNamespaces));
  const findings: CheckFinding[] = [];
  const suggestions: CheckFinding[] = [];
  const clusterWide = valid.filter(isClusterWide);
  for (const one of checked) {
    const notification = getValidNotification(one);
    if (notification === null) continue;
    const others = isClusterWide(notification) ? [] : [...new Set([...clusterWide, ...findLevelsAbove(notification, valid)])];
    const certain = findTenancyProblems(notification, { others, isWorkspace: (it) => named.has(it) });
    findings.push(...[...certain.values()].map(one.locate));
    for (const [key, problem] of findTenancyProblems(notification, { others, isWorkspace: () => true })) {
      if (!certain.has(key))
        suggestions.push(one.locate({ ...problem, message: `If that namespace is in use: ${problem.message}` }));
    }
  }
  return { findings, suggestions };
}

/** Resolves the Notification for GitRepos that it could select. Returns one problem for each field path. */
function findTenancyProblems(
  configured: Notification,
  { others, isWorkspace }: { others: readonly Notification[]; isWorkspace: (namespace: string) => boolean },
): ReadonlyMap<string, Problem> {
  const notification = withDefaultNamespace(configured, placeholderNamespace);
  const { identity } = notification;
  const levels = [...others.map((it) => withDefaultNamespace(it, placeholderNamespace)), notification];
  const resolution = resolveRules(levels, { isWorkspace });
  const resolveProblems = (gitRepo: SelectedGitRepo) => {
    const selecting = resolution.levels.listVisibleIn(gitRepo.namespace).filter((it) => compileMatcherWithoutLabels(it)(gitRepo));
    return resolution.getRulesForLevels(selecting, gitRepo).problems;
  };
  const family = levels.filter((it) => getFamilyName(it) === getFamilyName(notification));
  const names = [placeholderGitRepo.name, ...family.flatMap(listSampleGitRepoNames)];
  const found = listNamedNamespaces(notification)
    .flatMap((namespace) => names.flatMap((name) => resolveProblems({ ...placeholderGitRepo, namespace, name })))
    .filter((it) => getNotificationKey(it.notification) === getNotificationKey(identity))
    .map((it) => it.problem)
    .filter(
      ({ code }) => code === "FinalDestination" || (code === "ContextNotAllowed" && identity.namespace !== placeholderNamespace),
    );
  return new Map(found.toReversed().map((it) => [it.path.join("."), it]));
}

/** The namespaces that a Notification names literally. Patterns are ignored. */
function listNamedNamespaces({ identity, spec: { gitRepos = {} } }: Notification): readonly string[] {
  if (identity.kind === "Notification") return [identity.namespace];
  const patterns = "namespaces" in gitRepos ? (gitRepos.namespaces as readonly string[]) : [];
  return patterns.filter((it) => !/[*?]/.test(it));
}
