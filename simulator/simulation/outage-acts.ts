import type { Act } from "./act.ts";
import { Dice } from "./dice.ts";
import type { Fault, FaultPlace } from "./fault-plan.ts";
import type { Scene } from "./git-acts.ts";
import { receivers } from "./simulated-notification.ts";

/**
 * The services that can be down, and the possible faults at each injection point. Each point fails the same way for the whole
 * outage.
 */
export const outages: Readonly<Record<string, Readonly<Partial<Record<FaultPlace, readonly [Fault, ...Fault[]]>>>>> = {
  github: {
    ask: ["unavailable"],
    read: ["status500", "reset"],
    write: ["status502", "resetBefore", "resetAfter", "lost502"],
  },
  history: { ask: ["unavailable"] },
  receivers: { hook: ["status503", "refused", "resetAfter", "hang"] },
  permission: { read: ["forbidden", "missing"], write: ["forbidden", "missing"] },
  store: { save: ["refused", "lost"], lease: ["unavailable"] },
};

/** The fraction of worlds with a long outage. Such worlds last longer, so they cost more. */
const share = 0.04;
const leastMs = 60_000;
const mostMs = 1_800_000;
/** The acts during an outage, with their relative frequency. */
const meanwhile = { push: 10, pushBad: 3, merge: 3, revert: 1, forcePush: 1, pin: 2, unpin: 2, kill: 2 } as const;

/** An outage that begins during a story, and the acts until it ends. Usually empty. */
export function outageStory(seed: number, startMs: number): readonly Act[] {
  return (["outage", "questionOutage"] as const).flatMap((kind) => storyOf(kind, seed, startMs));
}

function storyOf(kind: Act["kind"], seed: number, startMs: number): readonly Act[] {
  const dice = new Dice(seed).fork(kind);
  if (!dice.chance(share)) return [];
  const fromMs = startMs + dice.between(0, 60_000);
  const outage: Act = { atMs: fromMs, kind, seed: dice.fork("outage").seed };
  const toMs = fromMs + lengthMs(new Dice(outage.seed));
  const acts = Array.from({ length: dice.between(1, 12) }, (_, index): Act => {
    return {
      atMs: dice.between(fromMs, toMs),
      kind: dice.weighted(meanwhile),
      seed: dice.fork(`act ${index}`).seed,
    };
  });
  return [outage, ...acts];
}

/** Starts an outage of GitHub, only its history API, the App's permission, one receiver, or writes to the API server. */
export function beginOutage({ world, dice }: Scene): void {
  const name = dice.pick(Object.keys(outages));
  const host = name === "receivers" ? dice.pick(Object.values(receivers)) : "";
  const forMs = lengthMs(dice);
  const failures = Object.entries(outages[name] ?? {}).map(([place, ways]) => ({
    place: place as FaultPlace,
    fault: dice.pick(ways),
  }));
  world.tell(`${host || name} is down for ${Math.round(forMs / 1_000)} s: ${failures.map(({ fault }) => fault).join(", ")}`);
  const restores = failures.map((failure) => world.faults.takeDown({ ...failure, host }));
  // GitHub sends a webhook when a permission is granted, but not every installation receives webhooks.
  const isTold = name === "permission" && dice.chance(0.5);
  world.clock.wakeAt(world.nowMs + forMs, () => {
    for (const restore of restores) restore();
    if (isTold) world.feed({ kind: "installed" });
  });
}

/** The kinds of git query that random worlds send, with the relative frequency of their outages. */
const questionKinds = { pullRequests: 5, pullRequest: 1, relation: 1, branchHead: 1 } as const;

/** Fails only one kind of git query, for a while or for as long as the world has faults. */
export function beginQuestionOutage({ world, dice }: Scene): void {
  const [host, isLasting] = [dice.weighted(questionKinds), dice.chance(0.3)];
  world.tell(`the question ${host} fails ${isLasting ? "from now on" : `for ${Math.round(lengthMs(dice) / 1_000)} s`}`);
  const restore = world.faults.takeDown({ place: "ask", fault: "unavailable", host });
  if (!isLasting) world.clock.wakeAt(world.nowMs + lengthMs(dice), restore);
}

/** The outage's duration. It depends only on the act's seed. */
function lengthMs(dice: Dice): number {
  return dice.fork("length").between(leastMs, mostMs);
}
