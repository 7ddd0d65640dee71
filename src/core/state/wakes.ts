/** When each GitRepo, or group of them, is to be judged again though nothing changes. Asked in every turn, so the soonest is known without a look at all. */
export class Wakes {
  readonly #atMs = new Map<string, number>();
  /** NaN where it has to be looked for. */
  #soonestMs = Infinity;

  /** By its uid; Infinity where it waits for nothing. */
  set(uid: string, atMs: number): void {
    this.delete(uid);
    if (atMs === Infinity) return;
    this.#atMs.set(uid, atMs);
    this.#soonestMs = Math.min(this.#soonestMs, atMs);
  }

  delete(uid: string): void {
    if (this.#atMs.get(uid) === this.#soonestMs) this.#soonestMs = Number.NaN;
    this.#atMs.delete(uid);
  }

  get size(): number {
    return this.#atMs.size;
  }

  /** Infinity where nobody is to be woken. */
  get soonestMs(): number {
    if (Number.isNaN(this.#soonestMs)) this.#soonestMs = [...this.#atMs.values()].reduce((a, b) => Math.min(a, b), Infinity);
    return this.#soonestMs;
  }

  /** Those whose time has come; each until it is set anew. */
  due(now: number): readonly string[] {
    if (this.soonestMs > now) return [];
    return [...this.#atMs].flatMap(([uid, atMs]) => (atMs <= now ? [uid] : []));
  }
}
