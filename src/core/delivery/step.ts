import type { DeliveryDocument } from "./stream/delivery-document.ts";
import { dispatchMessages, getDispatchDueMs } from "./sending/dispatch.ts";
import type { DeliveryEffect } from "./stream/effect.ts";
import { handleSendResult } from "./sending/send-result.ts";
import type { SendOutcome } from "./stream/outcome.ts";
import type { DeliveryState } from "./stream/state.ts";
import { type SaveInput, handleSaveResult, loadDelivery, startDueSaves, getNextSaveMs } from "./storage/storage.ts";

/** The result of an effect, or a command. Rollouts enter through core/reports. */
export type DeliveryInput =
  | { readonly kind: "loaded"; readonly documents: readonly DeliveryDocument[] }
  | SaveInput
  | { readonly kind: "sent"; readonly stream: string; readonly outcome: SendOutcome }
  /** Shutdown: from now on every change is written at once. */
  | { readonly kind: "flush" };

/** Applies one input to the state, and returns the immediate effects. Call `collectDueEffects` afterwards. */
export function applyDeliveryInput(state: DeliveryState, input: DeliveryInput, now: number): DeliveryEffect[] {
  switch (input.kind) {
    case "loaded":
      for (const document of input.documents) loadDelivery(state, document, now);
      return [];
    case "sent":
      return handleSendResult(state, input, now);
    case "flush":
      state.isShuttingDown = true;
      return [];
    default:
      return handleSaveResult(state, input, now);
  }
}

/**
 * Returns the sends and writes that are due (see `DeliveryEffect` for their order). Call it once after all inputs are applied and
 * evaluated, and at `getDeliveryDueMs`.
 */
export function collectDueEffects(state: DeliveryState, now: number): DeliveryEffect[] {
  // Dispatch first: it records intents, and the saves then write them in the same batch.
  const sends = dispatchMessages(state, now);
  return [...sends, ...startDueSaves(state, now)];
}

/** The next time when `collectDueEffects` has work without a new input; Infinity if never. */
export function getDeliveryDueMs(state: DeliveryState): number {
  return Math.min(getDispatchDueMs(state), getNextSaveMs(state));
}
