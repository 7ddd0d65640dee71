import { getDestinationTraits } from "../../destination/traits.ts";
import { isCleanupStream } from "../stream/cleanup-identity.ts";
import type { DeliveryState } from "../stream/state.ts";
import { type StreamState, hasPendingMessages, isSendingDisabled } from "../stream/stream.ts";

/**
 * After this many failed writes in a row (some 5 s), waiting messages count as failing. One or two failures are only a conflict
 * or a restart of the API server.
 */
const saveFailuresMax = 5;

/**
 * True if the stream's errors and waits count in conditions, gauges and Deliveries. They do not if the stream may not send, or
 * only cleans up at a receiver that no longer gets reports, because users then have nothing to fix. The last webhooks of a
 * deleted GitRepo do count.
 */
export function canStreamFail(stream: StreamState): boolean {
  const { identity, rule, orphanedFor, destinationType } = stream;
  if (isCleanupStream(identity) || rule?.isPrevious === true || isSendingDisabled(stream)) return false;
  if (orphanedFor === "") return true;
  const { marksCommits, keepsRow } = getDestinationTraits(destinationType);
  // The stream is an orphan: it has lost its GitRepo, its rule or its clusters. Its failure to close marks or rows counts only in
  // the last case ("vacant"), in which the rule still applies to the GitRepo.
  return rule !== null && (orphanedFor === "vacant" || !(marksCommits || keepsRow));
}

/**
 * Returns the last error if a message is pending, else the error of the rule's `when`, else why a report is stuck, else "". A
 * withdrawn message no longer counts as failing.
 */
export function getStreamFailure(stream: StreamState): string {
  if (!canStreamFail(stream)) return "";
  return (hasPendingMessages(stream) ? stream.lastError : "") || stream.conditionError || (stream.stuck?.reason ?? "");
}

/**
 * The failure shown to users, including a failing write of the Delivery. A Delivery never stores that failure, because a
 * successful write ends it.
 */
export function getReportedFailure(state: DeliveryState, stream: StreamState): string {
  return describeWriteFailure(state, stream) || getStreamFailure(stream);
}

/** Why the stream's first message cannot be stored, and so is not sent; "" if the write has failed only a few times, or never. */
export function describeWriteFailure({ deliveryByStream }: DeliveryState, stream: StreamState): string {
  if (!hasPendingMessages(stream) || stream.head.phase !== "storing") return "";
  let delivery = deliveryByStream.get(stream.key);
  // After a split, the write waits for the new Delivery, so the failure of that Delivery is the cause.
  while (delivery !== undefined && delivery.waitsFor !== null) delivery = delivery.waitsFor;
  if (delivery === undefined || !isWriteFailing(delivery)) return "";
  return `Delivery ${delivery.namespace}/${delivery.name} cannot be written: ${delivery.writeError}`;
}

/** True if writing a Delivery has failed often enough to report it to users. */
export function isWriteFailing({ failures }: { readonly failures: number }): boolean {
  return failures >= saveFailuresMax;
}
