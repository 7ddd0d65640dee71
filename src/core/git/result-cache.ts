import type { UnknownOriginal } from "./cherry-pick-trailers.ts";
import { limits } from "../limits.ts";
import type { BranchHead } from "../verdict/tracking/known-commits.ts";
import { getQueryKey } from "./query.ts";
import type { GitQueryResponse } from "./query-result.ts";
import { evictOldest } from "./evict-oldest.ts";
import { getRepositoryKey } from "./parse-repository.ts";
import type { Landings } from "./landing.ts";
import type { LandedText, PullRequest, Repository } from "./relation.ts";

export interface OpenPullRequests {
  readonly pullRequests: readonly PullRequest[];
  readonly requestedMs: number;
}

/** `problem` is "" if the commit was found, or if there is no conclusive result yet. */
export interface CommitSearch {
  readonly isFound: boolean;
  readonly problem: string;
}

/** Long enough for the slower GitRepos of the repository to read the same range from the cache. */
const rangeTtlMs = 3_600_000;
/** The maximum number of cached open pull requests for one branch. Each of them needs a stream. */
const openPullRequestsMax = 10;

/** The results of all queries except comparisons, which are in `AncestryCache`. Each map has a size limit. */
export class QueryResultCache {
  // By `getQueryKey`:
  /** Oldest first. A ledger reads a range only once, so each is evicted after `rangeTtlMs`. */
  readonly ranges = new Map<string, Landings & { readonly requestedMs: number }>();
  readonly pullRequests = new Map<string, PullRequest | null>();
  readonly openPullRequests = new Map<string, OpenPullRequests>();
  readonly heads = new Map<string, BranchHead>();
  readonly searches = new Map<string, CommitSearch>();

  // By `getCommitCacheKey`:
  /** The text of each range's newest commit, and of the last commit of each landing. */
  readonly texts = new Map<string, LandedText>();
  /** For the last commit of each landing: the key of a range that contains it. */
  readonly rangeKeys = new Map<string, string>();
  /** The cherry-pick originals that are not in the repository, by the newest commit of the range that references them. */
  readonly unknownOriginals = new Map<string, readonly UnknownOriginal[]>();

  add({ query, answer: result, requestedMs }: GitQueryResponse): void {
    const key = getQueryKey(query);
    if (result.kind === "pullRequest") this.pullRequests.set(key, result.pullRequest);
    if (result.kind === "head") this.heads.set(key, { sha: result.sha, requestedMs });
    if (result.kind === "commit") this.searches.set(key, { isFound: true, problem: "" });
    if (result.kind === "openPullRequests")
      this.openPullRequests.set(key, { pullRequests: result.pullRequests.slice(0, openPullRequestsMax), requestedMs });
    if (result.kind !== "pullRequests" || query.kind !== "pullRequests") return;

    const toKey = (commit: string) => getCommitCacheKey(query.repository, commit);
    if (result.headText) this.texts.set(toKey(query.head), result.headText);
    for (const [commit, text] of result.texts ?? []) this.texts.set(toKey(commit), text);
    for (const { commit } of result.landings) this.rangeKeys.set(toKey(commit), key);
    if (result.unknownOriginals?.length) this.unknownOriginals.set(toKey(query.head), result.unknownOriginals);
    const range = { landings: result.landings, root: result.root, requestedMs };
    // A promotion belongs to one branch, so each branch has its own result. A pinned GitRepo has no branch, and uses any result.
    const anyBranchKey = getQueryKey({ ...query, branch: "" });
    if (!this.ranges.has(anyBranchKey)) this.ranges.set(anyBranchKey, range);
    this.ranges.set(key, range);
  }

  evictOld(now: number): void {
    const byQuery = [this.ranges, this.pullRequests, this.openPullRequests, this.heads, this.searches];
    const byCommit = [this.texts, this.rangeKeys, this.unknownOriginals];
    for (const map of [...byQuery, ...byCommit]) evictOldest(map, limits.gitQueriesMax - 1);
    for (const [key, { requestedMs }] of this.ranges) {
      if (now - requestedMs < rangeTtlMs) return;
      this.ranges.delete(key);
    }
  }
}

/** For example "github.com/acme/shop 3f2a…". */
export function getCommitCacheKey(repository: Repository, commit: string): string {
  return `${getRepositoryKey(repository)} ${commit}`;
}
