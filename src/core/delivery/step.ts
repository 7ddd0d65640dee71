import type { DeliveryDocument } from "./stream/delivery-document.ts";
import { dispatch, dispatchDueMs } from "./sending/dispatch.ts";
import type { DeliveryEffect } from "./stream/effect.ts";
import { learn } from "./sending/learn.ts";
import type { Outcome } from "./stream/outcome.ts";
import type { DeliveryState } from "./stream/state.ts";
import { type SaveInput, learnSave, load, saveDue, saveDueMs } from "./storage/storage.ts";

/** What came of an effect, or an order of the operator. Rollouts come by `consider`. */
export type DeliveryInput =
  | { readonly kind: "loaded"; readonly documents: readonly DeliveryDocument[] }
  | SaveInput
  | { readonly kind: "sent"; readonly stream: string; readonly outcome: Outcome }
  /** Shutdown: from now on every cursor is written at once. */
  | { readonly kind: "flush" };

/** Takes one input, and returns what is to be done at once. Mutates the state that it owns, as all of core/delivery does. `handOut` must follow. */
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
 * Hands out what is due: sends and writes (the contract on their order is on `DeliveryEffect`). Call it once all that came in was taken and considered, and when
 * `dueMs` has come: it looks at every stream that has something to say.
 */
export function handOut(state: DeliveryState, now: number): DeliveryEffect[] {
  // Dispatch first: it makes parts dirty in a hurry; saves are batches of all that is dirty by then.
  const sends = dispatch(state, now);
  return [...sends, ...saveDue(state, now)];
}

/** When `handOut` has something to do again though nothing comes in (milliseconds); Infinity where only inputs can tell. */
export function dueMs(state: DeliveryState): number {
  return Math.min(dispatchDueMs(state), saveDueMs(state));
}
