import { limits } from "../../limits.ts";
import type { Message } from "../../message/message.ts";
import type { DeliveryEffect, DeliveryNote, Send } from "../stream/effect.ts";
import { isWebhook } from "../../destination/kinds.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import type { SendOutcome, ParkCode } from "../stream/outcome.ts";
import { dropHead, abandonHead, shiftDeliveredHead } from "../stream/queue.ts";
import { reportOthersAgain, reportAgain } from "./report-again.ts";
import { acknowledgeMessage } from "../stream/received.ts";
import { type DeliveryState, markUnsaved, markUnsavedWithoutUrgency } from "../stream/state.ts";
import { markHeadParked, scheduleSendRetry } from "../stream/queue-head.ts";
import type { StreamState } from "../stream/stream.ts";
import { getMessagePosition } from "../stream/receiver-position.ts";
import { acknowledgeThread } from "../stream/thread.ts";
import { handOverReceivers } from "./alert-resolves.ts";

/**
 * Applies the outcome of a send to its streams, and returns notes of what happened, which `recordSendResult` reads. After a
 * failure the GitRepo is also reevaluated (`requeueAfterSend` in core/step.ts). Under `latest`, that withdraws a message that is
 * no longer true.
 */
export function handleSendResult(
  state: DeliveryState,
  { stream: key, outcome }: { stream: string; outcome: SendOutcome },
  now: number,
): DeliveryEffect[] {
  finishEndpointRequest(state, { key, outcome }, now);
  const others = state.joinedInFlight.get(key) ?? [];
  state.joinedInFlight.delete(key);
  for (const other of others) state.inFlight.delete(other);
  return [key, ...others].flatMap((it) => handleStreamResult(state, { key: it, outcome }, now));
}

/** Acknowledges a message without a request, because another stream has opened its shared alert, or will resolve it. */
export function delegateToSibling(state: DeliveryState, pending: { stream: StreamState; message: Message }, now: number): void {
  handOverReceivers(state, pending, now);
  markDelivered(state, pending, now);
}

function handleStreamResult(
  state: DeliveryState,
  { key, outcome: result }: { key: string; outcome: SendOutcome },
  now: number,
): DeliveryEffect[] {
  const stream = state.streams.get(key);
  if (stream === undefined) return [];
  const outcome = skipBlockedSuccess(stream, result);
  const { head, rule } = stream;
  const [message] = stream.queue;
  if (message === undefined || rule === null || head.phase !== "sending") return [];
  // The GitRepo's new shard waits until no message is in flight.
  if (stream.orphanedFor === "moved") markUnsaved(state, stream, { isUrgent: true, now });
  const send = { stream: key, message, rule };
  if (outcome.kind !== "delivered") return [{ kind: "note", note: handleSendFailure(state, { stream, send, outcome }, now) }];
  const hadThread = stream.thread !== null;
  acknowledgeThread(stream, outcome.thread ?? null, message);
  // Until a thread's values are stored, a crash repeats its first request.
  if (hadThread || stream.thread !== null) markUnsaved(state, stream, { isUrgent: true, now });
  markDelivered(state, { stream, message }, now);
  return [{ kind: "note", note: { ...send, ...outcome } }];
}

/** Another installation may block a success for ever. Under `every`, the messages behind that success must not wait for it. */
function skipBlockedSuccess({ rule, queue }: StreamState, outcome: SendOutcome): SendOutcome {
  if (outcome.kind !== "park" || outcome.code !== "OtherWriter") return outcome;
  return rule?.order === "every" && queue.length > 1 ? { kind: "delivered", remark: outcome.reason } : outcome;
}

interface FailedSend {
  readonly stream: StreamState;
  readonly send: Omit<Send, "verify">;
  readonly outcome: Exclude<SendOutcome, { kind: "delivered" }>;
}

