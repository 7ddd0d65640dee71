/** Checks whether deadlines have passed, and records the next one: the time at which a result may change without input. */
export class WakeTimer {
  readonly now: number;
  #nextMs = Infinity;

  constructor(now: number) {
    this.now = now;
  }

  /** The earliest checked deadline that has not passed; Infinity if none. */
  get nextMs(): number {
    return this.#nextMs;
  }

  hasPassed(atMs: number): boolean {
    if (atMs <= this.now) return true;
    if (atMs < this.#nextMs) this.#nextMs = atMs;
    return false;
  }
}
