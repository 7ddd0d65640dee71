import { sortParentsFirst } from "../../core/git/parents-first.ts";
import type { CommitNode } from "../../core/git/relation.ts";
import { limits } from "../../core/limits.ts";
import type { FoundCommit, HostGit, ListedCommit, QueryCache } from "../../ports/git-host.ts";
import { nullIfMissing } from "./response-error.ts";
import { type MergedRequest, assignPullRequests } from "./merged-request.ts";

export type HostCommit = CommitNode & Pick<FoundCommit, "message" | "author" | "login"> & { readonly committedMs: number };

/** The API of a host that returns the pull requests of one commit at a time, and can list recently updated pull requests. */
export interface CommitApi {
  /** The commits of base..head, newest first. */
  list(base: string, head: string): AsyncIterable<HostCommit>;
  get(sha: string): Promise<HostCommit>;
  /** The commits of a merged pull request's branch, newest first. */
  listBranchCommits(number: number): AsyncIterable<HostCommit>;
  findPullRequests(commit: HostCommit, loadBranchCommits: BranchCommitsLoader): Promise<readonly MergedRequest[]>;
  /** True if `findPullRequests` returns only one of the pull requests that end with a commit. */
  readonly hidesPromotions: boolean;
  /** The closed pull requests, most recently updated first. `request` is null if it was not merged. */
  listRecent(): AsyncIterable<RecentPullRequest>;
  /** The number of items in one page of `listRecent`. */
  readonly pageSize: number;
  /** Only for a host whose rebase rewrites the branch itself: the pull requests that were merged into `branch`, newest first. */
  listMergedInto?(branch: string): AsyncIterable<MergedRequest>;
  /** Corrects a pull request that ended with `commit`. */
  correct?(request: MergedRequest, commit: HostCommit, loadBranchCommits: BranchCommitsLoader): Promise<MergedRequest>;
}

export interface RecentPullRequest {
  readonly request: MergedRequest | null;
  readonly updatedMs: number;
  /** True if its last commit may differ from the one that the host reports. */
  readonly isUncertain: boolean;
}

/** Loads the commits of a pull request's branch, oldest first; only the newest `branchCommitsMax`. */
export type BranchCommitsLoader = (request: MergedRequest) => Promise<readonly ListedCommit[]>;

export const branchCommitsMax = 200;
/** Up to this many commits are looked up one by one. A page of pull requests costs about as much as that many requests. */
const singleLookupsMax = 10;
/** Each pull request of a rebased stack costs two requests. */
const stackedMax = 5;
/** A commit is created before it is merged, but its author's clock can be wrong. */
const clockSkewMs = 86_400_000;

export const noCache: QueryCache = (_key, load) => load();

/** `range` and `describe` for a host with a REST API. Use one instance per query. */
export function createCommitReader(host: CommitApi, cached: QueryCache): Pick<HostGit, "range" | "describe"> {
  const listed = new Map<string, HostCommit>();
  const branchShas = new Set<string>();
  const loadBranchCommits: BranchCommitsLoader = async ({ pullRequest: { number } }) => {
    const commits = await cached(`own ${number}`, () =>
      takeFirst(host.listBranchCommits(number), branchCommitsMax).catch(nullIfMissing),
    );
    // The search for a stack describes these commits next. One that is listed with its parents needs no request of its own.
    for (const it of commits ?? []) if (it.parents.length > 0 && !it.parents.includes("")) listed.set(it.sha, it);
    for (const { sha } of commits ?? []) branchShas.add(sha);
    return (commits ?? []).map(({ sha, parents, message }) => ({ sha, parents, message })).reverse();
  };
  let firstPage: Promise<readonly RecentPullRequest[]> | undefined;
  const loadFirstPage = () => (firstPage ??= takeFirst(host.listRecent(), host.pageSize));
  return {
    async range(base, head) {
      const range = await cached(`range ${base} ${head}`, () => takeFirst(host.list(base, head), limits.rangeCommitsMax));
      for (const commit of range) listed.set(commit.sha, commit);
      return sortParentsFirst(range.toReversed());
    },
    async describe(nodes, branch) {
      const commits = new Map<string, HostCommit>();
      for (const { sha } of nodes) {
        const commit = listed.get(sha) ?? (await cached(`commit ${sha}`, () => host.get(sha)).catch(nullIfMissing));
        if (commit !== null) commits.set(commit.sha, commit);
      }
      if (commits.size === 0) return [];
      const isMergedBranch = nodes.every((it) => branchShas.has(it.sha));
      const requests = await findRequestsByCommit([...commits.values()], {
        host,
        cached,
        loadBranchCommits,
        loadFirstPage,
        branch,
        isMergedBranch,
      });
      const branchCommits = await addRebasedCommits(requests, commits, loadBranchCommits);
      await addRebasedStacks(requests, branchCommits, { host, cached, loadBranchCommits });
      const candidates = [...commits.values()].map((it) => ({ ...it, requests: requests.get(it.sha) ?? [] }));
      return assignPullRequests(candidates, branch).map((it) => {
        const ownCommits = it.pullRequest?.mergeCommit === it.sha ? branchCommits.get(it.pullRequest.number) : undefined;
        return ownCommits === undefined ? it : { ...it, ownCommits };
      });
    },
  };
}

