/** Checks whether deadlines have passed, and records the next one: the time at which a result may change without input. */
export class WakeTimer {
  readonly now: number;
  #nextMs = Infinity;

  constructor(now: number) {
    this.now = now;
  }

  /** The earliest recorded deadline that has not passed; Infinity if none. */
  get nextMs(): number {
    return this.#nextMs;
  }

  /** Like `wakeAt`, and returns true if the deadline has passed. */
  hasPassed(atMs: number): boolean {
    this.wakeAt(atMs);
    return atMs <= this.now;
  }

  /** Records a deadline, unless it has passed. */
  wakeAt(atMs: number): void {
    if (atMs > this.now && atMs < this.#nextMs) this.#nextMs = atMs;
  }
}
