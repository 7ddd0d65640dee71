import type { DeliveryDocument } from "./stream/delivery-document.ts";
import { dispatch, dispatchDueMs } from "./sending/dispatch.ts";
import type { DeliveryEffect } from "./stream/effect.ts";
import { learn } from "./sending/learn.ts";
import type { Outcome } from "./stream/outcome.ts";
import type { DeliveryState } from "./stream/state.ts";
import { type SaveInput, learnSave, load, saveDue, saveDueMs } from "./storage/storage.ts";

/** The result of an effect, or a command. Rollouts come in through `consider`. */
export type DeliveryInput =
  | { readonly kind: "loaded"; readonly documents: readonly DeliveryDocument[] }
  | SaveInput
  | { readonly kind: "sent"; readonly stream: string; readonly outcome: Outcome }
  /** Shutdown: from now on every change is written at once. */
  | { readonly kind: "flush" };

/** Applies one input to the state, and returns the immediate effects. `dueEffects` must follow. */
export function take(state: DeliveryState, input: DeliveryInput, now: number): DeliveryEffect[] {
  switch (input.kind) {
    case "loaded":
      for (const document of input.documents) load(state, document, now);
      return [];
    case "sent":
      return learn(state, input, now);
    case "flush":
      state.isEnding = true;
      return [];
    default:
      return learnSave(state, input, now);
  }
}

/**
 * Returns the sends and writes that are due (see `DeliveryEffect` for their order). Call it once after all inputs were taken and
 * considered, and at `dueMs`.
 */
export function dueEffects(state: DeliveryState, now: number): DeliveryEffect[] {
  // Dispatch first: it records intents, and the saves then write them in the same batch.
  const sends = dispatch(state, now);
  return [...sends, ...saveDue(state, now)];
}

/** The next time when `dueEffects` has work without a new input; Infinity if never. */
export function dueMs(state: DeliveryState): number {
  return Math.min(dispatchDueMs(state), saveDueMs(state));
}
