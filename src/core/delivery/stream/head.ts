/**
 * The phase of a queue's first message. Only `setPhase` and `resetHead` set it.
 *
 * - queued: waits for its turn.
 * - storing: waits until its intent ("the receiver may see this position") is saved. Skipped if an earlier intent covers it.
 * - stored: waits until its pause is over and its endpoint has room.
 * - sending: is in flight. `delivered` ends it; `retry` and `unknown` return it to stored. After `unknown`, GitHub is read before
 *   the next write, and a webhook gets the identical message.
 * - parked: is queued again after a change, after a long pause, or when another commit must be reported.
 */
export type HeadPhase = "queued" | "storing" | "stored" | "sending" | "parked";

export interface Head {
  phase: HeadPhase;
  /** The earliest time to send, or to try a parked message again. */
  notBeforeMs: number;
  /** The end of a pause for this message alone. A message that replaces it may be more urgent, and does not inherit it. */
  deferredUntilMs: number;
  /** Tries that failed in a row. */
  failures: number;
  /** The time when the message was last sent; 0 if never. */
  leftMs: number;
  /** True if a try may have arrived: the destination must read before it writes. */
  verify: boolean;
  parkedFor: string;
  /** The commit of the parked message. A message about another commit gets its own try. */
  parkedCommit: string;
  /** True if another stream closed this mark while the message was in flight. It may be overwritten, so it is sent again. */
  isClosed: boolean;
}

export function newHead(): Head {
  return {
    phase: "queued",
    notBeforeMs: 0,
    deferredUntilMs: 0,
    failures: 0,
    leftMs: 0,
    verify: false,
    parkedFor: "",
    parkedCommit: "",
    isClosed: false,
  };
}

/** Moves the head to its next phase. `notBeforeMs` is when the step after that may be taken. */
export function setPhase(stream: { readonly head: Head }, phase: HeadPhase, notBeforeMs: number): void {
  stream.head.phase = phase;
  stream.head.notBeforeMs = notBeforeMs;
}

/** Resets the head for another message or a fresh start, except for the fields in `kept`. */
export function resetHead(stream: { readonly head: Head; triedSinceMs: number }, kept: Partial<Head> = {}): void {
  Object.assign(stream.head, newHead(), kept);
  stream.triedSinceMs = 0;
}
