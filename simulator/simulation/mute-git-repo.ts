import type { GitRepoOfWorld, SimulatedWorld } from "./simulated-world.ts";

/** Sets or removes the annotation that mutes a GitRepo. */
export function muteGitRepo(world: SimulatedWorld, gitRepo: GitRepoOfWorld, isMuted: boolean): void {
  if (!gitRepo.isThere || (gitRepo.isMuted ?? false) === isMuted) return;
  gitRepo.isMuted = isMuted;
  world.tell(`${gitRepo.name} is ${isMuted ? "muted" : "to be heard again"}`);
  world.muteGitRepo(gitRepo, isMuted);
}
