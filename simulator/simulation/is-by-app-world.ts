import { Dice } from "./dice.ts";
import { isDividedWorld } from "./is-divided-world.ts";

/** True if the Notification has the settings of the README's install (`recommended=byApp`), which has no targets. */
export function isByAppWorld(seed: number): boolean {
  return !isDividedWorld(seed) && new Dice(seed).fork("by app").chance(0.62);
}
