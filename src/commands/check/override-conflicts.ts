import { isClusterWide, withoutTwins } from "../../core/notification/resolving/chains.ts";
import { resolveRules } from "../../core/notification/resolving/resolve.ts";
import type { Notification, NotificationProblem } from "../../core/notification/schema/notification.ts";
import { anyGitRepo, sampleNamesOf } from "./placed-anywhere.ts";

/** Finds overrides that select the same GitRepo. Files show no GitRepos, so it tries the names and labels that each one asks for. */
export function overrideConflicts(valid: readonly Notification[]): readonly NotificationProblem[] {
  const distinct = withoutTwins(valid);
  const resolution = resolveRules(distinct);
  const settled = distinct
    .filter((it) => !isClusterWide(it))
    .flatMap((own) => {
      const gitRepo = {
        ...anyGitRepo,
        namespace: own.identity.namespace,
        labels: own.spec.gitRepos?.selector?.matchLabels ?? {},
      };
      return [anyGitRepo.name, ...sampleNamesOf(own)].map((name) => resolution.rulesOf({ ...gitRepo, name }));
    });
  // Many overrides may name the same GitRepo. Its problems are read once, in the last place at which it is named.
  const found = [...new Set(settled.toReversed())]
    .toReversed()
    .flatMap((it) => it.problems)
    .filter((it) => it.problem.code === "OverrideConflict");
  return [...new Map(found.map((it) => [it.notification, it])).values()];
}
