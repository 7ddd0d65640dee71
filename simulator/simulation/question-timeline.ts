import type { Life } from "./life.ts";

/** One process's query about a repository's history. */
export interface Question {
  readonly life: Life;
  readonly repository: string;
  /** Identifies the query within its process. */
  readonly text: string;
}

interface Wait extends Question {
  readonly fromMs: number;
  /** Infinity until the response arrives. */
  toMs: number;
  /** GitHub responded that the repository does not exist, so the process does not wait. */
  isRefused: boolean;
}

/** Queries with at most this gap between them count as one wait, because a response can lead to the next query. */
const thoughtMs = 1_000;

/**
 * How long processes waited for GitHub's responses to history queries: from a query's first attempt to its result, across
 * retries.
 */
export class QuestionTimeline {
  /** How many routine queries were sent. No process waits for those. */
  routineCount = 0;
  readonly #waits: Wait[] = [];
  /** Each process's pending queries, by their text. */
  readonly #open = new WeakMap<Life, Map<string, Wait>>();

  ask({ life, repository, text }: Question, nowMs: number): void {
    const open = this.#openOf(life);
    if (open.has(text)) return;
    const wait: Wait = { life, repository, text, fromMs: nowMs, toMs: Infinity, isRefused: false };
    this.#waits.push(wait);
    open.set(text, wait);
  }

  /** Records a response. Only "known" completes the query. */
  answer({ life, text }: Question, answer: "known" | "notYet" | "refused", nowMs: number): void {
    const open = this.#openOf(life);
    const wait = open.get(text);
    if (wait === undefined || answer === "notYet") return;
    if (answer === "refused") wait.isRefused = true;
    else {
      wait.toMs = nowMs;
      open.delete(text);
    }
  }

  /** True if, at some time in the interval, a process had waited for `forMs` or its query had been rejected. */
  wasUnknowable(
    { repository, forMs }: { repository: string; forMs: number },
    [fromMs, toMs]: readonly [fromMs: number, toMs: number],
  ): boolean {
    const asked = this.#waits.filter((it) => it.repository === repository && it.fromMs <= toMs);
    if (asked.some((it) => it.isRefused && endOf(it) >= fromMs)) return true;
    return [...Map.groupBy(asked, ({ life }) => life).values()].some((waits) => {
      let sinceMs = -Infinity;
      let untilMs = -Infinity;
      return waits.some((it) => {
        if (it.fromMs > untilMs + thoughtMs) sinceMs = it.fromMs;
        untilMs = Math.max(untilMs, endOf(it));
        return untilMs >= fromMs && Math.min(untilMs, toMs) - sinceMs >= forMs;
      });
    });
  }

  /**
   * How long slow queries about a commit may delay its messages in the interval: the whole wait for the commit order, plus at
   * most a minute for other queries.
   */
  waitedMs(sha: string, span: readonly [fromMs: number, toMs: number]): number {
    const forOrder = this.#waits.filter((it) => it.text.startsWith("relation "));
    return Math.min(this.#sumMs(this.#waits, sha, span), this.#sumMs(forOrder, sha, span) + 60_000);
  }

  /** Infinity after a rejected query, which may be retried only after an hour. */
  #sumMs(waits: readonly Wait[], sha: string, [fromMs, toMs]: readonly [fromMs: number, toMs: number]): number {
    let [sumMs, untilMs] = [0, fromMs];
    for (const wait of waits) {
      if (!isAbout(wait, sha) || wait.fromMs > toMs || endOf(wait) < fromMs) continue;
      if (wait.isRefused) return Infinity;
      const endMs = Math.min(endOf(wait), toMs);
      sumMs += Math.max(0, endMs - Math.max(wait.fromMs, untilMs));
      untilMs = Math.max(untilMs, endMs);
    }
    return sumMs;
  }

  #openOf(life: Life): Map<string, Wait> {
    const open = this.#open.get(life) ?? new Map<string, Wait>();
    this.#open.set(life, open);
    return open;
  }
}

/**
 * A range without a base counts for every commit. Until a commit is reported as deployed, each commit's pull requests begin with
 * those of the first commit seen.
 */
function isAbout({ text }: Wait, sha: string): boolean {
  return text.includes(sha) || /^pullRequests? {2}/.test(text);
}

function endOf({ life, toMs }: Wait): number {
  return Math.min(toMs, life.endedMs);
}
