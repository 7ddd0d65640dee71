import { limits } from "../limits.ts";
import { evictOldest } from "./evict-oldest.ts";
import type { GitQueryResult } from "./query-result.ts";
import type { GitQuery, PendingQuery } from "./query.ts";
import type { Landing } from "./landing.ts";
import { getRepositoryKey } from "./parse-repository.ts";

// A host returns a merged commit some seconds before it links the pull request. Until then, the commit looks like a push.

type RangeQuery = Extract<GitQuery, { kind: "pullRequests" }>;

/** The delays before a range that contains a push is queried again. The first ends within the default settle time. */
const recheckDelaysMs = [10_000, 20_000, 40_000, 120_000];
/** If the request for a commit's details has failed, the range is then also queried hourly for a day. */
const partialRechecksMax = recheckDelaysMs.length + 24;

/** Reschedules a query if a pull request may be missing from its result. Returns false if the result is final. */
export function scheduleRecheck(pending: PendingQuery, result: GitQueryResult, now: number): boolean {
  const { query, rechecks = 0 } = pending;
  if (query.kind !== "pullRequests" || result.kind !== "pullRequests" || query.base === "") return false;
  const rechecksMax = result.isPartial === true ? partialRechecksMax : recheckDelaysMs.length;
  if (rechecks >= rechecksMax || result.landings.every((it) => it.pullRequest !== null)) return false;
  pending.rechecks = rechecks + 1;
  pending.notBeforeMs = now + (recheckDelaysMs[rechecks] ?? limits.queryAgainMs);
  pending.lastNeededMs = now;
  pending.failures = 0;
  pending.isGivenUp = false;
  pending.deniedSinceMs = undefined;
  return true;
}

/** Tracks the commits that looked like pushes, and their landings if the host links them to a pull request later. */
export class LateLandings {
  /** By repository, branch and commit. null for a push. */
  readonly #byCommit = new Map<string, Landing | null>();

  /** The pull request's landing; null if the commit still looks like a push; undefined if this process never saw it as a push. */
  get(location: Pick<RangeQuery, "repository" | "branch">, commit: string): Landing | null | undefined {
    return this.#byCommit.get(toCommitKey(location, commit));
  }

  /** Records that the commit looks like a push, to this process or to an earlier one. */
  recordPush(location: Pick<RangeQuery, "repository" | "branch">, commit: string): void {
    this.#byCommit.set(toCommitKey(location, commit), null);
    evictOldest(this.#byCommit, limits.gitQueriesMax);
  }

  /** Returns true if a push has turned out to be a pull request. */
  recordLandings(range: RangeQuery, landings: readonly Landing[]): boolean {
    let hasLateLanding = false;
    // A pinned GitRepo has no branch, and uses the result for any branch.
    for (const location of [range, { ...range, branch: "" }]) {
      for (const landing of landings) {
        const cached = this.get(location, landing.commit);
        if (landing.pullRequest === null && cached === undefined) this.recordPush(location, landing.commit);
        const wasSeenAsPush = cached === null;
        if (landing.pullRequest === null || !wasSeenAsPush) continue;
        for (const commit of landing.rebased ?? [landing.commit]) this.#byCommit.set(toCommitKey(location, commit), landing);
        hasLateLanding = true;
      }
    }
    return hasLateLanding;
  }
}

function toCommitKey({ repository, branch }: Pick<RangeQuery, "repository" | "branch">, commit: string): string {
  return `${getRepositoryKey(repository)} ${branch} ${commit}`;
}
