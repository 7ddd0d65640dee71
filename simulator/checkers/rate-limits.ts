import type { SimulatedWorld } from "../simulation/simulated-world.ts";
import type { Checker } from "./violation.ts";

/**
 * Checks that a process sends no request for an owner during a rate limit that it has detected. Requests in flight are allowed.
 */
export const rateLimits: Checker<SimulatedWorld> = ({ gitHub, skewMs }) =>
  gitHub.rateLimit.overruns
    // A process with a fast clock may send a request up to `skewMs` too early.
    .filter(({ ms, untilMs }) => ms + skewMs < untilMs)
    .map(({ ms, process, untilMs }) => {
      const text = `process ${process} asked GitHub ${untilMs - ms} ms before the end of a rate limit that it was told of`;
      return { promise: "rate limits", ms, text };
    });
