import type { UnknownOriginal } from "../core/history/copies.ts";
import { withOriginals } from "../core/history/originals.ts";
import type { CommitNode, CommitText, PullRequest } from "../core/history/relation.ts";
import { type Revert, revertedIn, revertedNumbers, revertedShas } from "../core/history/reverts.ts";
import { limits } from "../core/limits.ts";
import type { FoundCommit, HostHistory } from "../ports/git-host.ts";
import type { CherryPicks } from "./cherry-picks.ts";

/** A revert of a revert is followed back this far, for this many commits in each step. Each step costs requests. */
const revertStepsMax = 4;
const revertedInStepMax = 50;

/**
 * The pull requests that the commits introduce or restore: oldest merge first, no duplicates, at most `limits.pullRequestsMax`.
 * Also returns what the commits revert, and the author and the subject line of the last commit. With `picks`, the originals
 * of cherry-picked commits follow the other pull requests.
 */
export async function pullRequestsOf(
  history: HostHistory,
  commits: readonly CommitNode[],
  { branch, picks = null, isHeadAlone = false }: { branch: string; picks?: CherryPicks | null; isHeadAlone?: boolean },
): Promise<{
  readonly pullRequests: readonly PullRequest[];
  readonly reverts: readonly Revert[];
  readonly headText: CommitText | null;
  readonly unknownOriginals?: readonly UnknownOriginal[];
}> {
  const range = await withRevertedMerges(history, await history.describe(commits, branch));
  const earlier = await revertedBefore(history, range, branch);
  const { reverts, restored } = revertedIn(range, earlier, history.pullRequestSign);
  const oldestFirst = range.toSorted((one, other) => one.mergedMs - other.mergedMs);
  const found = new Map([...restored, ...oldestFirst.flatMap((it) => it.pullRequest ?? [])].map((it) => [it.number, it]));
  const head = range.find((it) => it.sha === commits.at(-1)?.sha && it.message !== "");
  const headText = head === undefined ? null : { author: head.author, firstLine: head.message.split("\n", 1)[0] ?? "" };
  const merged = { pullRequests: [...found.values()].slice(-limits.pullRequestsMax), reverts };
  if (picks === null) return { ...merged, headText };
  const all = isHeadAlone
    ? await picks.withMergedCommits([...earlier, ...range])
    : [...(await picks.withMergedCommits(earlier)), ...range];
  const { originals, unknownOriginals } = await picks.find(all);
  return { ...withOriginals(merged, { commits: all, originals, sign: history.pullRequestSign }), headText, unknownOriginals };
}

/** The commits before the range that its reverts name, and those that these name, oldest first. */
async function revertedBefore(
  history: HostHistory,
  range: readonly FoundCommit[],
  branch: string,
): Promise<readonly FoundCommit[]> {
  const earlier: FoundCommit[] = [];
  let found = range;
  for (let step = 0; step < revertStepsMax; step += 1) {
    const named = new Set(found.flatMap((it) => [...revertedShas(it.message), ...(it.revertedMerges ?? [])]));
    const unknown = [...named].filter((sha) => ![...range, ...earlier].some((it) => it.sha.startsWith(sha)));
    const nodes = unknown.slice(-revertedInStepMax).map((sha) => ({ sha, parents: [] }));
    found = await withRevertedMerges(history, await history.describe(nodes, branch));
    earlier.unshift(...found);
  }
  return earlier;
}

async function withRevertedMerges(history: HostHistory, commits: readonly FoundCommit[]): Promise<readonly FoundCommit[]> {
  const found: FoundCommit[] = [];
  for (const commit of commits) {
    const { sha, message, description = "", pullRequest } = commit;
    const text = pullRequest?.mergeCommit === sha ? `${message}\n${description}` : message;
    const revertedMerges: string[] = [];
    for (const number of new Set(revertedNumbers(text, pullRequest?.url ?? "").slice(0, revertedInStepMax))) {
      const named = await history.mergedPullRequest(number);
      if (named !== null) revertedMerges.push(named.mergeCommit);
    }
    found.push({ ...commit, revertedMerges });
  }
  return found;
}