function handleSendFailure(state: DeliveryState, { stream, send, outcome }: FailedSend, now: number): DeliveryNote {
  const { reason } = outcome;
  // Give up eventually, so that one message cannot block the queue for ever.
  if (send.rule.order === "every" && now - stream.triedSinceMs >= limits.giveUpMs) {
    abandonHead(stream);
    markUnsaved(state, stream, { isUrgent: false, now });
    return { kind: "abandoned", ...send, reason };
  }
  // Save the first failure and each parking, so that users see them in the Delivery.
  if (stream.lastError === "" || outcome.kind === "park") markUnsaved(state, stream, { isUrgent: false, now });
  // A webhook's URL or key may be corrected in a Secret at any time, and only the next request shows that.
  const pauseMaxMs = isWebhook(send.rule.config) ? limits.parkedSecretMs : Infinity;
  if (outcome.kind === "park") {
    const notBeforeMs = now + Math.min(getParkDurationMs(outcome.code, stream.head.parkings), pauseMaxMs);
    markHeadParked(
      stream,
      { parkedFor: outcome.code, parkedCommit: getMessagePosition(send.message).commit, notBeforeMs },
      reason,
    );
    dropOrphanedMessage(stream, send.message);

    return { kind: "parked", ...send, code: outcome.code, reason };
  }
  scheduleSendRetry(stream, outcome, { now, pauseMaxMs });
  dropOrphanedMessage(stream, send.message);
  return { kind: outcome.kind === "retry" ? "retried" : "unknown", ...send, reason };
}

/**
 * The first pause after a server rejects a message. It is short, because the cause may be fixed within seconds, as when a token
 * is replaced.
 */
const rejectedPauseMinMs = 15_000;

/** The longest pause of a success that another installation blocks. Only a read shows that it has recovered. */
const blockedPauseMaxMs = 300_000;

function getParkDurationMs(code: ParkCode, parkings: number): number {
  if (code === "SecretMissing") return limits.parkedSecretMs;
  const growingMs = rejectedPauseMinMs * 2 ** parkings;
  if (code === "OtherWriter") return Math.min(growingMs, blockedPauseMaxMs);
  const mayBeTransient = code === "Unauthorized" || code === "Refused" || code === "NotFound";
  return mayBeTransient ? Math.min(growingMs, limits.parkedMs) : limits.parkedMs;
}

/** Counts the outcome for the endpoint that got the request, even if the stream has another address by now. */
function finishEndpointRequest(state: DeliveryState, { key, outcome }: { key: string; outcome: SendOutcome }, now: number): void {
  const address = state.inFlight.get(key);
  if (address === undefined) return;
  state.inFlight.delete(key);
  state.endpoints.finish(address, outcome, now);
}

function markDelivered(state: DeliveryState, { stream, message }: { stream: StreamState; message: Message }, now: number): void {
  // Mark the stream before `shiftDeliveredHead` clears `lastError`: a Delivery that shows an error must be written soon.
  markUnsavedWithoutUrgency(state, stream, now);
  acknowledgeMessage(stream, message);

  // The stream's rule or GitRepo is gone, so its messages close its marks.
  if (stream.orphanedFor === "unreported" || stream.orphanedFor === "removed")
    reportOthersAgain(state, { stream, closed: message.commitResults.filter(({ result }) => result !== "gone") }, now);
  // Another stream closed this mark while the message was in flight, and may have overwritten it.
  if (stream.head.isClosed) reportAgain(state, stream, now);
  shiftDeliveredHead(stream, message, now);
}

/**
 * Drops a failed message that was in flight when the stream lost its GitRepo, rule or clusters, and so became an orphan. An
 * orphan with marks retries only the message that closes them, "GitRepoRemoved" (reports/commits/orphan.ts).
 */
function dropOrphanedMessage(stream: StreamState, { event }: Message): void {
  const isOrphan = stream.orphanedFor !== "" && stream.orphanedFor !== "moved";
  if (isOrphan && getDestinationTraits(stream.destinationType).marksCommits && event !== "GitRepoRemoved") dropHead(stream);
}
