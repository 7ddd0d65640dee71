import type { UnknownOriginal } from "../core/history/copies.ts";
import { withOriginals } from "../core/history/originals.ts";
import type { CommitNode, CommitText, PullRequest } from "../core/history/relation.ts";
import { revertedInPart } from "../core/history/reverted-in-part.ts";
import { type Revert, mergeOf, revertedIn } from "../core/history/reverts.ts";
import { limits } from "../core/limits.ts";
import type { HostHistory } from "../ports/git-host.ts";
import type { CherryPicks } from "./cherry-picks.ts";
import { revertedBefore } from "./reverted-before.ts";

interface Wanted {
  readonly branch: string;
  readonly picks?: CherryPicks | null;
  readonly isHeadAlone?: boolean;
  /** True for the error with which the host says that it lacks a commit. */
  readonly isUnknownCommit?: (error: unknown) => boolean;
}

/**
 * The pull requests that the commits introduce or restore: oldest merge first, no duplicates, at most `limits.pullRequestsMax`.
 * Also returns what the commits revert, and the author and the subject line of the last commit. With `picks`, the originals
 * of cherry-picked commits follow the other pull requests.
 */
export async function pullRequestsOf(
  history: HostHistory,
  commits: readonly CommitNode[],
  { branch, picks = null, isHeadAlone = false, isUnknownCommit = () => false }: Wanted,
): Promise<{
  readonly pullRequests: readonly PullRequest[];
  readonly reverts: readonly Revert[];
  readonly headText: CommitText | null;
  readonly unknownOriginals?: readonly UnknownOriginal[];
}> {
  const range = await history.describe(commits, branch);
  const earlier = await revertedBefore(range, { history, isUnknownCommit });
  const { pullRequestSign: sign } = history;
  const { reverts, restored, undoers } = revertedIn(range, earlier, sign);
  const inPart = revertedInPart(range, { undoers, sign });
  // Two merges can have the same time. Then the order of their last commits decides.
  const shas = new Set(range.map((it) => it.sha));
  const last = range.filter((it) => mergeOf(it) === it.sha || !shas.has(mergeOf(it)));
  const oldestFirst = last
    .flatMap((it) => [it, ...(it.promotions ?? [])])
    .toSorted((one, other) => one.mergedMs - other.mergedMs);
  const found = new Map([...restored, ...oldestFirst.flatMap((it) => it.pullRequest ?? [])].map((it) => [it.number, it]));
  const head = range.find((it) => it.sha === commits.at(-1)?.sha && it.message !== "");
  const headText = head === undefined ? null : { author: head.author, firstLine: head.message.split("\n", 1)[0] ?? "" };
  const pullRequests = [...found.values()]
    .slice(-limits.pullRequestsMax)
    .map((it) => (inPart.has(it.number) ? { ...it, revertedInPartBy: inPart.get(it.number) } : it));
  const merged = { pullRequests, reverts };
  if (picks === null) return { ...merged, headText };
  const all = isHeadAlone
    ? await picks.withMergedCommits([...earlier, ...range])
    : [...(await picks.withMergedCommits(earlier)), ...range];
  const { originals, unknownOriginals } = await picks.find(all);
  return { ...withOriginals(merged, { commits: all, originals, sign }), headText, unknownOriginals };
}
