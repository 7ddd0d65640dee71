import { limits } from "../../src/core/limits.ts";
import { Dice } from "./dice.ts";
import { perform, putRight, setOnline } from "./perform.ts";
import { type PlayOptions, play } from "./play.ts";
import { type Seams, noSeams } from "./seams.ts";
import type { SimulatedWorld } from "./simulated-world.ts";
import { checkinMs } from "./world-timings.ts";

/** True if the world is run a second time, with a gate. The guarantees about other statuses do not hold for a gate. */
export function hasGateWorld(seed: number): boolean {
  return seed % 10 === 0;
}

export interface GateTimes {
  readonly healthyForMs: number;
  /** 0 for a strict gate. */
  readonly unreadyGraceMs: number;
}

export function gateTimesIn(seed: number): GateTimes {
  return {
    healthyForMs: new Dice(seed).fork("gate").pick([20_000, 60_000, 60_000, 300_000]),
    unreadyGraceMs: new Dice(seed).fork("grace").pick([0, 0, 0, 30_000, 90_000]),
  };
}

/** Runs the seed's story and faults with a gate as the only destination, until the last commit's soak time has passed. */
export async function playWithGate({ seams = noSeams, ...options }: PlayOptions): Promise<SimulatedWorld> {
  const { healthyForMs, unreadyGraceMs } = gateTimesIn(options.seed);
  const grace = unreadyGraceMs > 0 && { unreadyGrace: `${unreadyGraceMs}ms` };
  const notification: Seams["notification"] = (object) => {
    const { spec, ...rest } = object as { metadata: { name: string }; spec: object };
    const context = `${rest.metadata.name}/{{gitRepo.name}}/{{target.name}}`;
    const destinations = [{ name: "gate", github: { commitStatus: { context, healthyFor: `${healthyForMs}ms`, ...grace } } }];
    return seams.notification({ ...rest, spec: { ...spec, destinations } });
  };
  const fleet: Seams["fleet"] = (it) =>
    seams.fleet(
      it.kind === "put" && it.record.kind === "Cluster" ? { ...it, record: { ...it.record, checkinIntervalMs: checkinMs } } : it,
    );
  const world = await play({ ...options, seams: { ...seams, notification, fleet } });
  await silenceAgent(world, options.seed);
  if (unreadyGraceMs > 0) await dip(world, options.seed);
  await world.advance(world.nowMs + healthyForMs + 3 * checkinMs);
  const isSending = () => world.shards.some(({ process }) => process?.engine.countStreams().pending !== 0);
  // A success that waits for a rate limit sometimes leaves its queue until the watches are confirmed to be current. `play`
  // mistakes that for an idle world.
  if (isSending() || world.gitHub.rateLimit.untilMs > world.calmSinceMs)
    await world.advance(world.nowMs + limits.retryAfterMaxMs);
  return world;
}

/**
 * Gives a new commit brief outages: far apart as with an autoscaler, or close together as in a crash loop. Some outlast the grace
 * period, or the process.
 */
async function dip(world: SimulatedWorld, seed: number): Promise<void> {
  const dice = new Dice(seed).fork("dips");
  const { healthyForMs, unreadyGraceMs } = gateTimesIn(seed);
  const pass = (leastMs: number, mostMs: number) => world.advance(world.nowMs + dice.between(leastMs, mostMs));
  const spellMs = dice.pick([0.3, 0.3, 0.9]) * healthyForMs;
  perform(world, { kind: "push", seed: dice.seed, atMs: world.nowMs });
  await pass(30_000, 60_000);
  for (let round = 0; round < 6; round += 1) {
    // Some of these outages are manual changes.
    const act = dice.chance(0.15) ? dice.fork(`round ${round}`).seed : null;
    if (act === null) makeIll(world, dice.pick(world.fleet.clusterNames));
    else perform(world, { kind: "illness", seed: act, atMs: world.nowMs });
    if (dice.chance(0.1)) world.kill("in a dip");
    await pass(7_000, dice.chance(0.15) ? 2 * unreadyGraceMs : 12_000);
    putRight(world);
    await pass(spellMs * 0.7, spellMs);
  }
}

function makeIll(world: SimulatedWorld, cluster: string): void {
  world.tell(`all bundles are ill on ${cluster}`);
  for (const { name: gitRepo } of world.gitRepos.filter((it) => it.isThere))
    for (const path of world.fleet.runs(cluster, gitRepo).keys()) world.fleet.setHealthy({ gitRepo, path, cluster }, false);
  world.lookAtTruth();
}

/** In some worlds, an agent dies during a commit's soak time. The stories seldom keep an agent offline for long enough. */
async function silenceAgent(world: SimulatedWorld, seed: number): Promise<void> {
  const dice = new Dice(seed).fork("silent agent");
  if (!dice.chance(0.3)) return;
  perform(world, { kind: "push", seed: dice.seed, atMs: world.nowMs });
  await world.advance(world.nowMs + dice.between(30_000, 120_000));
  setOnline(world, dice, false);
  world.lookAtTruth();
  await world.advance(world.nowMs + 6 * checkinMs);
  putRight(world);
}
