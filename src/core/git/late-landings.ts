import { limits } from "../limits.ts";
import { forgetOldest } from "./forget-oldest.ts";
import type { InquiryAnswer } from "./inquiry-answer.ts";
import type { Inquiry, OpenInquiry } from "./inquiry.ts";
import type { Landing } from "./landing.ts";
import { repositoryKey } from "./parse-repository.ts";

// A host has a merged commit some seconds before it names the pull request. Until then, the commit looks like a push.

type Range = Extract<Inquiry, { kind: "pullRequests" }>;

/** The pauses before a range that has a push is asked for again. The first pause ends within the default settle time. */
const pausesMs = [10_000, 20_000, 40_000, 120_000];
/** If the host has failed to describe a commit, the range is also asked for hourly after these pauses, for a day. */
const partialRechecksMax = pausesMs.length + 24;

/** Schedules a question again whose answer may lack a pull request. Returns false if the answer is final. */
export function scheduleRecheck(open: OpenInquiry, answer: InquiryAnswer, now: number): boolean {
  const { inquiry, rechecks = 0 } = open;
  if (inquiry.kind !== "pullRequests" || answer.kind !== "pullRequests" || inquiry.base === "") return false;
  const rechecksMax = answer.isPartial === true ? partialRechecksMax : pausesMs.length;
  if (rechecks >= rechecksMax || answer.landings.every((it) => it.pullRequest !== null)) return false;
  const notBeforeMs = now + (pausesMs[rechecks] ?? limits.askAgainMs);
  Object.assign(open, {
    rechecks: rechecks + 1,
    notBeforeMs,
    wantedMs: now,
    failures: 0,
    hopeless: false,
    refusedSinceMs: undefined,
  });
  return true;
}

/** Remembers the commits that looked like pushes, and their landings if the host names a pull request for them later. */
export class LateLandings {
  /** By repository, branch and commit. null for a push. */
  readonly #byCommit = new Map<string, Landing | null>();

  /** The pull request's landing; null if the commit still looks like a push; undefined if this process never saw it as a push. */
  of(place: Pick<Range, "repository" | "branch">, commit: string): Landing | null | undefined {
    return this.#byCommit.get(keyOf(place, commit));
  }

  /** Notes a push that an earlier process has found. */
  notePush(place: Pick<Range, "repository" | "branch">, commit: string): void {
    this.#byCommit.set(keyOf(place, commit), null);
    forgetOldest(this.#byCommit, limits.inquiriesMax);
  }

  /** Notes the landings of an answer. Returns true if a push has turned out to be a pull request. */
  take(range: Range, landings: readonly Landing[]): boolean {
    let hasNews = false;
    // A pinned GitRepo has no branch, and reads the answer for any branch.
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
