import { limits } from "../limits.ts";
import { forgetOldest } from "./forget-oldest.ts";
import type { InquiryAnswer } from "./inquiry-answer.ts";
import type { Inquiry, OpenInquiry } from "./inquiry.ts";
import type { Landing } from "./landing.ts";
import { repositoryKey } from "./parse-repository.ts";

// A host has a merged commit some seconds before it names the pull request. Until then, the commit looks like a push.

type Range = Extract<Inquiry, { kind: "pullRequests" }>;

/** The pauses before each further look at a range with a push. The first ends within the default settle time. */
const pausesMs = [10_000, 20_000, 40_000, 120_000];
/** A commit that the host has failed to describe is asked for hourly after that, for a day. */
const partialLooksMax = pausesMs.length + 24;

/** Schedules a question again whose answer may lack a pull request. Returns false if the answer is final. */
export function lookAgain(open: OpenInquiry, answer: InquiryAnswer, now: number): boolean {
  const { inquiry, looks = 0 } = open;
  if (inquiry.kind !== "pullRequests" || answer.kind !== "pullRequests" || inquiry.base === "") return false;
  const looksMax = answer.isPartial === true ? partialLooksMax : pausesMs.length;
  if (looks >= looksMax || answer.landings.every((it) => it.pullRequest !== null)) return false;
  const notBeforeMs = now + (pausesMs[looks] ?? limits.askAgainMs);
  Object.assign(open, { looks: looks + 1, notBeforeMs, wantedMs: now, failures: 0, hopeless: false, refusedSinceMs: undefined });
  return true;
}

/** The commits that the host has called pushes, and the landings of those that it has since given to a pull request. */
export class LateLandings {
  /** By repository, branch and commit. null for a push. */
  readonly #byCommit = new Map<string, Landing | null>();

  /** undefined if no answer of this process has called the commit a push. */
  of(place: Pick<Range, "repository" | "branch">, commit: string): Landing | null | undefined {
    return this.#byCommit.get(keyOf(place, commit));
  }

  /** Notes a push that an earlier process has found. */
  notePush(place: Pick<Range, "repository" | "branch">, commit: string): void {
    this.#byCommit.set(keyOf(place, commit), null);
    forgetOldest(this.#byCommit, limits.inquiriesMax);
  }

  /** Returns true if a push has turned out to be a pull request. */
  take(range: Range, landings: readonly Landing[]): boolean {
    let hasNews = false;
    // A pinned GitRepo has no branch, and reads the answer for any.
    for (const place of [range, { ...range, branch: "" }]) {
      for (const landing of landings) {
        const known = this.of(place, landing.commit);
        if (landing.pullRequest === null && known === undefined) this.notePush(place, landing.commit);
        if (landing.pullRequest === null || known !== null) continue;
        for (const commit of landing.rebased ?? [landing.commit]) this.#byCommit.set(keyOf(place, commit), landing);
        hasNews = true;
      }
    }
    return hasNews;
  }
}

function keyOf({ repository, branch }: Pick<Range, "repository" | "branch">, commit: string): string {
  return `${repositoryKey(repository)} ${branch} ${commit}`;
}
