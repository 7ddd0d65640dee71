import { type Change, changeStream } from "./change.ts";
import { type Outcome, isWaiting } from "./outcome.ts";
import { limits } from "../../limits.ts";
import { backoffMs } from "./backoff.ts";
import type { Message } from "../../message/message.ts";
import { otherRequestMs, type Threaded } from "./thread.ts";

/** The longest pause before a retry. */
export const retryMaxMs = 900_000;
/** After downtime or suspension a message is retried at least this long: its receiver may start together with this process. */
const triedAgainMs = 3_600_000;

/**
 * The phase of a queue's first message.
 *
 * - queued: waits for its turn.
 * - storing: waits until its intent ("the receiver may see this position") is saved. Skipped if an earlier intent covers it.
 * - stored: waits until its pause is over and its endpoint can take a request.
 * - sending: is in flight. `delivered` ends it; `retry` and `unknown` return it to stored. After `unknown`, the host is read
 *   before the next write, and a webhook gets the identical message.
 * - parked: is queued again after a change, after a pause, or when another commit must be reported.
 */
export type FrontPhase = "queued" | "storing" | "stored" | "sending" | "parked";

/** The sending state of a queue's first message, its **front**. */
export interface Front {
  readonly phase: FrontPhase;
  /** The earliest time to send, or to try a parked message again. */
  readonly notBeforeMs: number;
  /** The end of a pause for this message alone. A message that replaces it may be more urgent, and does not inherit the pause. */
  readonly deferredUntilMs: number;
  /** Tries that failed in a row. */
  readonly failures: number;
  /** How often the stream was parked since it last delivered a message. */
  readonly parkings: number;
  /** The time when the message was last sent; 0 if never. */
  readonly leftMs: number;
  /** True if a try may have arrived: the destination must read before it writes. */
  readonly verify: boolean;
  /** The `ParkCode` of the error that parked the message. */
  readonly parkedFor: string;
  /** The commit of the parked message. A message about another commit gets its own try. */
  readonly parkedCommit: string;
  /** True if another stream closed the mark while the message was in flight. That may overwrite the mark, so it is sent again. */
  readonly isClosed: boolean;
}

export function newFront(): Front {
  return {
    phase: "queued",
    notBeforeMs: 0,
    deferredUntilMs: 0,
    failures: 0,
    parkings: 0,
    leftMs: 0,
    verify: false,
    parkedFor: "",
    parkedCommit: "",
    isClosed: false,
  };
}

/** A stream's tries to send. The functions below change the phase of the first message, or record a fact about it. */
export interface Tries {
  readonly front: Front;
  /** The time when any process first prepared to send the front; 0 if none has yet. */
  readonly triedSinceMs: number;
  readonly lastSentMs: number;
  readonly lastError: string;
}

const change: Change<Tries> = changeStream;

function changeFront(stream: Tries, fields: Partial<Front>): void {
  change(stream, { front: { ...stream.front, ...fields } });
}

export function becomeQueued(stream: Tries, notBeforeMs: number): void {
  changeFront(stream, { phase: "queued", notBeforeMs });
}

export function becomeStoring(stream: Tries, now: number): void {
  changeFront(stream, { phase: "storing" });
  change(stream, { triedSinceMs: stream.triedSinceMs || now });
}

export function becomeStored(stream: Tries): void {
  changeFront(stream, { phase: "stored" });
}

export function becomeSending(stream: Tries, now: number): void {
  changeFront(stream, { phase: "sending", notBeforeMs: now, leftMs: now });
}

export function becomeParked(
  stream: Tries,
  parking: Pick<Front, "parkedFor" | "parkedCommit" | "notBeforeMs">,
  reason: string,
): void {
  changeFront(stream, { phase: "parked", parkings: stream.front.parkings + 1, ...parking });
  change(stream, { lastError: reason });
}

/** Returns a message that was not delivered to the phase "stored". A message that only had to wait has not failed. */
export function awaitRetry(
  stream: Tries & { readonly key: string },
  outcome: Exclude<Outcome, { kind: "delivered" | "park" }>,
  { now, pauseMaxMs }: { readonly now: number; readonly pauseMaxMs: number },
): void {
  const { front, key } = stream;
  const isRetry = outcome.kind === "retry";
  const wantedMs = isRetry ? outcome.notBeforeMs : (outcome.settledMs ?? front.leftMs + limits.unknownOutcomeMs);
  // The endpoint enforces the rest of its own pause, which must not delay the message once the destination has another URL.
  const askedMs = isRetry && outcome.endpointUntilMs >= wantedMs ? Math.min(wantedMs, now + pauseMaxMs) : wantedMs;
  const maxMs = Math.min(retryMaxMs, pauseMaxMs);
  const failures = front.failures + (isWaiting(outcome) ? 0 : 1);
  const pauseMs = isWaiting(outcome) ? 0 : backoffMs(failures, key, { minMs: limits.retryMinMs, maxMs });
  const isDeferred = isRetry && outcome.isOverBudget === true;
  changeFront(stream, {
    phase: "stored",
    failures,
    verify: front.verify || !isRetry,
    deferredUntilMs: isDeferred ? askedMs : 0,
    notBeforeMs: isDeferred ? now : Math.max(askedMs, now + pauseMs),
  });
  change(stream, { lastError: outcome.reason });
}

/** Records that the first message was delivered. The next message starts with no pause and no failures. */
export function succeed(stream: Tries, { event }: Message, now: number): void {
  // A closing message does not read the mark of the running commit, so the next message must still verify.
  startWith(stream, { verify: stream.front.verify && event === "GitRepoRemoved" });
  change(stream, { lastSentMs: now, lastError: "" });
}

export function deferUntil(stream: Tries, deferredUntilMs: number): void {
  if (stream.front.deferredUntilMs !== deferredUntilMs) changeFront(stream, { deferredUntilMs });
}

export function verifyFirst(stream: Tries): void {
  changeFront(stream, { verify: true });
}

export function noteClosedInFlight(stream: Tries): void {
  changeFront(stream, { isClosed: true });
}

/** Another process may have a request in flight. Waits for it to end, and verifies before the next write. */
export function awaitOtherProcess(stream: Tries & Threaded, now: number): void {
  startWith(stream, { verify: true, leftMs: now, notBeforeMs: now + otherRequestMs(stream) });
}

/** After a long break (no process ran, or a suspension), the front is tried for `triedAgainMs` before it is given up. */
export function postponeGivingUp(stream: Tries, now: number): void {
  if (stream.triedSinceMs === 0) return;
  change(stream, { triedSinceMs: Math.max(stream.triedSinceMs, now - limits.giveUpMs + triedAgainMs) });
}

export function forgetError(stream: Tries): void {
  change(stream, { lastError: "" });
}

export function resetFront(stream: Tries): void {
  startWith(stream, {});
}

/**
 * Prepares for a new first message, which inherits the pause, the failures and `verify`. A parked stream stays parked: another
 * message about the same commit fixes nothing, and `unpark` must find the stream.
 */
export function resetFrontKeepingPause(stream: Tries): void {
  const { phase, verify, notBeforeMs, failures, parkings, parkedFor, parkedCommit } = stream.front;
  const parked = phase === "parked" ? { phase, parkedFor, parkedCommit } : {};
  startWith(stream, { verify, notBeforeMs, failures, parkings, ...parked });
}

function startWith(stream: Tries, kept: Partial<Front>): void {
  change(stream, { front: { ...newFront(), ...kept }, triedSinceMs: 0 });
}