interface LookupContext {
  readonly host: CommitApi;
  readonly cached: QueryCache;
  readonly loadBranchCommits: BranchCommitsLoader;
  readonly loadFirstPage: () => Promise<readonly RecentPullRequest[]>;
  readonly branch: string;
  /** True for the commits of a merged branch, which get no further pull requests. */
  readonly isMergedBranch: boolean;
}

/**
 * A long range is matched against the list of pull requests. Its commits are looked up one by one only if that list is
 * inconclusive.
 */
async function findRequestsByCommit(
  commits: readonly HostCommit[],
  context: LookupContext,
): Promise<Map<string, MergedRequest[]>> {
  const { host, loadBranchCommits, loadFirstPage, branch } = context;
  const isLong = commits.length > singleLookupsMax;
  // A promotion can still add to a commit's pull requests, but not once the commit is on the queried branch.
  const cached = isLong || context.isMergedBranch ? context.cached : noCache;
  const { recent, isComplete } = isLong
    ? await loadRecentCached(commits, context)
    : { recent: host.hidesPromotions ? await loadFirstPage() : [], isComplete: false };
  const shas = new Set(commits.map((it) => it.sha));
  const byLastCommit = Map.groupBy(
    recent.flatMap((it) => it.request ?? []),
    (it) => it.pullRequest.mergeCommit,
  );
  const isInconclusive = recent.some((it) => it.isUncertain && !shas.has(it.request?.pullRequest.mergeCommit ?? ""));
  // A promotion ends with the last commit of another pull request, so it does not show that the list has found that one.
  const targets = new Set(recent.map((it) => it.request?.target));
  const isPromotion = ({ source }: MergedRequest) => targets.has(source);
  const requests = new Map<string, MergedRequest[]>();
  for (const commit of commits) {
    const found = byLastCommit.get(commit.sha) ?? [];
    if (!isComplete || (isInconclusive && found.every(isPromotion)))
      found.push(...(await cached(`requests ${branch} ${commit.sha}`, () => host.findPullRequests(commit, loadBranchCommits))));
    const corrected: MergedRequest[] = [];
    for (const it of new Map(found.map((it) => [it.pullRequest.number, it])).values())
      corrected.push((await host.correct?.(it, commit, loadBranchCommits)) ?? it);
    requests.set(commit.sha, corrected);
  }
  return requests;
}

/** A cached list does not have the pull requests that were updated since. Those are on the first page of the current list. */
async function loadRecentCached(
  commits: readonly HostCommit[],
  { host, cached, loadFirstPage, branch }: LookupContext,
): ReturnType<typeof loadRecent> {
  let isCached = true;
  const found = await cached(`recent ${branch} ${commits[0]?.sha} ${commits.at(-1)?.sha}`, () => {
    isCached = false;
    return loadRecent(commits, host);
  });
  return isCached ? { ...found, recent: [...found.recent, ...(await loadFirstPage())] } : found;
}

/** `isComplete`: the list has every pull request that was merged since the oldest of the commits was made. */
async function loadRecent(
  commits: readonly HostCommit[],
  host: CommitApi,
): Promise<{ recent: readonly RecentPullRequest[]; isComplete: boolean }> {
  const sinceMs = Math.min(...commits.map((it) => it.committedMs)) - clockSkewMs;
  const itemsMax = Math.min(Math.ceil(commits.length / singleLookupsMax), 30) * host.pageSize;
  const recent: RecentPullRequest[] = [];
  for await (const it of host.listRecent()) {
    if (it.updatedMs < sinceMs) break;
    if (recent.push(it) === itemsMax) return { recent, isComplete: false };
  }
  // A pull request that gets a comment meanwhile moves from an unread page to the first.
  if (recent.length >= host.pageSize) recent.push(...(await takeFirst(host.listRecent(), host.pageSize)));
  return { recent, isComplete: true };
}

