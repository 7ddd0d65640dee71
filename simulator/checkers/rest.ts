import type { SimulatedWorld } from "../simulation/simulated-world.ts";
import type { Checker, Violation } from "./violation.ts";

/**
 * The limit of clock steps in 10 s. A busy loop steps every millisecond. Two bursts of Fleet's changes on 30 clusters took 2,015
 * steps, once in 100,000 worlds.
 */
const turnsMax = 4_000;

/** Checks that there is no busy loop: time passes between two steps unless something happens. */
export const rest: Checker<SimulatedWorld> = ({ restlessMs: ms, steps }) => {
  if (ms !== Infinity) return [{ promise: "rest", ms, text: "the engine goes on turning though nothing happens" }];
  return [...steps].flatMap(([fromMs, count]): Violation[] =>
    count <= turnsMax ? [] : [{ promise: "rest", ms: fromMs, text: `time stopped ${count} times within 10 s` }],
  );
};
