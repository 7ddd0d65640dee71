import type { DeliveryEffect } from "../../src/core/delivery/stream/effect.ts";
import type { DeliveryState } from "../../src/core/delivery/stream/state.ts";
import { type DeliveryInput, handOut, take } from "../../src/core/delivery/step.ts";

/** Takes one input, or none, and hands out what is due after it: core/delivery alone, as core/step.ts drives it with all that came in at once. */
export function step(state: DeliveryState, input: DeliveryInput | null, now: number): DeliveryEffect[] {
  return [...(input === null ? [] : take(state, input, now)), ...handOut(state, now)];
}
