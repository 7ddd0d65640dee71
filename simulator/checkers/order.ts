import type { ObservedWorld } from "./observed-world.ts";
import { hidesCommits } from "./hides-commits.ts";
import { isPointedBack } from "./is-pointed-back.ts";
import { repositoryWith } from "./repository-with.ts";
import { isReturn, plainReturns } from "./returns.ts";
import { type ToldEvent, toldStreams, whoseStream } from "./told-event.ts";
import type { Checker, Violation } from "./violation.ts";

/**
 * Checks the order of each stream:
 * - A message's commit equals or descends from the previous one, unless its relation is rolled back, diverged or unknown.
 * - Repetitions count too: a late retry must not move the receiver back.
 * - The relation that a message claims is true in git.
 * - A return to a diverged commit that was reported as deployed is a rollback. Going forward again is not.
 * - "unknown" is allowed only if GitHub rejected the query or did not respond for `maxHold`.
 */
export const order: Checker = (world) => {
  const hooks = world.ledger.of("hook");
  return [...toldStreams(hooks)].flatMap(([stream, told]) => {
    return told.flatMap((event, index): Violation[] => {
      const { at, relation, type, hook } = event;
      const violation = (text: string) => [
        { promise: "order", ms: hook.ms, text: `${stream} was told ${type} of ${at} ${text}` },
      ];
      if (!isSo(world, event)) return violation(`as ${relation}: git denies it`);
      if (relation === "unknown" && !wasUnknowable(world, event)) return violation("as unknown: GitHub had told");
      const before = told[index - 1];
      // The order starts again with a recreated GitRepo.
      if (before === undefined || before.uid !== event.uid || isPointedBack(world, event)) return [];
      if (hidesReturn(world, told, event)) return violation(`as diverged: it is a return from ${event.previousCommit}`);
      if (turnsRound(before, event)) return violation(`as a rollback, right after the rollback from it`);
      if (saysSo(event) || follows(world, before, event)) return [];
      return violation(`after ${before.at}, as if that were older (${relation})`);
    });
  });
};

function saysSo({ type, relation, rolledBackFrom }: ToldEvent): boolean {
  return type === "GitRepoRolledBack" || rolledBackFrom !== "" || relation === "diverged" || relation === "unknown";
}

function newerOf({ type, commit, rolledBackFrom }: ToldEvent): string {
  return type === "GitRepoRolledBack" ? commit : rolledBackFrom;
}

function hidesReturn(world: ObservedWorld, told: readonly ToldEvent[], event: ToldEvent): boolean {
  const { gitRepo, at, relation, previousCommit, timestampMs, uid } = event;
  if (relation !== "diverged") return false;
  const isIn = ({ fromMs, toMs }: { fromMs: number; toMs: number }, ms: number) =>
    fromMs + world.skewMs <= ms && ms + world.skewMs < toMs;
  return plainReturns(world, gitRepo).some(
    ({ from, to, before, again }) =>
      from === previousCommit &&
      to === at &&
      isIn(again, timestampMs) &&
      told.some((it) => it.type === "GitRepoReady" && it.at === to && it.uid === uid && isIn(before, it.timestampMs)),
  );
}

/** True if each of two commits is reported as a rollback from the other. */
function turnsRound(before: ToldEvent, event: ToldEvent): boolean {
  return newerOf(before) === event.at && newerOf(event) === before.at;
}

/**
 * Checks the relation that an event claims. A rolled-back commit must be newer than the running one, in git or by a return.
 * "diverged" may refer to any commit pushed by then, because the ledger does not show which commit the receiver may have seen.
 */
function isSo(world: ObservedWorld, event: ToldEvent): boolean {
  const repository = repositoryWith(world.find(event.gitRepo), event.at);
  const { gitRepo, at, hook } = event;
  const newer = newerOf(event);
  if (newer !== "")
    return repository.relation(newer, at) === "behind" || isReturn(world, { gitRepo, from: newer, to: at }, hook.ms);
  if (event.relation !== "diverged" || hidesCommits(repository)) return event.relation !== "rolledBack";
  return [...repository.commits.values()].some((it) => it.pushedMs <= hook.ms && repository.relation(it.sha, at) === "diverged");
}

/**
 * The relation is decided when the message is created (by the product's clock), or later if a previous Lease holder's late write
 * comes before it.
 */
function wasUnknowable({ questions, notification, team, skewMs }: ObservedWorld, event: ToldEvent): boolean {
  const { timestampMs, hook, repository } = event;
  const { maxHoldMs: forMs } = whoseStream(hook.stream).by === team?.name ? team : notification;
  return questions.wasUnknowable({ repository, forMs }, [timestampMs - skewMs, Math.max(timestampMs, hook.ms) + skewMs]);
}

function follows(world: ObservedWorld, before: ToldEvent, event: ToldEvent): boolean {
  const repository = repositoryWith(world.find(event.gitRepo), event.at);
  // Commits of two repositories are not compared. The first message about the new repository may not have arrived.
  if (!repository.commits.has(before.at)) return true;
  const relation = repository.relation(before.at, event.at);
  return relation === "same" || relation === "ahead";
}
