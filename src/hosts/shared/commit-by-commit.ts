import { parentsFirst } from "../../core/git/parents-first.ts";
import type { CommitNode } from "../../core/git/relation.ts";
import { limits } from "../../core/limits.ts";
import type { FoundCommit, HostGit, ListedCommit, Recall } from "../../ports/git-host.ts";
import { nullIfMissing } from "./answer-error.ts";
import { type MergedRequest, withPullRequests } from "./merged-request.ts";

export type Commit = CommitNode & Pick<FoundCommit, "message" | "author" | "login"> & { readonly committedMs: number };

/** A host that names the pull requests of one commit at a time, and can list those that were changed last. */
export interface Commits {
  /** The commits of base..head, newest first. */
  list(base: string, head: string): AsyncIterable<Commit>;
  get(sha: string): Promise<Commit>;
  /** The commits of a merged pull request's branch, newest first. */
  ownCommits(number: number): AsyncIterable<Commit>;
  requestsOf(commit: Commit, own: OwnCommits): Promise<readonly MergedRequest[]>;
  /** True if `requestsOf` gives only one of the pull requests that ended with a commit. */
  readonly hidesPromotions: boolean;
  /** The closed pull requests, the one that was changed last first. `request` is null if it was not merged. */
  recent(): AsyncIterable<Recent>;
  /** The items of one page of `recent`. */
  readonly pageSize: number;
  /** Only for a host whose rebase rewrites the branch itself: the pull requests that were merged into `branch`, newest first. */
  mergedInto?(branch: string): AsyncIterable<MergedRequest>;
  /** Corrects a pull request that ended with `commit`. */
  settle?(request: MergedRequest, commit: Commit, own: OwnCommits): Promise<MergedRequest>;
}

export interface Recent {
  readonly request: MergedRequest | null;
  readonly updatedMs: number;
  /** True if it may have ended with another commit than it says. */
  readonly isUncertain: boolean;
}

/** Oldest first; only the newest `ownCommitsMax`. */
export type OwnCommits = (request: MergedRequest) => Promise<readonly ListedCommit[]>;

export const ownCommitsMax = 200;
/** Up to this many commits are asked for one by one. A page of pull requests is worth as many requests. */
const fewCommits = 10;
/** Each pull request of a rebased stack costs two requests. */
const stackedMax = 5;
/** A commit is made before it is merged, but the clock of its author can be wrong. */
const clockErrorMs = 86_400_000;

export const forgetful: Recall = (_key, ask) => ask();

/** `range` and `describe` for a host with a REST API. One instance serves one question. */
export function commitByCommit(host: Commits, recall: Recall): Pick<HostGit, "range" | "describe"> {
  const listed = new Map<string, Commit>();
  const ofBranches = new Set<string>();
  const own: OwnCommits = async ({ pullRequest: { number } }) => {
    const commits = await recall(`own ${number}`, () => firstOf(host.ownCommits(number), ownCommitsMax).catch(nullIfMissing));
    // The search for a stack describes these commits next. One that is listed with its parents needs no request of its own.
    for (const it of commits ?? []) if (it.parents.length > 0 && !it.parents.includes("")) listed.set(it.sha, it);
    for (const { sha } of commits ?? []) ofBranches.add(sha);
    return (commits ?? []).map(({ sha, parents, message }) => ({ sha, parents, message })).reverse();
  };
  let firstPage: Promise<readonly Recent[]> | undefined;
  const newest = () => (firstPage ??= firstOf(host.recent(), host.pageSize));
  return {
    async range(base, head) {
      const range = await recall(`range ${base} ${head}`, () => firstOf(host.list(base, head), limits.rangeCommitsMax));
      for (const commit of range) listed.set(commit.sha, commit);
      return parentsFirst(range.toReversed());
    },
    async describe(nodes, branch) {
      const commits = new Map<string, Commit>();
      for (const { sha } of nodes) {
        const commit = listed.get(sha) ?? (await recall(`commit ${sha}`, () => host.get(sha)).catch(nullIfMissing));
        if (commit !== null) commits.set(commit.sha, commit);
      }
      if (commits.size === 0) return [];
      const isClosed = nodes.every((it) => ofBranches.has(it.sha));
      const requests = await requestsByCommit([...commits.values()], { host, recall, own, newest, branch, isClosed });
      const owns = await addParts(requests, commits, own);
      await addRebasedStacks(requests, owns, { host, recall, own });
      const candidates = [...commits.values()].map((it) => ({ ...it, requests: requests.get(it.sha) ?? [] }));
      return withPullRequests(candidates, branch).map((it) => {
        const ownCommits = it.pullRequest?.mergeCommit === it.sha ? owns.get(it.pullRequest.number) : undefined;
        return ownCommits === undefined ? it : { ...it, ownCommits };
      });
    },
  };
}

