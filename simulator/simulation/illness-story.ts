import type { Act } from "./act.ts";
import { Dice } from "./dice.ts";

/** In so many worlds something falls ill that was well for long, and stays so until it must have been told. */
const share = 0.04;
/** Usually long enough for the earlier pushes to be deployed. */
const wellMs: readonly [leastMs: number, mostMs: number] = [60_000, 150_000];
/** Longer than every grace of a world's Notifications. */
const illMs: readonly [leastMs: number, mostMs: number] = [150_000, 200_000];

/** A bundle that falls ill on a cluster, or is changed by hand there, after the last act of a story, and is well again; mostly none. */
export function illnessStory(seed: number, lastMs: number): readonly Act[] {
  const dice = new Dice(seed).fork("illness");
  if (!dice.chance(share)) return [];
  const illFromMs = lastMs + dice.between(...wellMs);
  // With the same dice both are about the same GitRepo.
  const same = dice.fork("act").seed;
  return [
    { atMs: illFromMs, kind: "illness", seed: same },
    { atMs: illFromMs + dice.between(...illMs), kind: "health", seed: same },
  ];
}
