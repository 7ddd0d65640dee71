import { KeyedQueue } from "../../clock/keyed-queue.ts";
import { forgetOldest } from "../../core/git/forget-oldest.ts";

const knownMs = 60_000;
const knownMax = 10_000;

/** What the requests of all messages share: answers that rarely change, and turns for writes that must not overlap. */
export class RestMemory {
  readonly turns = new KeyedQueue();
  readonly #known = new Map<string, { readonly answer: unknown; readonly untilMs: number }>();
  readonly #now: () => number;

  constructor(now: () => number) {
    this.#now = now;
  }

  async recall<Answer>(key: string, ask: () => Promise<Answer>): Promise<Answer> {
    const known = this.#known.get(key);
    if (known !== undefined && known.untilMs > this.#now()) return known.answer as Answer;
    const answer = await ask();
    this.#known.set(key, { answer, untilMs: this.#now() + knownMs });
    forgetOldest(this.#known, knownMax);
    return answer;
  }

  forget(): void {
    this.#known.clear();
  }
}
