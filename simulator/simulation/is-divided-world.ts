import { Dice } from "./dice.ts";

/** True if the Notification has targets. This affects which acts a story has. */
export function isDividedWorld(seed: number): boolean {
  return new Dice(seed).fork("targets").chance(0.1);
}
