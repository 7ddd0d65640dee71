/** Time. `run` has the real one, `replay` and the simulation a virtual one; nothing else in src/ reads a clock. */
export interface Clock {
  /** Milliseconds since the epoch. */
  now(): number;
  /** How far `now()` is ahead of the system time after that was set back. Absent for clocks that cannot be set. */
  aheadMs?(): number;
  /** Calls once, at or after `atMs`; the returned function cancels. */
  wakeAt(atMs: number, wake: () => void): () => void;
}
