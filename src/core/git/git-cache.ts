import type { UnknownOriginal } from "./cherry-pick-trailers.ts";
import { limits } from "../limits.ts";
import type { BranchHead } from "../verdict/tracking/known-commits.ts";
import {
  type GitQuery,
  wakeReadersIfDue,
  scheduleQueryRetry,
  getQueryKey,
  isRoutineQuery,
  hasQueryFailed,
  type PendingQuery,
  type CommitPair,
  type CommitRange,
  recordUnknownCommit,
} from "./query.ts";
import type { GitQueryResponse } from "./query-result.ts";
import { AncestryCache } from "./ancestry-cache.ts";
import { PendingQueries } from "./pending-queries.ts";
import { getRepositoryKey } from "./parse-repository.ts";
import type { Landing, Landings } from "./landing.ts";
import type { CommitNode, LandedText, PullRequest, RelationOrUnknown, Repository, UnknownResult } from "./relation.ts";
import { LateLandings, scheduleRecheck } from "./late-landings.ts";
import { type CommitSearch, type OpenPullRequests, QueryResultCache, getCommitCacheKey } from "./result-cache.ts";
import { QueryDenials } from "./denials.ts";

/** The minimum interval between two queries for the head of one branch. */
export const branchHeadIntervalMs = 15_000;

/** A commit lookup may fail this many times in a row before the failure is shown as a problem. */
const transientFailuresMax = 3;

/**
 * The cached git history of all repositories, and the pending queries about it.
 * A cache miss returns "unknownYet" (or null) and queues a query. `takeDue` returns the queries to send, and `handleResult` receives
 * their results. Each distinct pair of commits has one query, however many streams wait for it.
 */
export class GitCache {
  readonly #ancestries = new Map<string, AncestryCache>();
  readonly #results = new QueryResultCache();
  readonly #pending = new PendingQueries();
  readonly #denials = new QueryDenials();
  readonly #lateLandings = new LateLandings();
  readonly #revisions: { last: number };
  #revision = 0;
  #canQuery: (host: string) => boolean = () => true;

  /** Instances that share `revisions` never have the same revision, so a reader can switch between them. */
  constructor(revisions = { last: 0 }) {
    this.#revisions = revisions;
    this.#bumpRevision();
  }

  /**
   * Limits queries to the hosts that some account can reach. Any other query would only cause a second evaluation of each
   * GitRepo.
   */
  setHostFilter(canQuery: (host: string) => boolean): void {
    this.#canQuery = canQuery;
    this.#bumpRevision();
  }

  /** Increases whenever `relation` may return a different result. */
  get revision(): number {
    return this.#revision;
  }

  visitedCount(repository: Repository): number {
    return this.#getAncestry(repository).visitedCount;
  }

  /** The relation of `head` to `base`. Without a repository there is no host to query, so only equality is known. */
  relation({ repository, base, head }: CommitPair, now: number): RelationOrUnknown {
    if (base === head) return "same";
    if (repository === null) return "unknownEver";
    const cached = this.#ancestries.get(getRepositoryKey(repository))?.findRelation({ base, head });
    return cached ?? this.#enqueueQuery({ kind: "relation", repository, base, head }, now);
  }

  /** Records that a reader needs the result. */
  request(query: GitQuery, now: number): void {
    this.#pending.request(query, now);
  }

  /** The landings of base..head, or of head alone if base is "". With `awaitsAccess`, a denied query gives "unknownYet". */
  landings({ repository, ...range }: CommitRange, now: number, { awaitsAccess = false } = {}): Landings | UnknownResult {
    if (repository === null) return "unknownEver";
    const query: GitQuery = { kind: "pullRequests", ...range, repository };
    const cached = this.#results.ranges.get(getQueryKey(query));
    if (cached !== undefined) return cached;
    // If `base` already contains `head`, the range has no commits, and no query is needed.
    const isEmpty = range.base !== "" && this.#ancestries.get(getRepositoryKey(repository))?.findRelation(range) === "behind";
    return isEmpty ? { landings: [], root: range.head } : this.#enqueueQuery(query, now, awaitsAccess);
  }

  areLandingsDenied(repository: Repository | null): boolean {
    return repository !== null && this.#denials.isGivenUp({ repository, kind: "pullRequests" });
  }

