import { limits } from "../../limits.ts";
import { failureOf } from "../stream/failure-of.ts";
import type { DeliveryState } from "../stream/state.ts";
import { type StreamState, isPending } from "../stream/stream.ts";

/**
 * Why the stream fails, as people are told: what waits for a write that keeps failing fails too. The Delivery itself does not say that: it would be
 * untrue once it is written.
 */
export function reportedFailureOf(state: DeliveryState, stream: StreamState): string {
  return refusedWriteOf(state, stream) || failureOf(stream);
}

/** Why the stream's message cannot be stored, and so does not leave; "" where it can, or where that failed a few times only. */
export function refusedWriteOf({ partOf }: DeliveryState, stream: StreamState): string {
  if (!isPending(stream) || stream.head.phase !== "storing") return "";
  let part = partOf.get(stream.key);
  while (part !== undefined && part.after !== null) part = part.after;
  if (part === undefined || !isRefused(part)) return "";
  return `Delivery ${part.namespace}/${part.name} cannot be written: ${part.refusal}`;
}

/** True where a Delivery could not be written so often that people are to know. */
export function isRefused({ failures }: { readonly failures: number }): boolean {
  return failures >= limits.saveFailuresMax;
}