interface Asking {
  readonly host: Commits;
  readonly recall: Recall;
  readonly own: OwnCommits;
  readonly newest: () => Promise<readonly Recent[]>;
  readonly branch: string;
  /** True for the commits of a merged branch, which get no further pull requests. */
  readonly isClosed: boolean;
}

/** A long range is matched with the list of pull requests. Its commits are asked for only if that list leaves a doubt. */
async function requestsByCommit(commits: readonly Commit[], asking: Asking): Promise<Map<string, MergedRequest[]>> {
  const { host, own, newest, branch } = asking;
  const isLong = commits.length > fewCommits;
  // A promotion can still add to a commit's pull requests, but not once the commit is on the branch that is asked about.
  const recall = isLong || asking.isClosed ? asking.recall : forgetful;
  const { recent, isComplete } = isLong
    ? await currentRecentFor(commits, asking)
    : { recent: host.hidesPromotions ? await newest() : [], isComplete: false };
  const shas = new Set(commits.map((it) => it.sha));
  const ending = Map.groupBy(
    recent.flatMap((it) => it.request ?? []),
    (it) => it.pullRequest.mergeCommit,
  );
  const isInDoubt = recent.some((it) => it.isUncertain && !shas.has(it.request?.pullRequest.mergeCommit ?? ""));
  // A promotion ends with the last commit of another pull request, so it does not show that the list has found that one.
  const targets = new Set(recent.map((it) => it.request?.target));
  const isPromotion = ({ source }: MergedRequest) => targets.has(source);
  const requests = new Map<string, MergedRequest[]>();
  for (const commit of commits) {
    const found = ending.get(commit.sha) ?? [];
    if (!isComplete || (isInDoubt && found.every(isPromotion)))
      found.push(...(await recall(`requests ${branch} ${commit.sha}`, () => host.requestsOf(commit, own))));
    const settled: MergedRequest[] = [];
    for (const it of new Map(found.map((it) => [it.pullRequest.number, it])).values())
      settled.push((await host.settle?.(it, commit, own)) ?? it);
    requests.set(commit.sha, settled);
  }
  return requests;
}

/** A list that was remembered lacks the pull requests that the host has named since. Those are on its first page. */
async function currentRecentFor(
  commits: readonly Commit[],
  { host, recall, newest, branch }: Asking,
): ReturnType<typeof recentFor> {
  let isRemembered = true;
  const found = await recall(`recent ${branch} ${commits[0]?.sha} ${commits.at(-1)?.sha}`, () => {
    isRemembered = false;
    return recentFor(commits, host);
  });
  return isRemembered ? { ...found, recent: [...found.recent, ...(await newest())] } : found;
}

/** `isComplete`: the list has every pull request that was merged since the oldest of the commits was made. */
async function recentFor(commits: readonly Commit[], host: Commits): Promise<{ recent: readonly Recent[]; isComplete: boolean }> {
  const sinceMs = Math.min(...commits.map((it) => it.committedMs)) - clockErrorMs;
  const itemsMax = Math.min(Math.ceil(commits.length / fewCommits), 30) * host.pageSize;
  const recent: Recent[] = [];
  for await (const it of host.recent()) {
    if (it.updatedMs < sinceMs) break;
    if (recent.push(it) === itemsMax) return { recent, isComplete: false };
  }
  // A pull request that gets a comment meanwhile moves from an unread page to the first.
  if (recent.length >= host.pageSize) recent.push(...(await firstOf(host.recent(), host.pageSize)));
  return { recent, isComplete: true };
}

