/**
 * The source of time. `run` uses the real clock; `replay` and the simulation use a virtual one. Nothing else in src/ reads a
 * clock.
 */
export interface Clock {
  /** Milliseconds since the epoch. */
  now(): number;
  /** How far `now()` is ahead of the system time after that was set back. Absent for clocks that cannot be set. */
  aheadMs?(): number;
  /** Calls once, at or after `atMs`; the returned function cancels. */
  wakeAt(atMs: number, wake: () => void): () => void;
}
