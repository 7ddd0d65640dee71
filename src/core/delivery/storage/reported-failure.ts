import { limits } from "../../limits.ts";
import { failureOf } from "../stream/failure-of.ts";
import type { DeliveryState } from "../stream/state.ts";
import { type StreamState, isPending } from "../stream/stream.ts";

/** The failure shown to users, including refused writes. The Delivery omits those: once it is written, they are over. */
export function reportedFailureOf(state: DeliveryState, stream: StreamState): string {
  return refusedWriteOf(state, stream) || failureOf(stream);
}

/** The reason why the head cannot be stored, and so is not sent; "" if the write has failed only a few times, or never. */
export function refusedWriteOf({ partOf }: DeliveryState, stream: StreamState): string {
  if (!isPending(stream) || stream.head.phase !== "storing") return "";
  let part = partOf.get(stream.key);
  while (part !== undefined && part.after !== null) part = part.after;
  if (part === undefined || !isRefused(part)) return "";
  return `Delivery ${part.namespace}/${part.name} cannot be written: ${part.refusal}`;
}

/** True if writing a Delivery has failed often enough to report it to users. */
export function isRefused({ failures }: { readonly failures: number }): boolean {
  return failures >= limits.saveFailuresMax;
}
