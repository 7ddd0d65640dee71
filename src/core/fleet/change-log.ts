/** The number of changes that the log of one GitRepo keeps. */
const changesMax = 4_096;

/**
 * A log of changed objects, so that readers can skip unchanged ones. It is bounded: a reader that is too far behind gets null and
 * must read everything. Each reader keeps the last version that it has read.
 */
export class ChangeLog {
  #uids: string[] = [];
  /** The version before the first uid that is kept. */
  #base: number;

  /** `firstVersion` prevents an overlap with the versions of the log that this one replaces. */
  constructor(firstVersion: number) {
    this.#base = firstVersion;
  }

  get version(): number {
    return this.#base + this.#uids.length;
  }

  add(uid: string): void {
    this.#uids.push(uid);
    if (this.#uids.length <= changesMax) return;
    const dropped = changesMax / 2;
    this.#uids = this.#uids.slice(dropped);
    this.#base += dropped;
  }

  /** The uids of the objects that changed after `version`; null if the log does not cover that version. */
  getChangesSince(version: number): ReadonlySet<string> | null {
    if (version < this.#base || version > this.version) return null;
    return new Set(this.#uids.slice(version - this.#base));
  }
}
