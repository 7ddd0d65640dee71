import { limits } from "../../src/core/limits.ts";
import { Dice } from "./dice.ts";
import { perform, putRight, setOnline } from "./perform.ts";
import { type PlayOptions, play } from "./play.ts";
import { type Seams, noSeams } from "./seams.ts";
import type { SimulatedWorld } from "./simulated-world.ts";
import { checkinMs } from "./world-timings.ts";

/** True if the world is played a second time, with a gate. The promises about other statuses do not hold for one. */
export function hasGateWorld(seed: number): boolean {
  return seed % 10 === 0;
}

export function healthyForMsIn(seed: number): number {
  return new Dice(seed).fork("gate").pick([20_000, 60_000, 60_000, 300_000]);
}

/** Plays the seed's story and faults with a gate as the only destination, until the last commit has had its time. */
export async function playWithGate({ seams = noSeams, ...options }: PlayOptions): Promise<SimulatedWorld> {
  const healthyForMs = healthyForMsIn(options.seed);
  const notification: Seams["notification"] = (object) => {
    const { spec, ...rest } = object as { metadata: { name: string }; spec: object };
    const context = `${rest.metadata.name}/{{gitRepo.name}}/{{target.name}}`;
    const destinations = [{ name: "gate", github: { commitStatus: { context, healthyFor: `${healthyForMs}ms` } } }];
    return seams.notification({ ...rest, spec: { ...spec, destinations } });
  };
  const fleet: Seams["fleet"] = (it) =>
    seams.fleet(
      it.kind === "put" && it.record.kind === "Cluster" ? { ...it, record: { ...it.record, checkinIntervalMs: checkinMs } } : it,
    );
  const world = await play({ ...options, seams: { ...seams, notification, fleet } });
  await silenceAgent(world, options.seed);
  await world.advance(world.nowMs + healthyForMs + 3 * checkinMs);
  const isSending = () => world.shards.some(({ process }) => process?.engine.streams().pending !== 0);
  // A success that waits out a rate limit leaves its queue now and then, until the watches are heard. `play` takes that for rest.
  if (isSending() || world.gitHub.rateLimit.untilMs > world.calmSinceMs)
    await world.advance(world.nowMs + limits.retryAfterMaxMs);
  return world;
}

/** In some worlds, an agent dies while a commit is counted. The stories seldom keep one away for long enough. */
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
