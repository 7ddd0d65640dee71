import { Dice } from "./dice.ts";
import { isDividedWorld } from "./is-divided-world.ts";

/** True if a second Notification selects some GitRepos. It is created, changed and deleted independently. */
export function hasTeam(seed: number): boolean {
  return !isDividedWorld(seed) && new Dice(seed).fork("team").chance(0.15);
}
