import { type Change, changeStream } from "./change.ts";
import { type SendOutcome, isWaitOutcome } from "./outcome.ts";
import { limits } from "../../limits.ts";
import { computeBackoffMs } from "./backoff.ts";
import type { Message } from "../../message/message.ts";
import { getOtherProcessWaitMs, type ThreadState } from "./thread.ts";

/** The longest pause before a retry. */
export const retryMaxMs = 900_000;
/** After downtime or suspension a message is retried at least this long: its receiver may start together with this process. */
const retryAfterDowntimeMs = 3_600_000;

/**
 * The phase of a queue's first message.
 *
 * - queued: waits for its turn.
 * - storing: waits until its intent ("the receiver may see this commit") is saved. Skipped if an earlier intent covers it.
 * - stored: waits until its pause is over and its endpoint can take a request.
 * - sending: is in flight. `delivered` ends it; `retry` and `unknown` return it to stored. After `unknown`, the host is read
 *   before the next write, and a webhook gets the identical message.
 * - parked: is queued again after a change, after a pause, or when another commit must be reported.
 */
export type HeadPhase = "queued" | "storing" | "stored" | "sending" | "parked";

/** The sending state of a queue's first message. */
export interface QueueHead {
  readonly phase: HeadPhase;
  /** The earliest time to send, or to try a parked message again. */
  readonly notBeforeMs: number;
  /** The end of a pause for this message alone. A message that replaces it may be more urgent, and does not inherit the pause. */
  readonly deferredUntilMs: number;
  /** Tries that failed in a row. */
  readonly failures: number;
  /** How often the stream was parked since it last delivered a message. */
  readonly parkings: number;
  /** The time when the message was last sent; 0 if never. */
  readonly sentMs: number;
  /** True if a try may have arrived: the destination must read before it writes. */
  readonly verify: boolean;
  /** The `ParkCode` of the error that parked the message. */
  readonly parkedFor: string;
  /** The commit of the parked message. A message about another commit gets its own try. */
  readonly parkedCommit: string;
  /** True if another stream closed the mark while the message was in flight. That may overwrite the mark, so it is sent again. */
  readonly isClosed: boolean;
}

export function newQueueHead(): QueueHead {
  return {
    phase: "queued",
    notBeforeMs: 0,
    deferredUntilMs: 0,
    failures: 0,
    parkings: 0,
    sentMs: 0,
    verify: false,
    parkedFor: "",
    parkedCommit: "",
    isClosed: false,
  };
}

/** A stream's sending state. The functions below change the phase of the first message, or record a fact about it. */
export interface SendState {
  readonly head: QueueHead;
  /** The time when any process first prepared to send the queue head; 0 if none has yet. */
  readonly triedSinceMs: number;
  readonly lastSentMs: number;
  readonly lastError: string;
}

const change: Change<SendState> = changeStream;

function changeHead(stream: SendState, fields: Partial<QueueHead>): void {
  change(stream, { head: { ...stream.head, ...fields } });
}

export function markHeadQueued(stream: SendState, notBeforeMs: number): void {
  changeHead(stream, { phase: "queued", notBeforeMs });
}

export function markHeadStoring(stream: SendState, now: number): void {
  changeHead(stream, { phase: "storing" });
  change(stream, { triedSinceMs: stream.triedSinceMs || now });
}

export function markHeadStored(stream: SendState): void {
  changeHead(stream, { phase: "stored" });
}

export function markHeadSending(stream: SendState, now: number): void {
  changeHead(stream, { phase: "sending", notBeforeMs: now, sentMs: now });
}

export function markHeadParked(
  stream: SendState,
  parking: Pick<QueueHead, "parkedFor" | "parkedCommit" | "notBeforeMs">,
  reason: string,
): void {
  changeHead(stream, { phase: "parked", parkings: stream.head.parkings + 1, ...parking });
  change(stream, { lastError: reason });
}

type UndeliveredOutcome = Extract<SendOutcome, { kind: "retry" | "unknown" }>;

