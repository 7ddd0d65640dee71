import type { GitRepoOfWorld, SimulatedWorld } from "./simulated-world.ts";

/** Pauses or unpauses a GitRepo. While it is paused, Fleet deploys no pushes to its clusters. */
export function pauseGitRepo(world: SimulatedWorld, gitRepo: GitRepoOfWorld, isPaused: boolean): void {
  const pauses = gitRepo.pauses ?? [];
  const last = pauses.at(-1);
  const wasPaused = last?.toMs === Infinity;
  if (!gitRepo.isThere || wasPaused === isPaused) return;
  if (last !== undefined && wasPaused) last.toMs = world.nowMs;
  else gitRepo.pauses = [...pauses, { fromMs: world.nowMs, toMs: Infinity }];
  world.tell(`${gitRepo.name} is ${isPaused ? "paused" : "not paused any more"}`);
  world.fleet.setPaused(gitRepo.name, isPaused);
}
