import { mergesBringing } from "../core/history/originals.ts";
import { type DescribedCommit, type Named, isNamed, namedBy, namedIn, subjectOf } from "../core/history/reverts.ts";
import type { HostHistory, ListedCommit } from "../ports/git-host.ts";

/** A revert of a revert is followed back this far, for this many commits in each step. Each step costs requests. */
const revertStepsMax = 4;
const revertedInStepMax = 50;
/** A rebased pull request is followed back through this many commits. */
const partsMax = 100;

interface Source {
  readonly history: HostHistory;
  readonly isUnknownCommit: (error: unknown) => boolean;
}

/**
 * The commits before the range that its reverts name, and those that these name, oldest first. Each comes with the other commits
 * of its pull request: they tell whether all of it is undone, and what a reverted revert had undone.
 */
export async function revertedBefore(range: readonly DescribedCommit[], source: Source): Promise<readonly DescribedCommit[]> {
  const head = range.at(-1)?.sha ?? "";
  const earlier: DescribedCommit[] = [];
  const known = [...range];
  const isKnown = (named: Named) => known.some((it) => isNamed(named, it) || it.ownCommits?.some((own) => isNamed(named, own)));
  let found = range;
  for (let step = 0; step < revertStepsMax; step += 1) {
    const unknown = [...new Set(found.flatMap(allNamedBy))].filter((it) => !isKnown(it));
    const added: DescribedCommit[] = [];
    // People revert the newest commit first.
    for (const named of unknown.slice(-revertedInStepMax)) {
      if (isKnown(named)) continue;
      const commits = await withPullRequest(named, head, source);
      const fresh = commits.filter((it) => !isKnown(it.sha));
      known.push(...fresh);
      added.unshift(...fresh);
    }
    earlier.unshift(...added);
    found = added;
  }
  return earlier;
}

function allNamedBy(commit: DescribedCommit): readonly Named[] {
  return [...(commit.ownCommits ?? []).flatMap((it) => namedIn(it.message, commit.pullRequest?.url)), ...namedBy(commit)];
}

/** The named commit, among all that reached the branch with it. Oldest first. */
async function withPullRequest(named: Named, head: string, source: Source): Promise<readonly DescribedCommit[]> {
  const { history } = source;
  const commit = await describe(
    history,
    typeof named === "string" ? named : (await history.mergedPullRequest(named))?.mergeCommit,
  );
  if (commit === undefined) return [];
  const commits = await endingWith((await lastWith(commit, head, source)) ?? commit, source);
  // A host assigns a pushed commit to the promotion that carried it on, whose last commit may be that of another pull request.
  return commits.some((it) => it.sha === commit.sha) ? commits : [{ ...commit, pullRequest: null }];
}

async function endingWith(last: DescribedCommit, source: Source): Promise<readonly DescribedCommit[]> {
  const { history } = source;
  const [firstParent = "", ...merged] = last.parents;
  if (merged.length === 0) return await partsEndingWith(last, history);
  const side = (await rangeOf(firstParent, last.sha, source)).filter((it) => it.sha !== last.sha);
  const commits = await history.describe([...side, last], "");
  return commits.map((it) => (it.sha === last.sha ? { ...it, brought: side.map(({ sha }) => sha) } : it));
}

/** The commit with which the pull request of `commit` ended, if that is another. */
async function lastWith(commit: DescribedCommit, head: string, source: Source): Promise<DescribedCommit | undefined> {
  const { sha, parents, pullRequest } = commit;
  if (pullRequest) return pullRequest.mergeCommit === sha ? undefined : await describe(source.history, pullRequest.mergeCommit);
  if (parents.length > 1) return undefined;
  // Gitea names a pull request only for its last commit.
  const merge = await describe(source.history, mergesBringing(sha, await rangeOf(sha, head, source))[0]);
  return merge?.pullRequest ? merge : undefined;
}

/** A squash makes one commit, and a rebase one for each of the branch. Gitea shows that only by their messages. */
async function partsEndingWith(last: DescribedCommit, history: HostHistory): Promise<readonly DescribedCommit[]> {
  const { pullRequest, ownCommits = [] } = last;
  if (!pullRequest) return [last];
  const subjects = ownCommits.filter((it) => it.parents.length < 2).map(subjectOf);
  const parts = [last];
  while (parts.length < partsMax) {
    const parent = await describe(history, parts[0]?.parents[0]);
    if (parent === undefined) break;
    const isCopy = subjects.at(-1) === subjectOf(last) && subjects.at(-1 - parts.length) === subjectOf(parent);
    if (parent.pullRequest ? parent.pullRequest.number !== pullRequest.number : !isCopy) break;
    parts.unshift({ ...parent, pullRequest });
  }
  return parts;
}

async function describe(history: HostHistory, sha: string | undefined): Promise<DescribedCommit | undefined> {
  return sha === undefined ? undefined : (await history.describe([{ sha, parents: [] }], ""))[0];
}

/** Empty if the host lacks a commit. That must not hold back the whole answer. */
async function rangeOf(base: string, head: string, { history, isUnknownCommit }: Source): Promise<readonly ListedCommit[]> {
  try {
    return await history.range(base, head);
  } catch (error) {
    if (isUnknownCommit(error)) return [];
    throw error;
  }
}
