import type { ObservedWorld } from "./observed-world.ts";
import { formsOf, isOfEvery, ordersOf, type ToldEvent, toldEvent, toldStreams } from "./told-event.ts";
import type { Hook } from "../simulation/ledger.ts";
import type { Checker, Violation } from "./violation.ts";

/**
 * Checks that a repeated webhook has the same id and body, and that each sequence number belongs to one message. A message may
 * arrive after a later one only if its sender had given up. Under `every`, the sequence has no gaps.
 */
export const webhookIdentity: Checker = (world) => {
  const hooks = world.ledger.of("hook");
  const taken = Map.groupBy(
    hooks.filter((it) => it.isTaken && !it.isLate),
    (it) => it.stream,
  );
  const twice = [...toldStreams(hooks).values()].flatMap((told) => saidTwice(world, told));
  return [...differences(hooks), ...twice, ...[...taken].flatMap(([stream, its]) => misplaced(world, { stream, taken: its }))];
};

/** Finds consecutive messages with the same content but different ids. A receiver cannot recognise them as repetitions. */
function saidTwice(world: ObservedWorld, told: readonly ToldEvent[]): Violation[] {
  return told.flatMap((event, index): Violation[] => {
    const before = told[index - 1];
    if (before === undefined || before.hook.id === event.hook.id || before.hook.sequence + 1 !== event.hook.sequence) return [];
    // A GitRepo that was pointed to another repository and back starts again, even if nothing was sent meanwhile.
    if (event.relation === "first" && world.find(event.gitRepo).formerly !== undefined) return [];
    const says = (it: ToldEvent) => [it.type, it.at, it.commit, it.rolledBackFrom, it.uid].join(" ");
    // A success that came without its pull requests is followed by one that has them.
    if (event.type === "GitRepoReady" && before.pullRequestsPending && !event.pullRequestsPending) return [];
    // A bundle that fails after the commit's Job or another bundle has failed gets a message of its own.
    if (event.failedBundle !== "" && event.failedBundle !== before.failedBundle) return [];
    if (says(before) !== says(event)) return [];
    return [
      { promise: "webhook identity", ms: event.hook.ms, text: `${event.hook.stream} was told ${says(event)} under two ids` },
    ];
  });
}

function differences(hooks: readonly Hook[]): Violation[] {
  const byId = new Map<string, Hook>();
  return hooks.flatMap((hook): Violation[] => {
    const known = byId.get(hook.id);
    byId.set(hook.id, known ?? hook);
    if (known === undefined || known.body === hook.body) return [];
    return [{ promise: "webhook identity", ms: hook.ms, text: `${hook.id} came with two bodies: ${known.body} / ${hook.body}` }];
  });
}

function misplaced(world: ObservedWorld, { stream, taken }: { stream: string; taken: readonly Hook[] }): Violation[] {
  const bySequence = new Map<number, Hook>();
  const violations: Violation[] = [];
  let last = 0;
  let uid = "";
  for (const [index, hook] of taken.entries()) {
    const { sequence, id, ms } = hook;
    const event = toldEvent(hook);
    // A gap is allowed before the first message of a new or recreated GitRepo.
    const hasBegun = event.uid !== uid;
    uid = event.uid;
    const known = bySequence.get(sequence);
    const violation = (text: string) => violations.push({ promise: "webhook identity", ms, text: `${stream}: ${text}` });
    if (known !== undefined && known.id !== id && !isRewritten(world, known, hook)) violation(`two ids at ${sequence}`);
    const isGap = !hasBegun && sequence > last + 1 && isOfEvery(world, hook) && !maySkip(world, taken[index - 1], hook);
    // After a takeover, a shard may drop a bundle's stream and find it again in the previous shard's Delivery
    // (docs/reference/guarantees-in-detail.md).
    const isFoundAgain = world.shards.length > 1 && stream.includes("::");
    if (isGap || (sequence < last && !isFoundAgain)) violation(`${sequence} came after ${last}`);
    bySequence.set(sequence, hook);
    last = Math.max(last, sequence);
  }
  return violations;
}

/** A message gets a new id if its URL or body has changed since it was first sent. */
function isRewritten(world: ObservedWorld, before: Hook, after: Hook): boolean {
  const isSame = before.body === after.body && before.isMoved === after.isMoved;
  return !isSame && formsOf(world, after.stream, [before.sinceMs, after.ms]).length > 1;
}

/** True if the destination had `order: latest` at some time since the previous message, so messages could be superseded. */
function maySkip(world: ObservedWorld, before: Hook | undefined, after: Hook): boolean {
  return ordersOf(world, after, before?.sinceMs ?? -Infinity).includes("latest");
}
