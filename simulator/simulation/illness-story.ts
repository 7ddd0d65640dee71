import type { Act } from "./act.ts";
import { Dice } from "./dice.ts";

/** The fraction of worlds in which a long-healthy bundle becomes unhealthy, for so long that it must be reported. */
const share = 0.04;
/** Usually long enough for the earlier pushes to be deployed. */
const wellMs: readonly [leastMs: number, mostMs: number] = [60_000, 150_000];
/** Longer than every grace period of a world's Notifications. */
const illMs: readonly [leastMs: number, mostMs: number] = [150_000, 200_000];

/** Extra acts after a story: a bundle becomes unhealthy or drifts on one cluster, then recovers. Usually empty. */
export function illnessStory(seed: number, lastMs: number): readonly Act[] {
  const dice = new Dice(seed).fork("illness");
  if (!dice.chance(share)) return [];
  const illFromMs = lastMs + dice.between(...wellMs);
  // The same seed makes both acts pick the same GitRepo.
  const same = dice.fork("act").seed;
  return [
    { atMs: illFromMs, kind: "illness", seed: same },
    { atMs: illFromMs + dice.between(...illMs), kind: "health", seed: same },
  ];
}
