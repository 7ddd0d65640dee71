import type { SimulatedWorld } from "../simulation/simulated-world.ts";
import type { Checker } from "./violation.ts";

/**
 * Checks that a request which GitHub rejected permanently is not repeated before its interval is over, unless a Notification or
 * the App's installation has changed.
 */
export const refusals: Checker<SimulatedWorld> = ({ gitHub }) =>
  gitHub.refusals.repetitions.map(({ ms, earlyMs, text }) => ({
    promise: "refusals",
    ms,
    text: `refused again ${earlyMs} ms too early: ${text}`,
  }));

/**
 * Checks that no Delivery reports a rejected webhook in a world whose receivers have only failed temporarily. The messages alone
 * would not show that, because a parked webhook is retried after the same delay as a failing one.
 */
export const falseRejections: Checker<SimulatedWorld> = ({ access, ledger }) => {
  if (access.hasParked) return [];
  const saves = ledger.of("save").filter((it) => it.streams.some(isRejectedWebhook));
  return saves.map(({ ms, name }) => ({ promise: "refusals", ms, text: `${name} reports a rejection that no receiver sent` }));
};

function isRejectedWebhook(stream: string): boolean {
  return (
    stream.includes('"destinationType":"webhook"') && /"lastError":"[^"]* (?:answered|returned) (?:40[0134]|410)\b/.test(stream)
  );
}
