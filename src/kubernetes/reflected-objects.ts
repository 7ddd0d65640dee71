import { setImmediate as nextTurn } from "node:timers/promises";
import type { KubernetesMetadata } from "./kubernetes-object.ts";
import type { ReflectorStats } from "./reflector-stats.ts";

/** The number of changes from a list that are reported in one iteration of the event loop. */
const changesPerTickMax = 500;

/** A change of one object. An object that is recreated with the same name is a new object: remove, then put. */
export type ReflectedChange<Record> =
  | { readonly kind: "put"; readonly uid: string; readonly record: Record }
  | { readonly kind: "remove"; readonly uid: string };

export interface ReflectedObjectsOptions<Record> {
  /** Reduces a decoded object, which is not kept, to a record. Returns null if the object is not (or no longer) relevant. */
  readonly project: (object: unknown) => Record | null;
  readonly onChange: (change: ReflectedChange<Record>) => void;
  readonly stats: ReflectorStats;
  /** The error that a callback threw. */
  readonly onCallbackError: (code: "ProjectionFailed" | "ChangeRefused", error: unknown) => void;
}

/** Marks an object for which `onChange` threw, so that the next list reports it again. No server uses this version. */
const unreportedVersion = "";

/**
 * Tracks the uid and version of each reported object. That is enough to find the changed and deleted objects in a list. If a
 * callback throws, only the version of that object is affected.
 */
export class ReflectedObjects<Record> {
  readonly #options: ReflectedObjectsOptions<Record>;
  readonly #versions = new Map<string, string>();
  #isStopped = false;

  constructor(options: ReflectedObjectsOptions<Record>) {
    this.#options = options;
  }

  get size(): number {
    return this.#versions.size;
  }

  /** Stops reporting changes. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Handles an added or modified object from a watch. Skips a version that was already reported. */
  put(object: unknown): void {
    const found = this.#read(object);
    if (found === null) return;
    if (this.#versions.get(found.uid) === found.version) this.#options.stats.duplicates += 1;
    else this.#reportProjected(found, this.#project(object));
  }

  /** Handles a deleted object from a watch. */
  remove(object: unknown): void {
    const found = this.#read(object);
    if (found !== null && this.#versions.has(found.uid)) this.#reportRemoved(found.uid);
  }

  /**
   * Starts processing a list. The first list is reported item by item. A later list is reported at its end, removals first, so a
   * list that fails halfway changes nothing.
   *
   * `reportedUpTo`: if this list checks a healthy watch, the resourceVersion that the watch has reached; otherwise "".
   */
  beginList(reportedUpTo: string): ListSession {
    const seen = new Set<string>();
    const changed: { readonly found: ObjectVersion; readonly record: Record | null }[] = [];
    const isFirst = reportedUpTo === "" && this.#versions.size === 0;
    return {
      addItem: (object) => {
        const found = this.#read(object);
        if (found === null || this.#isStopped) return;
        seen.add(found.uid);
        if (this.#versions.get(found.uid) === found.version) return;
        const record = this.#project(object);
        if (record === undefined) return;
        if (isFirst) this.#reportProjected(found, record);
        else changed.push({ found, record });
      },
      finish: async () => {
        const gone = isFirst ? [] : [...this.#versions.keys()].filter((uid) => !seen.has(uid));
        const updates = changed.filter(({ found, record }) => record !== null || this.#versions.has(found.uid));
        if (reportedUpTo !== "") this.#options.stats.missed += gone.length + this.#countMissed(updates, reportedUpTo);
        await this.#reportInBatches(gone, (uid) => this.#reportRemoved(uid));
        await this.#reportInBatches(updates, ({ found, record }) => this.#reportProjected(found, record));
      },
    };
  }

  /** Counts the changes up to `reportedUpTo`, which the watch should have reported. */
  #countMissed(updates: readonly { readonly found: ObjectVersion }[], reportedUpTo: string): number {
    return updates.filter(({ found: { uid, version } }) => {
      return this.#versions.get(uid) !== unreportedVersion && isUpTo(version, reportedUpTo);
    }).length;
  }

  /** Yields to the event loop regularly, because after a long outage every object may have changed. */
  async #reportInBatches<T>(items: readonly T[], report: (item: T) => void): Promise<void> {
    for (const [index, item] of items.entries()) {
      if (index > 0 && index % changesPerTickMax === 0) await nextTurn();
      report(item);
    }
  }

  #read(object: unknown): ObjectVersion | null {
    const { uid, resourceVersion } = (object as { metadata?: Partial<KubernetesMetadata> } | null)?.metadata ?? {};
    if (typeof uid !== "string" || uid === "" || typeof resourceVersion !== "string") {
      this.#options.stats.unreadable += 1;
      return null;
    }
    return { uid, version: resourceVersion };
  }

  /** Returns undefined if the projection threw. The last reported record stays, and the next version is tried as usual. */
  #project(object: unknown): Record | null | undefined {
    try {
      return this.#options.project(object);
    } catch (error) {
      this.#options.stats.projectionFailures += 1;
      this.#options.onCallbackError("ProjectionFailed", error);
      return undefined;
    }
  }

  #reportProjected({ uid, version }: ObjectVersion, record: Record | null | undefined): void {
    if (record === undefined) return;
    if (record === null) {
      if (this.#versions.has(uid)) this.#reportRemoved(uid);
      return;
    }
    this.#versions.set(uid, this.#report({ kind: "put", uid, record }) ? version : unreportedVersion);
  }

  #reportRemoved(uid: string): void {
    if (this.#report({ kind: "remove", uid })) this.#versions.delete(uid);
    else this.#versions.set(uid, unreportedVersion);
  }

  /** False if the callback threw. */
  #report(change: ReflectedChange<Record>): boolean {
    if (this.#isStopped) return true;
    this.#options.stats.changes += 1;
    try {
      this.#options.onChange(change);
      return true;
    } catch (error) {
      this.#options.stats.callbackErrors += 1;
      this.#options.onCallbackError("ChangeRefused", error);
      return false;
    }
  }
}

interface ObjectVersion {
  readonly uid: string;
  readonly version: string;
}

export interface ListSession {
  readonly addItem: (object: unknown) => void;
  /** Reports the changes. Call it after the last page. */
  readonly finish: () => Promise<void>;
}

/** Non-numeric versions cannot be compared, so they never count as missed. */
function isUpTo(version: string, reportedUpTo: string): boolean {
  return /^\d+$/.test(version) && /^\d+$/.test(reportedUpTo) && BigInt(version) <= BigInt(reportedUpTo);
}
