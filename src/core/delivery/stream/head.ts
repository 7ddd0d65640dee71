/**
 * The head of the queue goes through these, told in prose:
 *
 * A message is **queued** until it is its stream's turn. Then its intent (that the receiver may have seen this position from now on) must be
 * stored: it is **storing** until a save that covers it is known to have succeeded, or at once **stored** where an earlier, coarser intent
 * covers it. Then it is **sending** as soon as its time has come and its endpoint has room. What comes of it: delivered (the
 * message is done, the next one is queued), retry or unknown (stored as before, to be sent later; after unknown GitHub is asked before anything is written, and
 * a webhook gets the very same message), park (**parked** until something changes, a slow interval has passed or another commit is to be told; then queued again).
 * `setPhase` and `resetHead` are the only setters.
 */
export type HeadPhase = "queued" | "storing" | "stored" | "sending" | "parked";

export interface Head {
  phase: HeadPhase;
  /** Not before this does anything leave; of what is parked: when it is tried again. */
  notBeforeMs: number;
  /** Tries that failed in a row. */
  failures: number;
  /** When the message left last; 0 where it has not yet. */
  leftMs: number;
  /** True where an attempt may have arrived: the destination must ask before it writes. */
  verify: boolean;
  parkedFor: string;
  /** Whose message was parked: one about another commit gets a try of its own. */
  parkedCommit: string;
  /** True where another stream has closed, while the message was on its way, what that says: it may have come before, and is said again. */
  isClosed: boolean;
}

export function newHead(): Head {
  return {
    phase: "queued",
    notBeforeMs: 0,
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

/** The head is another message, or begins anew. `kept`: what stays of the one before. */
export function resetHead(stream: { readonly head: Head; triedSinceMs: number }, kept: Partial<Head> = {}): void {
  Object.assign(stream.head, newHead(), kept);
  stream.triedSinceMs = 0;
}
