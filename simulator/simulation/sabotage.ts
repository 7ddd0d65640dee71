import type { CoreState } from "../../src/core/state/core-state.ts";
import type { Clock } from "../../src/clock/clock.ts";
import { noSeams, type Seams } from "./seams.ts";

/** One rule that is broken on purpose, at a port or seam of the product: the checkers must find it, or they prove nothing. */
export interface Sabotage {
  readonly breaks: string;
  readonly seams: Seams;
}

export function sabotage(breaks: string, seams: Partial<Seams>): Sabotage {
  return { breaks, seams: { ...noSeams, ...seams } };
}

/**
 * Calls `damage` on every read of the clock. The engine reads it before each step of the core. The ports read it too, so `damage`
 * must be idempotent.
 */
export function eachTurn(clock: Clock, state: CoreState, damage: (state: CoreState) => void): Clock {
  return {
    now: () => {
      damage(state);
      return clock.now();
    },
    wakeAt: (atMs, wake) => clock.wakeAt(atMs, wake),
  };
}

/** Overrides the timing of every Notification. */
export function withTiming(timing: Readonly<Record<string, string>>): Seams["notification"] {
  return (object) => {
    const { spec, ...rest } = object as { spec: { timing: object } };
    return { ...rest, spec: { ...spec, timing: { ...spec.timing, ...timing } } };
  };
}
