import { afterSend } from "../../../src/core/reports/after-send.ts";
import type { DeliveryEffect } from "../../../src/core/delivery/stream/effect.ts";
import type { DeliveryState } from "../../../src/core/delivery/stream/state.ts";
import { type DeliveryInput, dueEffects, take } from "../../../src/core/delivery/step.ts";

/** Runs only core/delivery, as core/step.ts does for a batch: applies an optional input and returns the due effects. */
export function step(state: DeliveryState, input: DeliveryInput | null, now: number): DeliveryEffect[] {
  const effects = input === null ? [] : take(state, input, now);
  afterSend(state, effects, now);
  return [...effects, ...dueEffects(state, now)];
}
