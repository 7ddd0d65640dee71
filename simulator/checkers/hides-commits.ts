import type { RepositoryTruth } from "../simulation/repository-truth.ts";

/** Below the five minutes after which the product treats a commit as permanently unknown. */
const hiddenMs = 200_000;

/** True if the host hid a commit for so long that the product may have stopped waiting. The order of commits is then unknown. */
export function hidesCommits({ commits }: RepositoryTruth): boolean {
  return [...commits.values()].some((it) => it.knownMs - it.pushedMs > hiddenMs);
}
