import type { Life } from "./life.ts";

/** One process's question about a repository's history. */
export interface Question {
  readonly life: Life;
  readonly repository: string;
  /** Names it among those of its process. */
  readonly text: string;
}

interface Wait extends Question {
  readonly fromMs: number;
  /** Infinity where no answer has come. */
  toMs: number;
  /** It was told that there is no such repository: nobody waits for another word. */
  isRefused: boolean;
}

/** An answer is thought about before the next question follows from it, milliseconds. */
const thoughtMs = 1_000;

/** For how long processes waited for what GitHub knows of repositories' histories: from the first try of each question until it was answered, however often it was tried. */
export class QuestionTimeline {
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

  /** "known": it got its answer. */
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

  /** True where at some moment of the span a process had waited for so long, or was told that there is nothing to wait for. */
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

  /** For how much of the span processes waited for what there is to know of a commit; Infinity where one was told that there is nothing to wait for, and asks again hourly. */
  waitedMs(sha: string, [fromMs, toMs]: readonly [fromMs: number, toMs: number]): number {
    let [sumMs, untilMs] = [0, fromMs];
    for (const wait of this.#waits) {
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

/** Where nothing was told as deployed the pull requests of a commit begin with those of the first that was seen: a range without a base. */
function isAbout({ text }: Wait, sha: string): boolean {
  return text.includes(sha) || text.startsWith("pullRequests  ");
}

function endOf({ life, toMs }: Wait): number {
  return Math.min(toMs, life.endedMs);
}
