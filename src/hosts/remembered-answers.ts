import { KeyedQueue } from "../clock/keyed-queue.ts";
import type { Recall } from "../ports/git-host.ts";

const keptMs = 3_600_000;
/** For all answers together, as JSON. */
const charactersMax = 8_000_000;

/**
 * The hosts' answers about commits and merged pull requests, which do not change. A question that met a rate limit goes on where
 * it stopped, and questions about overlapping ranges share their requests.
 */
export class RememberedAnswers {
  /** Oldest first. */
  readonly #known = new Map<string, { readonly json: string; readonly untilMs: number }>();
  readonly #turns = new KeyedQueue();
  readonly #now: () => number;
  #characters = 0;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** `scope` names the account and the repository, so that no account gets what only another may see. */
  of(scope: string): Recall {
    return (key, ask) => this.#turns.run(`${scope} ${key}`, () => this.#recall(`${scope} ${key}`, ask));
  }

  async #recall<Answer>(key: string, ask: () => Promise<Answer>): Promise<Answer> {
    this.#forgetOldest();
    const known = this.#known.get(key);
    if (known !== undefined) return JSON.parse(known.json) as Answer;
    const answer = await ask();
    const json = JSON.stringify(answer);
    if (json.length > charactersMax / 4) return answer;
    this.#known.set(key, { json, untilMs: this.#now() + keptMs });
    this.#characters += key.length + json.length;
    this.#forgetOldest();
    return answer;
  }

  #forgetOldest(): void {
    for (const [key, { json, untilMs }] of this.#known) {
      if (this.#characters <= charactersMax && untilMs > this.#now()) return;
      this.#known.delete(key);
      this.#characters -= key.length + json.length;
    }
  }
}