/**
 * Adds each pull request to the other commits of its rebase or fast-forward, because a host may return it only for the last.
 * Returns the commits of the pull requests' branches, by number, if they had to be loaded.
 */
async function addRebasedCommits(
  requests: Map<string, MergedRequest[]>,
  commits: ReadonlyMap<string, HostCommit>,
  loadBranchCommits: BranchCommitsLoader,
): Promise<ReadonlyMap<number, readonly ListedCommit[]>> {
  const branchCommits = new Map<number, readonly ListedCommit[]>();
  const getRequestsEndingAt = (sha = "") => (requests.get(sha) ?? []).filter((it) => it.pullRequest.mergeCommit === sha);
  for (const last of commits.values()) {
    for (const request of getRequestsEndingAt(last.sha)) {
      const { number, headSha } = request.pullRequest;
      const isOneCommit = headSha === last.sha && getRequestsEndingAt(last.parents[0]).some((it) => it.target === request.target);
      // A fast-forward can end with a merge commit too.
      const isTrueMerge = last.parents.length > 1 && headSha !== last.sha;
      if (isOneCommit || isTrueMerge) continue;
      const ownCommits = await loadBranchCommits(request);
      branchCommits.set(number, ownCommits);
      for (const sha of findRebasedCommits(ownCommits, last, commits)) requests.get(sha)?.unshift(request);
    }
  }
  return branchCommits;
}

/**
 * Adds the pull requests that were merged into a branch which was then rebased. The host lists only their commits from before the
 * rebase, so the copies are found by their subjects.
 */
async function addRebasedStacks(
  requests: Map<string, MergedRequest[]>,
  branchCommits: ReadonlyMap<number, readonly ListedCommit[]>,
  { host, cached, loadBranchCommits }: Pick<LookupContext, "host" | "cached" | "loadBranchCommits">,
): Promise<void> {
  for (const [number, commits] of branchCommits) {
    const found = commits.map(({ sha }) => requests.get(sha) ?? []);
    const hasNoOtherRequests = found.every((it) => it.length > 0 && it.every(({ pullRequest }) => pullRequest.number === number));
    const source = found[0]?.[0]?.source;
    if (host.listMergedInto === undefined || source === undefined || commits.length < 2 || !hasNoOtherRequests) continue;
    const merged = host.listMergedInto(source);
    for (const stacked of await cached(`merged into ${number}`, () => takeFirst(merged, stackedMax))) {
      const { mergeCommit } = stacked.pullRequest;
      const landed = await cached(`commit ${mergeCommit}`, () => host.get(mergeCommit)).catch(nullIfMissing);
      const subjects = new Set([...(landed === null ? [] : [landed]), ...(await loadBranchCommits(stacked))].map(getSubject));
      const copies = commits.filter((it) => subjects.has(getSubject(it))).map((it) => it.sha);
      const pullRequest = { ...stacked.pullRequest, mergeCommit: copies.at(-1) ?? "" };
      for (const sha of copies) requests.get(sha)?.unshift({ ...stacked, pullRequest });
    }
  }
}

/** The commits before `last` that a rebase or a fast-forward created from `branchCommits`. None after a squash. */
function findRebasedCommits(
  branchCommits: readonly ListedCommit[],
  last: HostCommit,
  commits: ReadonlyMap<string, HostCommit>,
): readonly string[] {
  if (branchCommits.at(-1)?.sha === last.sha) return branchCommits.slice(0, -1).map((it) => it.sha);
  const originals = branchCommits
    .filter((it) => it.parents.length < 2)
    .map(getSubject)
    .reverse();
  const line: HostCommit[] = [];
  for (let it = commits.get(last.sha); it !== undefined && line.length < originals.length; it = commits.get(it.parents[0] ?? ""))
    line.push(it);
  const subjects = line.map(getSubject);
  // If the branch had merges, git puts its commits in another order than that of the host's list.
  const hasSameSubjects = subjects.toSorted().join("\n") === originals.toSorted().join("\n");
  const firstMismatch = hasSameSubjects ? -1 : subjects.findIndex((it, index) => it !== originals[index]);
  const rebased = firstMismatch === -1 ? line : line.slice(0, firstMismatch);
  return rebased.slice(1).map((it) => it.sha);
}

function getSubject({ message }: ListedCommit): string {
  return message.split("\n", 1)[0]?.trim() ?? "";
}

async function takeFirst<Item>(items: AsyncIterable<Item>, countMax: number): Promise<Item[]> {
  const first: Item[] = [];
  for await (const item of items) if (first.push(item) === countMax) break;
  return first;
}
