import { judgeWorld } from "./judge-world.ts";
import { storyOf } from "./play.ts";
import type { Seams } from "./seams.ts";

/**
 * Removes acts from a story one by one, as long as the same promise is still broken. Returns the indexes of the needed acts. Runs
 * one world per act.
 */
export async function shrink({
  seed,
  seams,
  promise,
}: {
  seed: number;
  seams: Seams;
  promise: string;
}): Promise<ReadonlySet<number>> {
  const kept = new Set(storyOf(seed).keys());
  for (const index of [...kept].reverse()) {
    kept.delete(index);
    const { violations } = await judgeWorld({ seed, seams, keeps: (place) => kept.has(place) });
    if (!violations.some((it) => it.promise === promise)) kept.add(index);
  }
  return kept;
}
