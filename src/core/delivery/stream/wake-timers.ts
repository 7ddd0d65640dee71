/** When each GitRepo or stream is next due, even without a change. The soonest time is cached, because every step reads it. */
export class WakeTimers<Key = string> {
  readonly #atMs = new Map<Key, number>();
  /** A lower bound of all times. */
  #floorMs = Infinity;
  /** The number of keys whose time is `#floorMs`. While that number is above 0, `#floorMs` is the soonest time. */
  #floorCount = 0;

  /** Infinity clears the key's time. */
  set(key: Key, atMs: number): void {
    this.delete(key);
    if (atMs !== Infinity) this.replace(key, atMs);
  }

  /**
   * Like `set`, but the key keeps its entry, even for Infinity. In V8, a key that often leaves and enters a Map gets slower with
   * the size of the Map.
   */
  replace(key: Key, atMs: number): void {
    if (this.#atMs.get(key) === this.#floorMs) this.#floorCount -= 1;
    this.#atMs.set(key, atMs);
    this.#updateFloor(atMs);
  }

  /** Like `set`, but keeps an earlier time. */
  setSooner(key: Key, atMs: number): void {
    if (atMs < (this.#atMs.get(key) ?? Infinity)) this.set(key, atMs);
  }

  delete(key: Key): void {
    if (this.#atMs.get(key) === this.#floorMs) this.#floorCount -= 1;
    this.#atMs.delete(key);
  }

  get size(): number {
    return this.#atMs.size;
  }

  /** Infinity if no time is set. */
  get soonestMs(): number {
    if (this.#floorCount === 0) {
      this.#floorMs = Infinity;
      for (const atMs of this.#atMs.values()) this.#updateFloor(atMs);
    }
    return this.#floorMs;
  }

  /** The keys whose time has come. Each stays due until it is set again or deleted. */
  listDue(now: number): readonly Key[] {
    if (this.#floorMs > now || this.soonestMs > now) return [];
    const due: Key[] = [];
    for (const [key, atMs] of this.#atMs) if (atMs <= now) due.push(key);
    return due;
  }

  #updateFloor(atMs: number): void {
    if (atMs > this.#floorMs) return;
    this.#floorCount = atMs === this.#floorMs ? this.#floorCount + 1 : 1;
    this.#floorMs = atMs;
  }
}
