import type { SimulatedWorld } from "../simulation/simulated-world.ts";
import type { Checker } from "./violation.ts";

/**
 * Checks that a request which GitHub refused permanently is not repeated before its interval is over, unless a Notification or
 * the App's installation has changed.
 */
export const refusals: Checker<SimulatedWorld> = ({ gitHub }) =>
  gitHub.refusals.repetitions.map(({ ms, earlyMs, text }) => ({
    promise: "refusals",
    ms,
    text: `refused again ${earlyMs} ms too early: ${text}`,
  }));