/** Returns a message that was not delivered to the phase "stored". A message that only had to wait has not failed. */
export function scheduleSendRetry(
  stream: SendState & { readonly key: string },
  outcome: UndeliveredOutcome,
  { now, pauseMaxMs }: { readonly now: number; readonly pauseMaxMs: number },
): void {
  const { head, key } = stream;
  const isRetry = outcome.kind === "retry";
  const requestedMs = getRequestedRetryMs(head, outcome, now + pauseMaxMs);
  const maxMs = Math.min(retryMaxMs, pauseMaxMs);
  const failures = head.failures + (isWaitOutcome(outcome) ? 0 : 1);
  const pauseMs = isWaitOutcome(outcome) ? 0 : computeBackoffMs(failures, key, { minMs: limits.retryMinMs, maxMs });
  // The write budget may still allow a more important message, so a message that replaces this one must not inherit the pause.
  const isDeferred = isRetry && outcome.isOverBudget === true;
  changeHead(stream, {
    phase: "stored",
    failures,
    verify: head.verify || !isRetry,
    deferredUntilMs: isDeferred ? requestedMs : 0,
    notBeforeMs: isDeferred ? now : Math.max(requestedMs, now + pauseMs),
  });
  change(stream, { lastError: outcome.reason });
}

/** The earliest time for the next try according to the outcome, apart from the stream's backoff. */
function getRequestedRetryMs(head: QueueHead, outcome: UndeliveredOutcome, latestMs: number): number {
  // The request may still arrive, so the next try waits until it can no longer do so.
  if (outcome.kind === "unknown") return outcome.settledMs ?? head.sentMs + limits.unknownOutcomeMs;
  // If the whole endpoint pauses that long, the message's pause is capped. The endpoint enforces the rest, and the message is
  // not delayed once the destination has another URL.
  return outcome.endpointUntilMs >= outcome.notBeforeMs ? Math.min(outcome.notBeforeMs, latestMs) : outcome.notBeforeMs;
}

/** Records that the first message was delivered. The next message starts with no pause and no failures. */
export function recordSendSuccess(stream: SendState, { event }: Message, now: number): void {
  // A closing message does not read the mark of the running commit, so the next message must still verify.
  replaceHead(stream, { verify: stream.head.verify && event === "GitRepoRemoved" });
  change(stream, { lastSentMs: now, lastError: "" });
}

export function deferHeadUntil(stream: SendState, deferredUntilMs: number): void {
  if (stream.head.deferredUntilMs !== deferredUntilMs) changeHead(stream, { deferredUntilMs });
}

export function requireVerification(stream: SendState): void {
  changeHead(stream, { verify: true });
}

export function markClosedInFlight(stream: SendState): void {
  changeHead(stream, { isClosed: true });
}

/** Another process may have a request in flight. Waits for it to end, and verifies before the next write. */
export function waitForOtherProcess(stream: SendState & ThreadState, now: number): void {
  replaceHead(stream, { verify: true, sentMs: now, notBeforeMs: now + getOtherProcessWaitMs(stream) });
}

/**
 * After a long break (no process ran, or a suspension), the queue head is retried for `retryAfterDowntimeMs` before it is
 * abandoned.
 */
export function postponeGivingUp(stream: SendState, now: number): void {
  if (stream.triedSinceMs === 0) return;
  change(stream, { triedSinceMs: Math.max(stream.triedSinceMs, now - limits.giveUpMs + retryAfterDowntimeMs) });
}

export function clearLastError(stream: SendState): void {
  change(stream, { lastError: "" });
}

export function resetHead(stream: SendState): void {
  replaceHead(stream, {});
}

/**
 * Prepares for a new first message, which inherits the pause, the failures and `verify`. A parked stream stays parked: another
 * message about the same commit fixes nothing, and `unparkStreams` must find the stream.
 */
export function resetHeadKeepingPause(stream: SendState): void {
  const { phase, verify, notBeforeMs, failures, parkings, parkedFor, parkedCommit } = stream.head;
  const parked = phase === "parked" ? { phase, parkedFor, parkedCommit } : {};
  replaceHead(stream, { verify, notBeforeMs, failures, parkings, ...parked });
}

function replaceHead(stream: SendState, kept: Partial<QueueHead>): void {
  change(stream, { head: { ...newQueueHead(), ...kept }, triedSinceMs: 0 });
}
