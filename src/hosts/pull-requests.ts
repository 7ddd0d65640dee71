import type { CommitNode, CommitText, PullRequest } from "../core/history/relation.ts";
import { type Revert, revertedIn, revertedShas } from "../core/history/reverts.ts";
import { limits } from "../core/limits.ts";
import type { FoundCommit, HostHistory } from "../ports/git-host.ts";

/** A revert of a revert is followed back this far, for this many commits in each step. Each step costs requests. */
const revertStepsMax = 4;
const revertedInStepMax = 50;

/**
 * The pull requests that the commits introduce or restore: oldest merge first, no duplicates, at most `limits.pullRequestsMax`.
 * Also returns what the commits revert, and the author and the subject line of the last commit.
 */
export async function pullRequestsOf(
  history: HostHistory,
  commits: readonly CommitNode[],
  branch: string,
): Promise<{
  readonly pullRequests: readonly PullRequest[];
  readonly reverts: readonly Revert[];
  readonly headText: CommitText | null;
}> {
  const range = await history.describe(commits, branch);
  const { reverts, restored } = revertedIn(range, await revertedBefore(history, range, branch), history.pullRequestSign);
  const oldestFirst = range.toSorted((one, other) => one.mergedMs - other.mergedMs);
  const found = new Map([...restored, ...oldestFirst.flatMap((it) => it.pullRequest ?? [])].map((it) => [it.number, it]));
  const head = range.find((it) => it.sha === commits.at(-1)?.sha && it.message !== "");
  const headText = head === undefined ? null : { author: head.author, firstLine: head.message.split("\n", 1)[0] ?? "" };
  return { pullRequests: [...found.values()].slice(-limits.pullRequestsMax), reverts, headText };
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
    found = await history.describe(nodes, branch);
    earlier.unshift(...found);
  }
  return earlier;
}
