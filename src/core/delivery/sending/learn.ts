import { limits } from "../../limits.ts";
import type { Message } from "../../message/message.ts";
import type { DeliveryEffect, Note, Send } from "../stream/effect.ts";
import { isWebhook } from "../../destination/kinds.ts";
import { traitsOf } from "../../destination/traits.ts";
import type { Outcome, ParkCode } from "../stream/outcome.ts";
import { dropFront, giveUp, shiftFront } from "../stream/queue.ts";
import { reportOthersAgain, reportAgain } from "./report-again.ts";
import { acknowledge } from "../stream/received.ts";
import { type DeliveryState, markUnsaved, markUnsavedWithoutUrgency } from "../stream/state.ts";
import { becomeParked, awaitRetry } from "../stream/front.ts";
import type { StreamState } from "../stream/stream.ts";
import { positionOf } from "../stream/receiver-position.ts";
import { acknowledgeThread } from "../stream/thread.ts";
import { leaveReceivers } from "./alert-ends.ts";

/**
 * Applies the outcome of a send to its streams, and returns notes of what happened, which `afterSend` reads. After a failure the
 * GitRepo is also judged again (`touchAfter` in core/step.ts), which under `latest` withdraws a message that is no longer true.
 */
export function learn(
  state: DeliveryState,
  { stream: key, outcome }: { stream: string; outcome: Outcome },
  now: number,
): DeliveryEffect[] {
  settleEndpoint(state, { key, outcome }, now);
  const others = state.takenAlong.get(key) ?? [];
  state.takenAlong.delete(key);
  for (const other of others) state.inFlight.delete(other);
  return [key, ...others].flatMap((it) => learnPart(state, { key: it, outcome }, now));
}

/** Acknowledges a message without a request, because another stream has begun its shared alert, or will end it. */
export function leaveToSibling(state: DeliveryState, part: { stream: StreamState; message: Message }, now: number): void {
  leaveReceivers(state, part, now);
  deliver(state, part, now);
}

function learnPart(state: DeliveryState, { key, outcome }: { key: string; outcome: Outcome }, now: number): DeliveryEffect[] {
  const stream = state.streams.get(key);
  if (stream === undefined) return [];
  const { front, rule } = stream;
  const [message] = stream.queue;
  if (message === undefined || rule === null || front.phase !== "sending") return [];
  // The GitRepo's new shard waits until no message is in flight.
  if (stream.orphanedFor === "moved") markUnsaved(state, stream, { isUrgent: true, now });
  const send = { stream: key, message, rule };
  if (outcome.kind !== "delivered") return [{ kind: "note", note: learnFailure(state, { stream, send, outcome }, now) }];
  const hadThread = stream.thread !== null;
  acknowledgeThread(stream, outcome.thread ?? null, message);
  // Until a thread's values are stored, a crash repeats its first request.
  if (hadThread || stream.thread !== null) markUnsaved(state, stream, { isUrgent: true, now });
  deliver(state, { stream, message }, now);
  return [{ kind: "note", note: { ...send, ...outcome } }];
}

interface FailedSend {
  readonly stream: StreamState;
  readonly send: Omit<Send, "verify">;
  readonly outcome: Exclude<Outcome, { kind: "delivered" }>;
}

function learnFailure(state: DeliveryState, { stream, send, outcome }: FailedSend, now: number): Note {
  const { reason } = outcome;
  // Give up at last, so that one message cannot block the queue for ever.
  if (send.rule.order === "every" && now - stream.triedSinceMs >= limits.giveUpMs) {
    giveUp(stream);
    markUnsaved(state, stream, { isUrgent: false, now });
    return { kind: "abandoned", ...send, reason };
  }
  // Save the first failure and each parking, so that users see them in the Delivery.
  if (stream.lastError === "" || outcome.kind === "park") markUnsaved(state, stream, { isUrgent: false, now });
  // A webhook's URL or key may be corrected in a Secret at any time, and only the next request shows that.
  const pauseMaxMs = isWebhook(send.rule.config) ? limits.parkedSecretMs : Infinity;
  if (outcome.kind === "park") {
    const notBeforeMs = now + Math.min(parkedMsOf(outcome.code, stream.front.parkings), pauseMaxMs);
    becomeParked(stream, { parkedFor: outcome.code, parkedCommit: positionOf(send.message).commit, notBeforeMs }, reason);
    dropLeft(stream, send.message);

    return { kind: "parked", ...send, code: outcome.code, reason };
  }
  awaitRetry(stream, outcome, { now, pauseMaxMs });
  dropLeft(stream, send.message);
  return { kind: outcome.kind === "retry" ? "retried" : "unknown", ...send, reason };
}

/** The first pause after a server's refusal. It is short: a refusal may end within seconds, as when a token is replaced. */
const refusedMinMs = 15_000;

function parkedMsOf(code: ParkCode, parkings: number): number {
  if (code === "SecretMissing") return limits.parkedSecretMs;
  const mayPass = code === "Unauthorized" || code === "Refused" || code === "NotFound";
  return mayPass ? Math.min(refusedMinMs * 2 ** parkings, limits.parkedMs) : limits.parkedMs;
}

/** Counts the outcome for the endpoint that got the request, even if the stream has another address by now. */
function settleEndpoint(state: DeliveryState, { key, outcome }: { key: string; outcome: Outcome }, now: number): void {
  const address = state.inFlight.get(key);
  if (address === undefined) return;
  state.inFlight.delete(key);
  state.endpoints.settle(address, outcome, now);
}

function deliver(state: DeliveryState, { stream, message }: { stream: StreamState; message: Message }, now: number): void {
  // Mark the stream before `shiftFront` clears `lastError`: a Delivery that shows an error must be written soon.
  markUnsavedWithoutUrgency(state, stream, now);
  acknowledge(stream, message);

  if (stream.orphanedFor === "unreported" || stream.orphanedFor === "removed")
    reportOthersAgain(state, { stream, closed: message.commitResults.filter(({ result }) => result !== "gone") }, now);
  if (stream.front.isClosed) reportAgain(state, stream, now);
  shiftFront(stream, message, now);
}

/** Drops a failed message that was in flight when the stream became an orphan. Only closing messages are retried (orphan.ts). */
function dropLeft(stream: StreamState, { event }: Message): void {
  const isLeft = stream.orphanedFor !== "" && stream.orphanedFor !== "moved";
  if (isLeft && traitsOf(stream.destinationType).marksCommits && event !== "GitRepoRemoved") dropFront(stream);
}
