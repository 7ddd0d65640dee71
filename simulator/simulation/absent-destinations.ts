import { Dice } from "./dice.ts";

/** The probability that a Notification starts with each destination. */
const shares = { status: 0.6, pr: 0.4, chat: 0.5, check: 0.5, environment: 0.5, workflows: 0.5 } as const;
/** The probability that a Notification with `chat` also has `log`. */
const logShare = 0.4;

/**
 * The destinations that are absent at first; stories may add them later. Each world omits some (swarm testing): running all
 * together costs more, and hides bugs that one destination shows alone. At least one of `chat` and `log` stays.
 */
export function absentDestinations(seed: number): readonly string[] {
  const dice = new Dice(seed).fork("absent");
  const absent = Object.entries(shares).flatMap(([name, share]) => (dice.chance(share) ? [] : [name]));
  return absent.includes("chat") || dice.chance(logShare) ? absent : [...absent, "log"];
}
