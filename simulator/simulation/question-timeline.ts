import type { Life } from "./life.ts";

/** One process's question about a repository's history. */
export interface Question {
  readonly life: Life;
  readonly repository: string;
  /** Identifies the question within its process. */
  readonly text: string;
}

interface Wait extends Question {
  readonly fromMs: number;
  /** Infinity until the answer arrives. */
  toMs: number;
  /** GitHub answered that the repository does not exist, so the process does not wait. */
  isRefused: boolean;
}

/** Questions with at most this gap between them count as one wait, because an answer can lead to the next question. */
const thoughtMs = 1_000;

/** How long processes waited for GitHub's answers about history: from a question's first try to its answer, across retries. */
export class QuestionTimeline {
  /** How many routine questions were asked. No process waits for those. */
  routineCount = 0;
  readonly #waits: Wait[] = [];
  /** Each process's questions that wait for an answer, by their texts. */
  readonly #open = new WeakMap<Life, Map<string, Wait>>();

  ask({ life, repository, text }: Question, nowMs: number): void {
    const open = this.#openOf(life);
    if (open.has(text)) return;
    const wait: Wait = { life, repository, text, fromMs: nowMs, toMs: Infinity, isRefused: false };
    this.#waits.push(wait);
    open.set(text, wait);
  }

  /** Records a response. Only "known" closes the question. */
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

  /** True if, at some moment of the span, a process had waited for `forMs` or its question had been refused. */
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

  /** How late answers about a commit may make its messages in the span: the wait for the order, and a minute at most for the rest. */
  waitedMs(sha: string, span: readonly [fromMs: number, toMs: number]): number {
    const forOrder = this.#waits.filter((it) => it.text.startsWith("relation "));
    return Math.min(this.#sumMs(this.#waits, sha, span), this.#sumMs(forOrder, sha, span) + 60_000);
  }

  /** Infinity after a refusal, which may be retried only after an hour. */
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
 * A range without a base counts for every commit: until one is reported as deployed, a commit's pull requests begin with those of
 * the first commit seen.
 */
function isAbout({ text }: Wait, sha: string): boolean {
  return text.includes(sha) || /^pullRequests? {2}/.test(text);
}

function endOf({ life, toMs }: Wait): number {
  return Math.min(toMs, life.endedMs);
}
