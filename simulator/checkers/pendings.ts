import { gitRepoOf, isOfGroup, targetOf, withoutTarget, writersOf } from "./contexts.ts";
import { finalStates } from "./final-state.ts";
import { isHeldBack } from "./is-held-back.ts";
import { marksOf } from "./marks.ts";
import type { Checker, Violation } from "./violation.ts";

/**
 * Checks that once the world has settled, only Fleet's current commit is pending, and only under the current names of its marks.
 */
export const pendings: Checker = (world) => {
  const notifications = world.team === null ? [world.notification] : [world.notification, world.team];
  const current = new Set(
    notifications.flatMap((by) => {
      const marks = marksOf(world, by);
      return finalStates(world, by).flatMap(({ gitRepo, commit }) =>
        marks.map(({ nameOf }) => [gitRepo.repository.name, commit, nameOf(gitRepo.name)].join(" ")),
      );
    }),
  );
  const isThere = (name: string) => world.gitRepos.some((it) => it.name === name && it.isThere);
  // A removed destination cannot close its marks once its token is revoked (docs/reference/guarantees-in-detail.md).
  const hasWriter = (context: string) =>
    writersOf(context).some(({ by, destination }) => {
      const form = notifications.find(({ name }) => name === by)?.forms.now(destination);
      return form !== undefined && (form.isThere || form.token < 2);
    });
  // A replaced commit stays pending for as long as Fleet's rollout delays the current commit for its target.
  const isWaiting = (context: string) => isThere(gitRepoOf(context)) && isHeldBack(world, gitRepoOf(context), targetOf(context));
  return world.gitHub.latestStatuses().flatMap(({ repository, sha, context, state, description }): Violation[] => {
    const isCurrent = current.has([repository, sha, withoutTarget(context)].join(" "));
    // No shard owns a GitRepo that was deleted before its new shard took it over (docs/reference/guarantees-in-detail.md).
    const isNobodys = world.shards.length > 1 && !isThere(gitRepoOf(context));
    if (isOfGroup(context) || state !== "pending" || isCurrent || isNobodys || !hasWriter(context)) return [];
    if (description.startsWith("Replaced by") && isWaiting(context)) return [];
    return [{ promise: "pendings", ms: world.nowMs, text: `${context} of ${sha} is left pending: "${description}"` }];
  });
};
