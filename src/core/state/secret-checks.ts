import type { SecretNeed } from "./secret-needs.ts";

/** A Secret that works is read this often, so that its loss is noticed before the next message. */
const recheckMs = 60_000;
/** A Secret that does not work is read more often. With the pause between two statuses, a repair then shows within a minute. */
const recheckFaultMs = 15_000;
/** The needs in one effect. They are read one after the other, so that many tenants make no burst on the API server. */
const needsInCheckMax = 10;

/** The result of reading a need's Secrets. unknown: the API server gave no answer about them. */
export type SecretCheck = { readonly kind: "usable" } | { readonly kind: "unusable" | "unknown"; readonly reason: string };

/** By `SecretNeed.key`. */
export type SecretAnswers = ReadonlyMap<string, SecretCheck>;

interface Known {
  readonly need: SecretNeed;
  /** null until the first answer. */
  check: SecretCheck | null;
  dueMs: number;
}

/** What is known of the Secrets that the rules need, and when each is read again. At most one effect is in flight. */
export class SecretChecks {
  /** By `SecretNeed.key`. */
  #known = new Map<string, Known>();
  #isInFlight = false;
  #dueMs = Infinity;

  /** Follows exactly these needs from now on. A new one is due at once. */
  follow(needs: Iterable<SecretNeed>): void {
    const before = this.#known;
    this.#known = new Map([...needs].map((need) => [need.key, before.get(need.key) ?? { need, check: null, dueMs: 0 }]));
    this.#schedule();
  }

  /** null until the need was read once. */
  checkOf({ key }: SecretNeed): SecretCheck | null {
    return this.#known.get(key)?.check ?? null;
  }

  /** The time of the next check; Infinity while one is in flight. */
  get dueMs(): number {
    return this.#isInFlight ? Infinity : this.#dueMs;
  }

  /** The needs to read now, the longest overdue first. They are in flight until `answer`. */
  takeDue(now: number): readonly SecretNeed[] {
    if (now < this.dueMs) return [];
    this.#isInFlight = true;
    const due = [...this.#known.values()].filter((it) => it.dueMs <= now).sort((one, other) => one.dueMs - other.dueMs);
    return due.slice(0, needsInCheckMax).map((it) => it.need);
  }

  /** Takes the answers, and returns each check that has changed with the one before it. */
  answer(answers: SecretAnswers, now: number): readonly { readonly before: SecretCheck | null; readonly after: SecretCheck }[] {
    this.#isInFlight = false;
    const changes = [...answers].flatMap(([key, answer]) => {
      const known = this.#known.get(key);
      if (known === undefined) return [];
      const before = known.check;
      // An outage of the API server says nothing about a Secret, so the last real answer stays.
      const after = answer.kind === "unknown" ? (before ?? answer) : answer;
      known.check = after;
      known.dueMs = now + (answer.kind === "usable" ? recheckMs : recheckFaultMs);
      return JSON.stringify(before) === JSON.stringify(after) ? [] : { before, after };
    });
    this.#schedule();
    return changes;
  }

  /** Reads the need again soon, because a message has just failed for one of its Secrets. */
  doubt({ key }: SecretNeed, now: number): void {
    const known = this.#known.get(key);
    if (known === undefined) return;
    known.dueMs = Math.min(known.dueMs, now + recheckFaultMs);
    this.#dueMs = Math.min(this.#dueMs, known.dueMs);
  }

  #schedule(): void {
    this.#dueMs = [...this.#known.values()].reduce((soonestMs, it) => Math.min(soonestMs, it.dueMs), Infinity);
  }
}
