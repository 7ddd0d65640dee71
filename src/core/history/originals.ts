import { pickedShas } from "./copies.ts";
import type { CommitNode, PullRequest } from "./relation.ts";
import { type DescribedCommit, type Revert, mergeOf, nameOf, revertedIn } from "./reverts.ts";

/** A merged pull request, from which a commit was picked. */
export interface Original {
  readonly pullRequest: PullRequest;
  /** Each list of commits has the whole change: those of its branch, or those that its merge made. */
  readonly wholes: readonly (readonly string[])[];
}

export interface MergedRange {
  readonly pullRequests: readonly PullRequest[];
  readonly reverts: readonly Revert[];
}

interface Picked {
  /** The range, after the earlier commits that its reverts name. Oldest first. */
  readonly commits: readonly DescribedCommit[];
  /** By the SHA of a commit of the original. */
  readonly originals: ReadonlyMap<string, Original>;
  /** The character before a pull request's number. */
  readonly sign: string;
}

/** Adds the originals of copied commits to a range. Each is listed as if its copy had merged it, and is reverted with its copy. */
export function withOriginals(range: MergedRange, picked: Picked): MergedRange {
  const { commits, originals, sign } = picked;
  const indexOf = (sha: string) => commits.findIndex((it) => it.sha === sha);
  // A revert that was itself picked names the original's commit, not the copy.
  // The branch may have only that commit of the original, so its revert counts for the whole.
  const isElsewhere = ({ sha, pullRequest }: DescribedCommit) =>
    originals.has(sha) &&
    ![...range.pullRequests, ...range.reverts.map((it) => it.pullRequest)].some((it) => it?.number === pullRequest?.number);
  const alone = commits.map((it) => (it.pullRequest && isElsewhere(it) ? { ...it, pullRequest: null } : it));
  const ofParts = revertedIn(alone, [], sign).reverts.filter(
    ({ commit }) => originals.has(commit) && range.reverts.every((it) => it.commit !== commit),
  );
  const reverts = [...range.reverts, ...ofParts].map((it) => {
    const pullRequest = it.pullRequest ?? originals.get(it.commit)?.pullRequest;
    return pullRequest === undefined ? it : { ...it, commit: pullRequest.mergeCommit, pullRequest };
  });
  // One pull request may bring the copies of many, and each can be reverted alone.
  const apart = commits.map((it) => (pickedShas(it.message).length > 0 ? { ...it, pullRequest: null } : it));
  const undoing = [...reverts, ...revertedIn(apart, [], sign).reverts];
  const copied = copiedPullRequests(picked).flatMap(({ pullRequest, standsOn }) => {
    if (range.pullRequests.some((it) => it.number === pullRequest.number)) return [];
    const commit = pullRequest.mergeCommit;
    const revert = undoing.find(
      (it) => standsOn.includes(it.commit) && (it.commit !== pullRequest.copy?.of || indexOf(it.by) > indexOf(commit)),
    );
    return [{ pullRequest, revert: revert && { ...revert, commit, pullRequest } }];
  });
  const isCopied = ({ pullRequest }: Revert) => copied.some((it) => it.pullRequest.number === pullRequest?.number);
  return {
    pullRequests: [...range.pullRequests, ...copied.flatMap((it) => (it.revert ? [] : [it.pullRequest]))],
    reverts: [...reverts.filter((it) => !isCopied(it)), ...copied.flatMap((it) => it.revert ?? [])],
  };
}

/** `standsOn` has the commits whose revert takes the copy back. If a commit was picked twice, the later copy counts. */
function copiedPullRequests({
  commits,
  originals,
  sign,
}: Picked): readonly { pullRequest: PullRequest; standsOn: readonly string[] }[] {
  const copyOf = new Map(commits.flatMap((commit) => pickedShas(commit.message).map((sha) => [sha, commit] as const)));
  return [...Map.groupBy(originals, ([, it]) => it.pullRequest.number).values()].flatMap((entries) => {
    const parts = new Set(entries.flatMap(([sha, { wholes }]) => [sha, ...wholes.flat()]));
    const found = new Set([...parts].map((sha) => copyOf.get(sha)));
    const copies = commits.filter((it) => found.has(it));
    const [last, original] = [copies.at(-1), entries[0]?.[1]];
    if (last === undefined || original === undefined) return [];
    const isWhole = original.wholes.some((shas) => shas.length > 0 && shas.every((it) => copyOf.has(it)));
    const name = nameOf(last, sign);
    const copy = { of: original.pullRequest.mergeCommit, commit: last.sha, name, ...(!isWhole && { isPartial: true as const }) };
    const standsOn = [copy.of, ...copies.flatMap((it) => [it.sha, mergeOf(it), ...mergesBringing(it.sha, commits)])];
    return [{ pullRequest: { ...original.pullRequest, mergeCommit: last.sha, copy }, standsOn }];
  });
}

/** The merge commits that have `sha` only through a merged branch. Each commit comes after its parents in `commits`. */
export function mergesBringing(sha: string, commits: readonly CommitNode[]): readonly string[] {
  const containing = new Set([sha]);
  for (const it of commits) if (it.parents.some((parent) => containing.has(parent))) containing.add(it.sha);
  return commits
    .filter((it) => it.sha !== sha && containing.has(it.sha) && !containing.has(it.parents[0] ?? ""))
    .map((it) => it.sha);
}
