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
import type { GitQueryResult } from "./query-result.ts";
import { evictOldest } from "./evict-oldest.ts";
import { AncestryCache } from "./ancestry-cache.ts";
import { PendingQueries } from "./pending-queries.ts";
import { getRepositoryKey } from "./parse-repository.ts";
import type { Landing, Landings } from "./landing.ts";
import type { CommitNode, LandedText, PullRequest, RelationOrUnknown, Repository, UnknownResult } from "./relation.ts";
import { LateLandings, scheduleRecheck } from "./late-landings.ts";
import { QueryDenials } from "./denials.ts";

/** The minimum interval between two queries for the head of one branch. */
export const branchHeadIntervalMs = 15_000;

interface OpenPullRequests {
  readonly pullRequests: readonly PullRequest[];
  readonly requestedMs: number;
}

/** `problem` is "" if the commit was found, or if there is no conclusive result yet. */
interface CommitSearch {
  readonly isFound: boolean;
  readonly problem: string;
}

/** Long enough for the slower GitRepos of the repository to read the same range from the cache. */
const rangeTtlMs = 3_600_000;
/** The maximum number of cached open pull requests for one branch. Each of them needs a stream. */
const openPullRequestsMax = 10;
/** A commit lookup may fail this many times in a row before the failure is shown as a problem. */
const transientFailuresMax = 3;

/**
 * The cached git history of all repositories, and the pending queries about it.
 * A cache miss returns "unknownYet" (or null) and queues a query. `takeDue` returns the queries to send, and `answer` receives
 * their results. Each distinct pair of commits has one query, however many streams wait for it.
 */
