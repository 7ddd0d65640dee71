import { traitsOf } from "../../destination/traits.ts";
import { isCleanup } from "../stream/cleanup-identity.ts";
import type { DeliveryState } from "../stream/state.ts";
import { type StreamState, isPending, isSilenced } from "../stream/stream.ts";

/**
 * After this many failed writes in a row (some 5 s), waiting messages count as failing. One or two failures are only a conflict
 * or a restart of the API server.
 */
const saveFailuresMax = 5;

/**
 * True if the stream's errors and waits count, in conditions, gauges and Deliveries. They do not if the stream may not send, or only
 * tidies up a place that is no longer reported to: users have nothing to fix. The last webhooks of a deleted GitRepo do count.
 */
export function canFail(stream: StreamState): boolean {
  const { identity, rule, orphanedFor, destinationType } = stream;
  if (isCleanup(identity) || rule?.isFormer === true || isSilenced(stream)) return false;
  if (orphanedFor === "") return true;
  const { marksCommits, keepsRow } = traitsOf(destinationType);
  return rule !== null && (orphanedFor === "vacant" || !(marksCommits || keepsRow));
}

/**
 * Returns the last error if a message is pending, else the error of the rule's `when`, else why a report is stuck, else "". A
 * withdrawn message no longer counts as failing.
 */
export function failureOf(stream: StreamState): string {
  if (!canFail(stream)) return "";
  return (isPending(stream) ? stream.lastError : "") || stream.conditionError || (stream.stuck?.reason ?? "");
}

/** The failure shown to users, including a refused write. A Delivery never stores that failure: a successful write ends it. */
export function reportedFailureOf(state: DeliveryState, stream: StreamState): string {
  return refusedWriteOf(state, stream) || failureOf(stream);
}

/** Why the stream's first message cannot be stored, and so is not sent; "" if the write has failed only a few times, or never. */
export function refusedWriteOf({ deliveryOf }: DeliveryState, stream: StreamState): string {
  if (!isPending(stream) || stream.front.phase !== "storing") return "";
  let delivery = deliveryOf.get(stream.key);
  while (delivery !== undefined && delivery.after !== null) delivery = delivery.after;
  if (delivery === undefined || !isRefused(delivery)) return "";
  return `Delivery ${delivery.namespace}/${delivery.name} cannot be written: ${delivery.refusal}`;
}

/** True if writing a Delivery has failed often enough to report it to users. */
export function isRefused({ failures }: { readonly failures: number }): boolean {
  return failures >= saveFailuresMax;
}
