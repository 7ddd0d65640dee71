import { Dice } from "./dice.ts";

/** True if users edit, remove and restore destinations in this world. */
export function changesDestinations(seed: number): boolean {
  return new Dice(seed).fork("destinations").chance(0.1);
}