export class GitCache {
  readonly #commits = new Map<string, AncestryCache>();
  /** Oldest first. A ledger reads a range only once, so each is evicted after `rangeTtlMs`. */
  readonly #ranges = new Map<string, Landings & { readonly requestedMs: number }>();
  readonly #pullRequests = new Map<string, PullRequest | null>();
  /** The text of each range's newest commit, and of the last commit of each landing. */
  readonly #texts = new Map<string, LandedText>();
  /** For the last commit of each landing: the key of a range that contains it. */
  readonly #rangeKeys = new Map<string, string>();
  readonly #heads = new Map<string, BranchHead>();
  /** The cherry-pick originals that are not in the repository, by the newest commit of the range that references them. */
  readonly #unknownOriginals = new Map<string, readonly UnknownOriginal[]>();
  readonly #openPullRequests = new Map<string, OpenPullRequests>();
  readonly #searches = new Map<string, CommitSearch>();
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
    const cached = this.#commits.get(getRepositoryKey(repository))?.findRelation({ base, head });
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
    const cached = this.#ranges.get(getQueryKey(query));
    if (cached !== undefined) return cached;
    const isEmpty = range.base !== "" && this.#commits.get(getRepositoryKey(repository))?.findRelation(range) === "behind";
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
    const cached = this.#pullRequests.get(getQueryKey(query));
    return cached === undefined ? this.#enqueueQuery(query, now) : (cached ?? "unknownEver");
  }

  /** The commit's text, if it was fetched with the landings of a range; otherwise null. Queues no query. */
  commitText({ repository, commit }: { repository: Repository | null; commit: string }): LandedText | null {
    return repository === null ? null : (this.#texts.get(`${getRepositoryKey(repository)} ${commit}`) ?? null);
  }

  /** The landing that ends at the commit, if a cached range contains it. Queues no query. */
  findLandingAt({ repository, commit }: { repository: Repository | null; commit: string }): Landing | undefined {
    const range = repository && this.#rangeKeys.get(`${getRepositoryKey(repository)} ${commit}`);
    return this.#ranges.get(range ?? "")?.landings.find((it) => it.commit === commit);
  }

  /** The cherry-picks with an unknown original, in a range that ends at this commit. Queues no query. */
  unknownOriginals({ repository, commit }: { repository: Repository | null; commit: string }): readonly UnknownOriginal[] {
    return (repository && this.#unknownOriginals.get(`${getRepositoryKey(repository)} ${commit}`)) ?? [];
  }

  /** A branch's open pull requests from the host's last response, however old it is. Queues no query. */
  openPullRequests(query: Extract<GitQuery, { kind: "openPullRequests" }>): OpenPullRequests | undefined {
    return this.#openPullRequests.get(getQueryKey(query));
  }

  /** Returns whether the repository has the commit, and keeps querying until it does. */
  findCommit(lookup: { repository: Repository; commit: string }, now: number): CommitSearch {
    const search = this.#searches.get(getQueryKey({ kind: "commit", ...lookup })) ?? { isFound: false, problem: "" };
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
    const cached = this.#heads.get(getQueryKey(query));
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

  /** Returns the due queries, oldest first, up to each owner's limit. Each is in flight until `answer`. */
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

  /** Handles the result of a query that was sent at `requestedMs`. Returns true if the waiting readers must read again. */
  answer({ query, answer, requestedMs }: { query: GitQuery; answer: GitQueryResult; requestedMs: number }, now: number): boolean {
    const pending = this.#pending.settle(query);
    this.#evictOld(now);
    if (query.kind === "relation") this.#bumpRevision();
    if (answer.kind === "relation" || answer.kind === "pullRequests") this.addCommits(query.repository, answer.commits);
    if (pending === undefined) return true;
    if (answer.kind === "commitNotKnown") recordUnknownCommit(pending, now);
    else if (answer.kind === "noRepository") this.#denials.recordDenial(pending, answer, now);
    else if (answer.kind === "unavailable") scheduleQueryRetry(pending, now, answer.retryAtMs);
    else return this.#handleSuccess(pending, { answer, requestedMs }, now);
    if (isRoutineQuery(query)) pending.notBeforeMs = Math.max(pending.notBeforeMs, now + limits.routineQueryMs);
    this.#pending.pause(pending);
    if (query.kind !== "commit" || (answer.kind === "unavailable" && pending.failures <= transientFailuresMax))
      return wakeReadersIfDue(pending, now);
    this.#searches.set(getQueryKey(query), {
      isFound: false,
      problem: answer.kind === "commitNotKnown" ? "there is no such commit" : answer.reason,
    });
    pending.lastWokenMs = now;
    return true;
  }

  #handleSuccess(
    pending: PendingQuery,
    { answer, requestedMs }: { answer: GitQueryResult; requestedMs: number },
    now: number,
  ): boolean {
    const { query } = pending;
    const wasCached = this.#ranges.has(getQueryKey(query));
    this.#cacheResult(query, answer, requestedMs);
    const isFirst = this.#denials.recordSuccess(query);
    // The host responds again, so the repository's other failed queries are retried immediately.
    const isSameRepository = (it: GitQuery) =>
      !isRoutineQuery(it) && getRepositoryKey(it.repository) === getRepositoryKey(query.repository);
    if (isFirst || hasQueryFailed(pending))
      this.#pending.retryFailed(now, (it) => (it.isGivenUp ? isFirst : hasQueryFailed(pending)) && isSameRepository(it.query));
    const hasLateLanding =
      query.kind === "pullRequests" &&
      answer.kind === "pullRequests" &&
      this.#lateLandings.recordLandings(query, answer.landings);
    if (scheduleRecheck(pending, answer, now)) this.#pending.pause(pending);
    else this.#pending.close(pending);
    return hasLateLanding || !wasCached;
  }

  #cacheResult(query: GitQuery, answer: GitQueryResult, requestedMs: number): void {
    const key = getQueryKey(query);
    if (answer.kind === "pullRequest") this.#pullRequests.set(key, answer.pullRequest);
    if (answer.kind === "head") this.#heads.set(key, { sha: answer.sha, requestedMs });
    if (answer.kind === "commit") this.#searches.set(key, { isFound: true, problem: "" });
    if (answer.kind === "openPullRequests")
      this.#openPullRequests.set(key, { pullRequests: answer.pullRequests.slice(0, openPullRequestsMax), requestedMs });
    if (answer.kind === "relation" && query.kind === "relation")
      this.#getAncestry(query.repository).addRelation(query, answer.relation);
    if (answer.kind !== "pullRequests" || query.kind !== "pullRequests") return;
    const toCommitKey = (commit: string) => `${getRepositoryKey(query.repository)} ${commit}`;
    if (answer.headText) this.#texts.set(toCommitKey(query.head), answer.headText);
    for (const [commit, text] of answer.texts ?? []) this.#texts.set(toCommitKey(commit), text);
    for (const { commit } of answer.landings) this.#rangeKeys.set(toCommitKey(commit), key);
    if (answer.unknownOriginals?.length) this.#unknownOriginals.set(toCommitKey(query.head), answer.unknownOriginals);
    const range = { landings: answer.landings, root: answer.root, requestedMs };
    // A promotion belongs to one branch, so each branch has its own result. A pinned GitRepo has no branch, and uses any result.
    const anyBranch = getQueryKey({ ...query, branch: "" });
    if (!this.#ranges.has(anyBranch)) this.#ranges.set(anyBranch, range);
    this.#ranges.set(key, range);
  }

  #enqueueQuery(query: GitQuery, now: number, awaitsAccess = false): UnknownResult {
    if (!this.#canQuery(query.repository.host)) return "unknownEver";
    const { isGivenUp, isAccessMissing } = this.#pending.request(query, now);
    return isGivenUp && !(awaitsAccess && isAccessMissing === true) ? "unknownEver" : "unknownYet";
  }

  #evictOld(now: number): void {
    const pullRequestCaches = [this.#ranges, this.#rangeKeys, this.#pullRequests, this.#openPullRequests, this.#unknownOriginals];
    for (const cached of [...pullRequestCaches, this.#texts, this.#heads, this.#searches])
      evictOldest(cached, limits.gitQueriesMax - 1);
    for (const [key, { requestedMs }] of this.#ranges) {
      if (now - requestedMs < rangeTtlMs) return;
      this.#ranges.delete(key);
    }
  }

  #bumpRevision(): void {
    this.#revisions.last += 1;
    this.#revision = this.#revisions.last;
  }

  #getAncestry(repository: Repository): AncestryCache {
    const key = getRepositoryKey(repository);
    const cached = this.#commits.get(key) ?? new AncestryCache();
    this.#commits.set(key, cached);
    return cached;
  }
}