  /** The pull request's landing for a commit that first looked like a push. After a restart, a recent push is queried again. */
  lateLanding(
    { repository, ...wanted }: Omit<CommitRange, "base">,
    { isRecent, now }: { isRecent: boolean; now: number },
  ): Landing | null {
    if (repository === null) return null;
    const query = { kind: "pullRequests", ...wanted, repository, base: "" } as const;
    const cached = this.#lateLandings.get(query, wanted.head);
    if (cached !== undefined || !isRecent) return cached ?? null;
    this.#lateLandings.recordPush(query, wanted.head);
    this.#enqueueQuery(query, now);
    return null;
  }

  /** A merged pull request, by its number. */
  pullRequest(
    { repository, number }: { repository: Repository | null; number: number },
    now: number,
  ): PullRequest | UnknownResult {
    if (repository === null) return "unknownEver";
    const query: GitQuery = { kind: "pullRequest", repository, number };
    const cached = this.#results.pullRequests.get(getQueryKey(query));
    return cached === undefined ? this.#enqueueQuery(query, now) : (cached ?? "unknownEver");
  }

  /** The commit's text, if it was fetched with the landings of a range; otherwise null. Queues no query. */
  commitText({ repository, commit }: { repository: Repository | null; commit: string }): LandedText | null {
    return repository === null ? null : (this.#results.texts.get(getCommitCacheKey(repository, commit)) ?? null);
  }

  /** The landing that ends at the commit, if a cached range contains it. Queues no query. */
  findLandingAt({ repository, commit }: { repository: Repository | null; commit: string }): Landing | undefined {
    const rangeKey = repository && this.#results.rangeKeys.get(getCommitCacheKey(repository, commit));
    return this.#results.ranges.get(rangeKey ?? "")?.landings.find((it) => it.commit === commit);
  }

  /** The cherry-picks with an unknown original, in a range that ends at this commit. Queues no query. */
  unknownOriginals({ repository, commit }: { repository: Repository | null; commit: string }): readonly UnknownOriginal[] {
    return (repository && this.#results.unknownOriginals.get(getCommitCacheKey(repository, commit))) ?? [];
  }

  /** A branch's open pull requests from the host's last response, however old it is. Queues no query. */
  openPullRequests(query: Extract<GitQuery, { kind: "openPullRequests" }>): OpenPullRequests | undefined {
    return this.#results.openPullRequests.get(getQueryKey(query));
  }

  /** Returns whether the repository has the commit, and keeps querying until it does. */
  findCommit(lookup: { repository: Repository; commit: string }, now: number): CommitSearch {
    const search = this.#results.searches.get(getQueryKey({ kind: "commit", ...lookup })) ?? { isFound: false, problem: "" };
    if (!search.isFound) this.request({ kind: "commit", ...lookup }, now);
    return search;
  }

  /** The branch's head. If there is no result from `notBeforeMs` or later, queues a query and returns null. */
  branchHead(
    branch: { repository: Repository | null; branch: string; isRoutine?: true },
    { now, notBeforeMs }: { now: number; notBeforeMs: number },
  ): BranchHead | null {
    const { repository } = branch;
    if (repository === null || !this.#canQuery(repository.host)) return null;
    const query: GitQuery = {
      kind: "branchHead",
      repository,
      branch: branch.branch,
      ...(branch.isRoutine && { isRoutine: true }),
    };
    const cached = this.#results.heads.get(getQueryKey(query));
    if (cached !== undefined && cached.requestedMs >= notBeforeMs) return cached;
    const pending = this.#pending.request(query, now);
    if (cached !== undefined) pending.notBeforeMs = Math.max(pending.notBeforeMs, cached.requestedMs + branchHeadIntervalMs);
    return null;
  }

  /** Adds commits from a query result, a push event or a recording. */
  addCommits(repository: Repository, commits: readonly CommitNode[]): void {
    this.#bumpRevision();
    this.#getAncestry(repository).add(commits);
  }

  /** Makes the failed and the given-up queries due now, because an installation or an account has changed. */
  retryFailed(now: number): void {
    this.#pending.retryFailed(now);
  }

  /** Returns the due queries, oldest first, up to each owner's limit. Each is in flight until `handleResult`. */
  takeDue(now: number): GitQuery[] {
    return this.#pending.takeDue(
      now,
      (it) => it.kind === "relation" && this.#getAncestry(it.repository).findRelation(it) !== null,
    );
  }

  /** When the next query is due; Infinity if none is due before a result arrives. */
  nextDueMs(): number {
    return this.#pending.nextDueMs();
  }

  /** Handles the result of a query. Returns true if the waiting readers must read again. */
  handleResult(response: GitQueryResponse, now: number): boolean {
    const { query, answer: result } = response;
    const pending = this.#pending.settle(query);
    this.#results.evictOld(now);
    if (query.kind === "relation") this.#bumpRevision();
    if (result.kind === "relation" || result.kind === "pullRequests") this.addCommits(query.repository, result.commits);
    // The query was evicted while it was in flight. Its readers must request it again.
    if (pending === undefined) return true;
    if (result.kind === "commitNotKnown") recordUnknownCommit(pending, now);
    else if (result.kind === "noRepository") this.#denials.recordDenial(pending, result, now);
    else if (result.kind === "unavailable") scheduleQueryRetry(pending, now, result.retryAtMs);
    else return this.#handleSuccess(pending, response, now);

    // The query has failed, and is retried later.
    if (isRoutineQuery(query)) pending.notBeforeMs = Math.max(pending.notBeforeMs, now + limits.routineQueryMs);
    this.#pending.pause(pending);
    const isTransient = result.kind === "unavailable" && pending.failures <= transientFailuresMax;
    if (query.kind !== "commit" || isTransient) return wakeReadersIfDue(pending, now);
    // The reader of a commit lookup shows why the lookup fails.
    const problem = result.kind === "commitNotKnown" ? "there is no such commit" : result.reason;
    this.#results.searches.set(getQueryKey(query), { isFound: false, problem });
    pending.lastWokenMs = now;
    return true;
  }

  #handleSuccess(pending: PendingQuery, { answer: result, requestedMs }: GitQueryResponse, now: number): boolean {
    const { query } = pending;
    const wasCached = this.#results.ranges.has(getQueryKey(query));
    this.#results.add({ query, answer: result, requestedMs });
    if (query.kind === "relation" && result.kind === "relation")
      this.#getAncestry(query.repository).addRelation(query, result.relation);
    this.#retryOtherQueries(pending, { isFirstSuccess: this.#denials.recordSuccess(query) }, now);
    const isRange = query.kind === "pullRequests" && result.kind === "pullRequests";
    const hasLateLanding = isRange && this.#lateLandings.recordLandings(query, result.landings);
    if (scheduleRecheck(pending, result, now)) this.#pending.pause(pending);
    else this.#pending.close(pending);
    // A recheck of a cached range wakes the readers only if it has found a pull request.
    return hasLateLanding || !wasCached;
  }

  /**
   * Retries the repository's failed queries immediately, if a success shows that the host has recovered. The queries that were
   * given up are retried only after the repository's first success.
   */
  #retryOtherQueries(succeeded: PendingQuery, { isFirstSuccess }: { isFirstSuccess: boolean }, now: number): void {
    const hasRecovered = hasQueryFailed(succeeded);
    if (!isFirstSuccess && !hasRecovered) return;
    const repositoryKey = getRepositoryKey(succeeded.query.repository);
    this.#pending.retryFailed(now, ({ query, isGivenUp }) => {
      if (isRoutineQuery(query) || getRepositoryKey(query.repository) !== repositoryKey) return false;
      return isGivenUp ? isFirstSuccess : hasRecovered;
    });
  }

  #enqueueQuery(query: GitQuery, now: number, awaitsAccess = false): UnknownResult {
    if (!this.#canQuery(query.repository.host)) return "unknownEver";
    const { isGivenUp, isAccessMissing } = this.#pending.request(query, now);
    return isGivenUp && !(awaitsAccess && isAccessMissing === true) ? "unknownEver" : "unknownYet";
  }

  #bumpRevision(): void {
    this.#revisions.last += 1;
    this.#revision = this.#revisions.last;
  }

  #getAncestry(repository: Repository): AncestryCache {
    const key = getRepositoryKey(repository);
    const cached = this.#ancestries.get(key) ?? new AncestryCache();
    this.#ancestries.set(key, cached);
    return cached;
  }
}
