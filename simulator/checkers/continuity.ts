import { isPointedBack } from "./is-pointed-back.ts";
import type { ObservedWorld } from "./observed-world.ts";
import { repositoryWith } from "./repository-with.ts";
import { isOfEvery, type ToldEvent, toldStreams } from "./told-event.ts";
import type { Checker, Violation } from "./violation.ts";

/**
 * Checks that under `every` each message continues from the previous one, even across a receiver's outage. `previousCommit` must
 * be the receiver's last position, and "deployed" may name only pull requests merged since the last one that had its list.
 */
export const continuity: Checker = (world) => {
  return [...toldStreams(world.ledger.of("hook"))].flatMap(([stream, told]) =>
    broken(world, told).map(({ event, text }): Violation => {
      return { promise: "continuity", ms: event.hook.ms, text: `${stream} was told ${event.type} of ${event.at} ${text}` };
    }),
  );
};

function broken(world: ObservedWorld, told: readonly ToldEvent[]): readonly { event: ToldEvent; text: string }[] {
  const found: { event: ToldEvent; text: string }[] = [];
  let before: ToldEvent | null = null;
  let deployed: ToldEvent | null = null;
  for (const event of told) {
    if (event.hook.id === before?.hook.id) continue;
    if (before === null || !isNext(world, before, event)) deployed = null;
    else if (!goesOnFrom(before, event))
      found.push({ event, text: `as ${event.relation} after ${event.previousCommit}, and came from ${before.at}` });
    if (deployed !== null && event.type === "GitRepoReady") {
      const known = knownBefore(world, deployed, event);
      if (known.length > 0) found.push({ event, text: `with #${known.join(", #")}, which came in before ${deployed.at}` });
    }
    if ((event.type === "GitRepoReady" || event.type === "GitRepoRolledBack") && !event.pullRequestsPending) deployed = event;
    before = event;
  }
  return found;
}

/** True if no message was dropped between the two, and the GitRepo and its repository stayed the same throughout. */
function isNext(world: ObservedWorld, before: ToldEvent, event: ToldEvent): boolean {
  const isOfSame = before.uid === event.uid && before.repository === event.repository && !isPointedBack(world, event);
  const isBehind = before.hook.sequence + 1 === event.hook.sequence;
  return isOfSame && isBehind && isOfEvery(world, before.hook) && isOfEvery(world, event.hook);
}

function goesOnFrom(before: ToldEvent, { previousCommit, relation, at }: ToldEvent): boolean {
  return previousCommit === before.at && (relation === "rolledBack" || (relation === "same") === (at === previousCommit));
}

/** The pull requests that the event names although they were already deployed. */
function knownBefore(world: ObservedWorld, deployed: ToldEvent, { gitRepo, at, pullRequests }: ToldEvent): readonly number[] {
  const came = repositoryWith(world.find(gitRepo), at).pullRequests(deployed.at, at);
  return pullRequests.filter((number) => came.every((it) => it.number !== number));
}
