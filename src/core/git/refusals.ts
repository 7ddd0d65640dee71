import { limits } from "../limits.ts";
import { forgetOldest } from "./forget-oldest.ts";
import { type Inquiry, type OpenInquiry, isOfDetails } from "./inquiry.ts";
import { repositoryKey } from "./parse-repository.ts";
import type { InquiryAnswer } from "./inquiry-answer.ts";

const pauseMinMs = 5_000;
/**
 * How long a forbidden question about the order is awaited, if the host has never answered about the repository. It is short,
 * because an account that may read nothing can still write statuses, and statuses wait for the order.
 */
const firstOrderAwaitedMs = 30_000;

/**
 * Decides whether the host's refusal of a question is temporary or lasting. Giving up a question loses its pull requests, so a
 * refusal that may be temporary is retried for an hour first.
 */
export class Refusals {
  /** The repositories about which the host has answered. */
  readonly #answered = new Map<string, true>();
  /** By repository and kind: when a lasting refusal began. Further refused questions of that kind do not start a new wait. */
  readonly #lastingSinceMs = new Map<string, number>();
  /** By repository and kind: a question was given up, and none of its kind has been answered since. */
  readonly #givenUp = new Map<string, true>();

  isGivenUp(inquiry: Pick<Inquiry, "repository" | "kind">): boolean {
    return this.#givenUp.has(kindKeyOf(inquiry));
  }

  /** Returns true for the first answer about the repository. */
  noteAnswer(inquiry: Inquiry): boolean {
    const isFirst = !this.#answered.has(repositoryKey(inquiry.repository));
    this.#answered.set(repositoryKey(inquiry.repository), true);
    this.#lastingSinceMs.delete(kindKeyOf(inquiry));
    this.#givenUp.delete(kindKeyOf(inquiry));
    forgetOldest(this.#answered, limits.inquiriesMax);
    return isFirst;
  }

  /** Schedules a refused question again. The pauses grow with the age of the refusal, up to an hour. */
  noteRefusal(open: OpenInquiry, { isForbidden, isFinal }: Extract<InquiryAnswer, { kind: "noRepository" }>, now: number): void {
    const key = kindKeyOf(open.inquiry);
    const patienceMs = isFinal ? 0 : this.#patienceMs(open.inquiry, isForbidden === true);
    open.refusedSinceMs ??= this.#lastingSinceMs.get(key) ?? now;
    const ageMs = now - open.refusedSinceMs;
    open.failures = 0;
    open.lacksAccess = isFinal ? undefined : true;
    open.hopeless = ageMs >= patienceMs;
    const pauseMaxMs = open.hopeless ? limits.askAgainMs : limits.askRetryMaxMs;
    open.notBeforeMs = now + (patienceMs === 0 ? pauseMaxMs : Math.min(Math.max(Math.ceil(ageMs / 2), pauseMinMs), pauseMaxMs));
    if (open.hopeless && patienceMs > 0) this.#lastingSinceMs.set(key, open.refusedSinceMs);
    if (open.hopeless) this.#givenUp.set(key, true);
    forgetOldest(this.#lastingSinceMs, limits.inquiriesMax);
    forgetOldest(this.#givenUp, limits.inquiriesMax);
  }

  /**
   * How long a refused question is awaited before it is given up. It is normal that an account cannot see some repositories, but
   * access to a repository that it has seen is expected to come back.
   */
  #patienceMs(inquiry: Inquiry, isForbidden: boolean): number {
    if (this.#answered.has(repositoryKey(inquiry.repository))) return limits.askAgainMs;
    if (!isForbidden) return 0;
    return isOfDetails(inquiry) ? limits.askAgainMs : firstOrderAwaitedMs;
  }
}

function kindKeyOf({ repository, kind }: Pick<Inquiry, "repository" | "kind">): string {
  return `${repositoryKey(repository)} ${kind}`;
}
