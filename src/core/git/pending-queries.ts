import { limits } from "../limits.ts";
import {
  type GitQuery,
  type PendingQuery,
  hasQueryFailed,
  getQueryKey,
  isDetailQuery,
  isQueryAbandoned,
  isRoutineQuery,
} from "./query.ts";
import { getOwnerKey, getRepositoryKey } from "./parse-repository.ts";

/**
 * How long a comparison waits for a range that ends at the same commit, because the range's commits may resolve it. The wait is
 * short, so that a long range does not delay a pending status.
 */
const rangeWaitMs = 5_000;

interface OwnerQueue {
  /** Queries that wait only until fewer than `inFlightMax` are in flight, oldest first. */
  readonly waiting: Set<PendingQuery>;
  readonly inFlightMax: number;
  inFlight: number;
}

/**
 * The queries that have no final result yet. Each waits in its owner's queue, is in flight, or is paused after an unusable
 * result. A step reads only the head of each queue, so its cost does not grow with the number of queries.
 */
export class PendingQueries {
  readonly #byKey = new Map<string, PendingQuery>();
  /** Contains only the owners that have a waiting or in-flight query. */
  readonly #queues = new Map<string, OwnerQueue>();
  readonly #paused = new Set<PendingQuery>();
  /** The comparisons that wait for a pending range query (`rangeWaitMs`), by the range's newest commit. */
  readonly #waitingForRange = new Map<string, PendingQuery[]>();
  /** No pause ends before this time. */
  #resumeAtMs = Infinity;

  /** Records that a reader needs the result, and queues the query if it is new. */
  request(query: GitQuery, now: number): PendingQuery {
    const key = getQueryKey(query);
    let pending = this.#byKey.get(key);
    if (pending === undefined) {
      pending = {
        query,
        notBeforeMs: now,
        lastNeededMs: now,
        lastWokenMs: 0,
        failures: 0,
        unknownSinceMs: Infinity,
        isGivenUp: false,
      };
      this.#byKey.set(key, pending);
      this.#enqueue(pending);
      this.#evictOldest();
    }
    pending.lastNeededMs = now;
    return pending;
  }

  /** Returns the due queries, up to each owner's limit. Each is in flight until `settle`. */
  takeDue(now: number, isResolved: (query: GitQuery) => boolean = () => false): GitQuery[] {
    if (this.#resumeAtMs <= now) this.#resume(now);
    const due: GitQuery[] = [];
    for (const [owner, queue] of this.#queues) {
      for (const pending of queue.waiting) {
        if (!hasCapacity(queue)) break;
        queue.waiting.delete(pending);
        if (pending.notBeforeMs > now) this.pause(pending);
        else if (isQueryAbandoned(pending, now) || isResolved(pending.query)) this.close(pending);
        else {
          queue.inFlight += 1;
          due.push(pending.query);
        }
      }
      if (queue.inFlight <= 0) this.#queues.delete(owner);
    }
    return due;
  }

  /** When `takeDue` next has work; Infinity if it has none before a result arrives. */
  nextDueMs(): number {
    let next = this.#resumeAtMs;
    for (const queue of this.#queues.values())
      if (hasCapacity(queue)) for (const { notBeforeMs } of queue.waiting) next = Math.min(next, notBeforeMs);
    return next;
  }

  /** Marks a query as no longer in flight; `pause` or `close` must follow. Returns undefined if it was evicted meanwhile. */
  settle(query: GitQuery): PendingQuery | undefined {
    this.#getQueue(query).inFlight -= 1;
    this.#release(query);
    return this.#byKey.get(getQueryKey(query));
  }

  /** Retries the query at its `notBeforeMs`. */
  pause(pending: PendingQuery): void {
    this.#paused.add(pending);
    this.#resumeAtMs = Math.min(this.#resumeAtMs, pending.notBeforeMs);
  }

  close(pending: PendingQuery): void {
    this.#byKey.delete(getQueryKey(pending.query));
    this.#getQueue(pending.query).waiting.delete(pending);
    this.#paused.delete(pending);
    this.#release(pending.query);
  }

  retryFailed(now: number, shouldRetry: (pending: PendingQuery) => boolean = () => true): void {
    for (const pending of this.#paused) if (hasQueryFailed(pending) && shouldRetry(pending)) pending.notBeforeMs = now;
    this.#resume(now);
  }

  #enqueue(pending: PendingQuery): void {
    const { query } = pending;
    // A range query makes later comparisons with the same head wait (`rangeWaitMs`). A query with the base "" is not a range.
    if (query.kind === "pullRequests" && query.base !== "" && !this.#waitingForRange.has(toHeadKey(query)))
      this.#waitingForRange.set(toHeadKey(query), []);
    const deferred = query.kind === "relation" ? this.#waitingForRange.get(toHeadKey(query)) : undefined;
    if (deferred === undefined) return void this.#getQueue(query).waiting.add(pending);
    deferred.push(pending);
    pending.notBeforeMs += rangeWaitMs;
    this.pause(pending);
  }

  /** Queues the comparisons that waited for this range, after any result. A comparison that has failed meanwhile stays paused. */
  #release(query: GitQuery): void {
    if (query.kind !== "pullRequests") return;
    for (const pending of this.#waitingForRange.get(toHeadKey(query)) ?? []) {
      const isUnsent = !hasQueryFailed(pending) && pending.unknownSinceMs === Infinity;
      if (!isUnsent || !this.#paused.delete(pending)) continue;
      pending.notBeforeMs -= rangeWaitMs;
      this.#getQueue(pending.query).waiting.add(pending);
    }
    this.#waitingForRange.delete(toHeadKey(query));
  }

  #resume(now: number): void {
    const paused = [...this.#paused];
    this.#paused.clear();
    this.#resumeAtMs = Infinity;
    for (const pending of paused) {
      if (pending.notBeforeMs > now) this.pause(pending);
      else this.#getQueue(pending.query).waiting.add(pending);
    }
  }

  /** Evicting a query is safe: its reader requests it again. */
  #evictOldest(): void {
    if (this.#byKey.size <= limits.gitQueriesMax) return;
    const [oldest] = this.#byKey.values();
    if (oldest !== undefined) this.close(oldest);
  }

  /** Each repository owner has three queues: for the order of commits, for details, and for routine queries. */
  #getQueue(query: GitQuery): OwnerQueue {
    const owner = `${getOwnerKey(query.repository)} ${isRoutineQuery(query)} ${isDetailQuery(query)}`;
    const inFlightMax = isRoutineQuery(query) ? 1 : limits.ownerQueriesMax;
    const queue = this.#queues.get(owner) ?? { waiting: new Set(), inFlightMax, inFlight: 0 };
    this.#queues.set(owner, queue);
    return queue;
  }
}

function toHeadKey({ repository, head }: Extract<GitQuery, { head: string }>): string {
  return `${getRepositoryKey(repository)} ${head}`;
}

function hasCapacity({ inFlight, inFlightMax }: OwnerQueue): boolean {
  return inFlight < inFlightMax;
}
