import { limits } from "../limits.ts";
import { type Inquiry, type OpenInquiry, hasFailed, inquiryKey, isOfDetails, isForgotten, isRoutine } from "./inquiry.ts";
import { ownerKey, repositoryKey } from "./parse-repository.ts";

/**
 * How long a comparison waits for a range that ends at the same commit, because the range's commits may answer it. The wait is
 * short, so that a long range does not delay a pending status.
 */
const rangeAwaitedMs = 5_000;

interface OwnerQueue {
  /** Questions that wait only until fewer than `inFlightMax` are in flight, oldest first. */
  readonly waiting: Set<OpenInquiry>;
  readonly inFlightMax: number;
  inFlight: number;
}

/**
 * The questions that have no final answer yet. Each one waits in its owner's queue, is in flight, or is paused after an answer
 * that was of no use. A step reads only the front of each queue, so its cost does not grow with the number of questions.
 */
export class OpenInquiries {
  readonly #byKey = new Map<string, OpenInquiry>();
  /** Only owners with a question that waits or is in flight. */
  readonly #queues = new Map<string, OwnerQueue>();
  readonly #paused = new Set<OpenInquiry>();
  /** The comparisons that wait for an unanswered range (`rangeAwaitedMs`), by the range's newest commit. */
  readonly #behindRange = new Map<string, OpenInquiry[]>();
  /** No pause ends before this time. */
  #resumeAtMs = Infinity;

  /** Records that a reader needs the answer, and queues the question if it is new. */
  want(inquiry: Inquiry, now: number): OpenInquiry {
    const key = inquiryKey(inquiry);
    let open = this.#byKey.get(key);
    if (open === undefined) {
      open = { inquiry, notBeforeMs: now, wantedMs: now, calledMs: 0, failures: 0, unknownSinceMs: Infinity, hopeless: false };
      this.#byKey.set(key, open);
      this.#enqueue(open);
      this.#forgetOldest();
    }
    open.wantedMs = now;
    return open;
  }

  /** Returns the due questions, up to each owner's limit. Each is in flight until `settle`. */
  takeDue(now: number, isAnswered: (inquiry: Inquiry) => boolean = () => false): Inquiry[] {
    if (this.#resumeAtMs <= now) this.#resume(now);
    const due: Inquiry[] = [];
    for (const [owner, queue] of this.#queues) {
      for (const open of queue.waiting) {
        if (!hasRoom(queue)) break;
        queue.waiting.delete(open);
        if (open.notBeforeMs > now) this.pause(open);
        else if (isForgotten(open, now) || isAnswered(open.inquiry)) this.close(open);
        else {
          queue.inFlight += 1;
          due.push(open.inquiry);
        }
      }
      if (queue.inFlight <= 0) this.#queues.delete(owner);
    }
    return due;
  }

  /** The time when `takeDue` has work; Infinity if it has none before an answer comes. */
  nextDueMs(): number {
    let next = this.#resumeAtMs;
    for (const queue of this.#queues.values())
      if (hasRoom(queue)) for (const { notBeforeMs } of queue.waiting) next = Math.min(next, notBeforeMs);
    return next;
  }

  /** Notes that a question is no longer in flight; `pause` or `close` must follow. undefined if it was forgotten meanwhile. */
  settle(inquiry: Inquiry): OpenInquiry | undefined {
    this.#queueOf(inquiry).inFlight -= 1;
    this.#release(inquiry);
    return this.#byKey.get(inquiryKey(inquiry));
  }

  /** Asks again at the question's `notBeforeMs`. */
  pause(open: OpenInquiry): void {
    this.#paused.add(open);
    this.#resumeAtMs = Math.min(this.#resumeAtMs, open.notBeforeMs);
  }

  close(open: OpenInquiry): void {
    this.#byKey.delete(inquiryKey(open.inquiry));
    this.#queueOf(open.inquiry).waiting.delete(open);
    this.#paused.delete(open);
    this.#release(open.inquiry);
  }

  retryFailed(now: number, concerns: (open: OpenInquiry) => boolean = () => true): void {
    for (const open of this.#paused) if (hasFailed(open) && concerns(open)) open.notBeforeMs = now;
    this.#resume(now);
  }

  #enqueue(open: OpenInquiry): void {
    const { inquiry } = open;
    if (inquiry.kind === "pullRequests" && inquiry.base !== "" && !this.#behindRange.has(headKey(inquiry)))
      this.#behindRange.set(headKey(inquiry), []);
    const held = inquiry.kind === "relation" ? this.#behindRange.get(headKey(inquiry)) : undefined;
    if (held === undefined) return void this.#queueOf(inquiry).waiting.add(open);
    held.push(open);
    open.notBeforeMs += rangeAwaitedMs;
    this.pause(open);
  }

  /** Queues the comparisons that waited for this range, after any answer. One that has failed meanwhile keeps its pause. */
  #release(inquiry: Inquiry): void {
    if (inquiry.kind !== "pullRequests") return;
    for (const open of this.#behindRange.get(headKey(inquiry)) ?? []) {
      const isUnasked = !hasFailed(open) && open.unknownSinceMs === Infinity;
      if (!isUnasked || !this.#paused.delete(open)) continue;
      open.notBeforeMs -= rangeAwaitedMs;
      this.#queueOf(open.inquiry).waiting.add(open);
    }
    this.#behindRange.delete(headKey(inquiry));
  }

  #resume(now: number): void {
    const paused = [...this.#paused];
    this.#paused.clear();
    this.#resumeAtMs = Infinity;
    for (const open of paused) {
      if (open.notBeforeMs > now) this.pause(open);
      else this.#queueOf(open.inquiry).waiting.add(open);
    }
  }

  /** Forgetting a question is safe: its reader asks again. */
  #forgetOldest(): void {
    if (this.#byKey.size <= limits.inquiriesMax) return;
    const [oldest] = this.#byKey.values();
    if (oldest !== undefined) this.close(oldest);
  }

  /** Each repository owner has three queues: for the order of commits, for details, and for routine questions. */
  #queueOf(inquiry: Inquiry): OwnerQueue {
    const owner = `${ownerKey(inquiry.repository)} ${isRoutine(inquiry)} ${isOfDetails(inquiry)}`;
    const inFlightMax = isRoutine(inquiry) ? 1 : limits.ownerQuestionsMax;
    const queue = this.#queues.get(owner) ?? { waiting: new Set(), inFlightMax, inFlight: 0 };
    this.#queues.set(owner, queue);
    return queue;
  }
}

function headKey({ repository, head }: Extract<Inquiry, { head: string }>): string {
  return `${repositoryKey(repository)} ${head}`;
}

function hasRoom({ inFlight, inFlightMax }: OwnerQueue): boolean {
  return inFlight < inFlightMax;
}