/**
 * Adds each pull request to the other commits of its rebase or fast-forward, because a host may name it only for the last. Returns the commits of
 * the pull requests' branches, by number, as far as they were needed.
 */
async function addParts(
  requests: Map<string, MergedRequest[]>,
  commits: ReadonlyMap<string, Commit>,
  own: OwnCommits,
): Promise<ReadonlyMap<number, readonly ListedCommit[]>> {
  const owns = new Map<number, readonly ListedCommit[]>();
  const endingWith = (sha = "") => (requests.get(sha) ?? []).filter((it) => it.pullRequest.mergeCommit === sha);
  for (const last of commits.values()) {
    for (const request of endingWith(last.sha)) {
      const { number, headSha } = request.pullRequest;
      const isOneCommit = headSha === last.sha && endingWith(last.parents[0]).some((it) => it.target === request.target);
      // A fast-forward can end with a merge commit too.
      if (isOneCommit || (last.parents.length > 1 && headSha !== last.sha)) continue;
      const ownCommits = await own(request);
      owns.set(number, ownCommits);
      for (const sha of copiesOf(ownCommits, last, commits)) requests.get(sha)?.unshift(request);
    }
  }
  return owns;
}

/**
 * Adds the pull requests that were merged into a branch which was then rebased. The host knows only their former commits, so the
 * copies are found by their subjects.
 */
async function addRebasedStacks(
  requests: Map<string, MergedRequest[]>,
  owns: ReadonlyMap<number, readonly ListedCommit[]>,
  { host, recall, own }: Pick<Asking, "host" | "recall" | "own">,
): Promise<void> {
  for (const [number, commits] of owns) {
    const found = commits.map(({ sha }) => requests.get(sha) ?? []);
    const isAlone = found.every((it) => it.length > 0 && it.every(({ pullRequest }) => pullRequest.number === number));
    const source = found[0]?.[0]?.source;
    if (host.mergedInto === undefined || source === undefined || commits.length < 2 || !isAlone) continue;
    const merged = host.mergedInto(source);
    for (const upper of await recall(`merged into ${number}`, () => firstOf(merged, stackedMax))) {
      const { mergeCommit } = upper.pullRequest;
      const landed = await recall(`commit ${mergeCommit}`, () => host.get(mergeCommit)).catch(nullIfMissing);
      const subjects = new Set([...(landed === null ? [] : [landed]), ...(await own(upper))].map(subjectOf));
      const copies = commits.filter((it) => subjects.has(subjectOf(it))).map((it) => it.sha);
      const pullRequest = { ...upper.pullRequest, mergeCommit: copies.at(-1) ?? "" };
      for (const sha of copies) requests.get(sha)?.unshift({ ...upper, pullRequest });
    }
  }
}

/** The commits before `last` that a rebase or a fast-forward made of `own`. None after a squash. */
function copiesOf(own: readonly ListedCommit[], last: Commit, commits: ReadonlyMap<string, Commit>): readonly string[] {
  if (own.at(-1)?.sha === last.sha) return own.slice(0, -1).map((it) => it.sha);
  const originals = own
    .filter((it) => it.parents.length < 2)
    .map(subjectOf)
    .reverse();
  const line: Commit[] = [];
  for (let it = commits.get(last.sha); it !== undefined && line.length < originals.length; it = commits.get(it.parents[0] ?? ""))
    line.push(it);
  const subjects = line.map(subjectOf);
  // If the branch had merges, git puts its commits in another order than that of the host's list.
  const hasAll = subjects.toSorted().join("\n") === originals.toSorted().join("\n");
  const end = hasAll ? -1 : subjects.findIndex((it, index) => it !== originals[index]);
  return line.slice(1, end === -1 ? undefined : end).map((it) => it.sha);
}

function subjectOf({ message }: ListedCommit): string {
  return message.split("\n", 1)[0]?.trim() ?? "";
}

async function firstOf<Item>(items: AsyncIterable<Item>, countMax: number): Promise<Item[]> {
  const first: Item[] = [];
  for await (const item of items) if (first.push(item) === countMax) break;
  return first;
}
