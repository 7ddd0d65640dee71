import type { Act } from "./act.ts";
import { Dice } from "./dice.ts";

/** The fraction of worlds in which an agent goes offline after an error. */
const share = 0.04;
/** Usually long enough for the commit to be polled and rejected. */
const refusedMs: readonly [leastMs: number, mostMs: number] = [75_000, 100_000];
/** Long enough for the fix to reach the other clusters, and for every `errorGrace` to pass. */
const silentMs: readonly [leastMs: number, mostMs: number] = [140_000, 200_000];

/** Extra acts after a story: a cluster rejects a commit, goes offline, and returns after the fix is pushed. Usually empty. */
export function silenceStory(seed: number, lastMs: number): readonly Act[] {
  const dice = new Dice(seed).fork("silence");
  if (!dice.chance(share)) return [];
  const atMs = lastMs + dice.between(1_000, 60_000);
  const silentFromMs = atMs + dice.between(...refusedMs);
  // The same seed makes all acts pick the same GitRepo.
  const same = dice.fork("act").seed;
  return [
    { atMs, kind: "pushRefused", seed: same },
    { atMs: silentFromMs, kind: "clusterOffline", seed: same },
    { atMs: silentFromMs + 5_000, kind: "push", seed: same },
    { atMs: silentFromMs + dice.between(...silentMs), kind: "clusterOnline", seed: same },
  ];
}
