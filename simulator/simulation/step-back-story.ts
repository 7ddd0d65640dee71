import type { Act } from "./act.ts";
import { Dice } from "./dice.ts";

/** The fraction of worlds in which a pull request is deployed and rolled back. Random acts rarely do that. */
const share = 0.04;
/** Usually long enough for the merge to be polled, deployed and reported. */
const deployedMs: readonly [leastMs: number, mostMs: number] = [90_000, 180_000];
/** The fraction of these worlds in which the process dies before the rollback, so the next process must find the comment. */
const deathShare = 0.6;

/** Extra acts after a story: a pull request is merged, then its GitRepo is pinned to a recent commit. Usually empty. */
export function stepBackStory(seed: number, lastMs: number): readonly Act[] {
  const dice = new Dice(seed).fork("step back");
  if (!dice.chance(share)) return [];
  const atMs = lastMs + dice.between(1_000, 60_000);
  const backMs = atMs + dice.between(...deployedMs);
  // The same seed makes the acts pick the same GitRepo.
  const same = dice.fork("act").seed;
  const death: Act = { atMs: backMs - 5_000, kind: "kill", seed: same };
  return [
    { atMs, kind: "merge", seed: same },
    ...(dice.chance(deathShare) ? [death] : []),
    { atMs: backMs, kind: "pin", seed: same },
  ];
}
