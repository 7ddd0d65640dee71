import { recordSendResult } from "../../../src/core/reports/record-send.ts";
import type { DeliveryEffect } from "../../../src/core/delivery/stream/effect.ts";
import type { DeliveryState } from "../../../src/core/delivery/stream/state.ts";
import { type DeliveryInput, collectDueEffects, applyDeliveryInput } from "../../../src/core/delivery/step.ts";

/** Runs only core/delivery, as core/step.ts does for a batch: applies an optional input and returns the due effects. */
export function step(state: DeliveryState, input: DeliveryInput | null, now: number): DeliveryEffect[] {
  const effects = input === null ? [] : applyDeliveryInput(state, input, now);
  recordSendResult(state, effects, now);
  return [...effects, ...collectDueEffects(state, now)];
}
