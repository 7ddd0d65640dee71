import { Dice } from "./dice.ts";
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
  await world.advance(world.nowMs + healthyForMs + 3 * checkinMs);
  return world;
}
