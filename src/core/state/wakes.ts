/** The times at which GitRepos and groups are judged again without a change. The soonest is cached: every turn reads it. */
export class Wakes {
  readonly #atMs = new Map<string, number>();
  /** NaN if it must be computed again. */
  #soonestMs = Infinity;

  /** Sets the time for a GitRepo or group; Infinity clears it. */
  set(uid: string, atMs: number): void {
    this.delete(uid);
    if (atMs === Infinity) return;
    this.#atMs.set(uid, atMs);
    this.#soonestMs = Math.min(this.#soonestMs, atMs);
  }

  /** Like `set`, but keeps an earlier time. */
  setSooner(uid: string, atMs: number): void {
    if (atMs < (this.#atMs.get(uid) ?? Infinity)) this.set(uid, atMs);
  }

  delete(uid: string): void {
    if (this.#atMs.get(uid) === this.#soonestMs) this.#soonestMs = Number.NaN;
    this.#atMs.delete(uid);
  }

  get size(): number {
    return this.#atMs.size;
  }

  /** Infinity if no time is set. */
  get soonestMs(): number {
    if (Number.isNaN(this.#soonestMs)) this.#soonestMs = [...this.#atMs.values()].reduce((a, b) => Math.min(a, b), Infinity);
    return this.#soonestMs;
  }

  /** The uids whose time has come. Each stays due until it is set again or deleted. */
  due(now: number): readonly string[] {
    if (this.soonestMs > now) return [];
    return [...this.#atMs].flatMap(([uid, atMs]) => (atMs <= now ? [uid] : []));
  }
}
