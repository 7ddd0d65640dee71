import { isClusterWide, dedupeNotifications } from "../../core/notification/resolving/chains.ts";
import { resolveRules } from "../../core/notification/resolving/resolve.ts";
import type { Notification, NotificationProblem } from "../../core/notification/schema/notification.ts";
import { placeholderGitRepo, listSampleGitRepoNames } from "./placeholders.ts";

/**
 * Finds overrides that select the same GitRepo. The files contain no GitRepos, so it tries the names and labels in each selector.
 */
export function findOverrideConflicts(valid: readonly Notification[]): readonly NotificationProblem[] {
  const distinct = dedupeNotifications(valid);
  const resolution = resolveRules(distinct);
  const resolved = distinct
    .filter((it) => !isClusterWide(it))
    .flatMap((override) => {
      const gitRepo = {
        ...placeholderGitRepo,
        namespace: override.identity.namespace,
        labels: override.spec.gitRepos?.selector?.matchLabels ?? {},
      };
      return [placeholderGitRepo.name, ...listSampleGitRepoNames(override)].map((name) =>
        resolution.getRules({ ...gitRepo, name }),
      );
    });
  // Many overrides may name the same GitRepo. Its problems are read once, at its last occurrence.
  const found = [...new Set(resolved.toReversed())]
    .toReversed()
    .flatMap((it) => it.problems)
    .filter((it) => it.problem.code === "OverrideConflict");
  return [...new Map(found.map((it) => [it.notification, it])).values()];
}
