import type { CommitNode, PullRequest } from "./relation.ts";

/** A commit that a later commit has undone. Git still says that the later commit contains it. */
export interface Revert {
  readonly commit: string;
  /** The commit that undid it, or the merge commit of that commit's pull request. */
  readonly by: string;
  /** The same for people: "#2", or a short SHA. */
  readonly byName: string;
  /** Set if `commit` merged a pull request, and all of that is undone. */
  readonly pullRequest?: PullRequest | undefined;
  /** Set if `commit` was undone before the range too: the range has restored it, and reverted it again. A message never has it. */
  readonly isRepeated?: true | undefined;
}

export interface DescribedCommit {
  readonly sha: string;
  readonly parents: readonly string[];
  readonly message: string;
  /** The pull request that brought the commit. */
  readonly pullRequest?: PullRequest | null;
  /** The description of its pull request. Untrusted. */
  readonly description?: string;
  /** For the last commit of a squash or a rebase: the commits of the pull request's branch, oldest first. */
  readonly ownCommits?: readonly OwnCommit[];
  /** For a merge commit before the range: the commits that it brought. In the range, the parents tell that. */
  readonly brought?: readonly string[];
  /** The pull requests that ended with this very commit, because they brought it to another branch by a fast-forward. */
  readonly promotions?: readonly { readonly pullRequest: PullRequest; readonly mergedMs: number }[];
}

export type OwnCommit = Pick<DescribedCommit, "sha" | "parents" | "message">;

/** A commit by its SHA, which may be short, or a pull request by its number. */
export type Named = string | number;

/** git's line, which GitLab's button also writes for a commit; GitLab's line for a merge request; GitHub's line. */
const revertLine =
  /^[ \t]*(?:This reverts commit ([0-9a-f]{7,64})\b|This reverts merge request !(\d{1,9})\b|Reverts ([\w./-]+)#(\d{1,9})[ \t]*$)/gm;
/** The subject that Gitea's button proposes, and the one that it takes for an empty field. A squash adds the number. */
const giteaLine = /^(?:\* )?[Rr]evert:? ([0-9a-f]{7,64})(?: \([#!]\d+\))?[ \t]*$/gm;
/** Below its subject, Gitea repeats the message of the reverted commit. If that was a revert, its line says the opposite. */
const giteaQuote = /(?<=^(?:\* )?[Rr]evert:? [0-9a-f]{7,64}\b.*\s{1,8})^revert |(?<=\n)revert (?:Revert|Reapply) "/m;

/** What a text says that it reverts. GitHub's line counts only if it names the repository of the pull request at `url`. */
export function namedIn(text: string, url = ""): readonly Named[] {
  if (!/revert/i.test(text)) return [];
  const [own = ""] = text.split(giteaQuote, 1);
  const lines = [...own.matchAll(revertLine)].flatMap(([, sha, onGitLab, repository, number = onGitLab]) => {
    const isHere = repository === undefined || url.toLowerCase().includes(`/${repository.toLowerCase()}/pull`);
    return isHere ? [sha ?? Number(number)] : [];
  });
  return [...lines, ...[...own.matchAll(giteaLine)].map(([, sha = ""]) => sha)];
}

export function revertedShas(message: string): readonly string[] {
  return namedIn(message).filter((it) => typeof it === "string");
}

/** What a commit names as reverted. The last commit of a pull request also speaks for the title and the description. */
export function namedBy(commit: DescribedCommit): readonly Named[] {
  const { sha, message, pullRequest, description = "" } = commit;
  const texts = pullRequest?.mergeCommit === sha ? [message, `${pullRequest.title}\n\n${description}`] : [message];
  return texts.flatMap((it) => namedIn(it, pullRequest?.url));
}

export function isNamed(named: Named, { sha, pullRequest }: Pick<DescribedCommit, "sha" | "pullRequest">): boolean {
  return typeof named === "string" ? sha.startsWith(named) : pullRequest?.number === named && pullRequest.mergeCommit === sha;
}

interface Reverted {
  readonly reverts: readonly Revert[];
  /** The earlier pull requests that a revert of their revert has restored. */
  readonly restored: readonly PullRequest[];
  /** The commit that has undone each commit, also one that is only a part of a pull request. */
  readonly undoers: ReadonlyMap<string, DescribedCommit>;
}

/**
 * Finds what is undone after the commits of `range`. `earlier` has the commits before the range that reverts name, with the other
 * commits of their pull requests. Both lists are oldest first.
 */
export function revertedIn(
  range: readonly DescribedCommit[],
  earlier: readonly DescribedCommit[] = [],
  pullRequestSign = "#",
): Reverted {
  const { reverts, restored, undoers } = undoneAfter(range, earlier, pullRequestSign);
  const before = new Set(undoneAfter([], earlier, pullRequestSign).reverts.map((it) => it.commit));
  return {
    reverts: reverts.map((it) => (before.has(it.commit) ? { ...it, isRepeated: true } : it)),
    restored: restored.map((it) => (before.has(it.mergeCommit) ? it : { ...it, isBackAtOnce: true })),
    undoers,
  };
}

function undoneAfter(range: readonly DescribedCommit[], earlier: readonly DescribedCommit[], pullRequestSign: string): Reverted {
  const changes = changesOf(range, earlier);
  const undoneBy = new Map<Change, Change>();
  const sparedBy = new Map<Change, Change>();
  const undoerOf = (change: Change): Change | undefined => {
    const isUndone = (whole: readonly Change[]) => whole.length > 0 && whole.every((it) => undoneBy.has(it));
    const last = change.wholes().find(isUndone)?.at(-1);
    return last && undoneBy.get(last);
  };
  // Newest first: a revert that is itself undone undoes nothing. In a chain of reverts, the last one is named as the cause,
  // because a commit that has only a part of the chain may run the change.
  for (const change of changes.toReversed()) {
    if (change.named.length === 0) continue;
    const undoer = undoneBy.get(change) ?? undoerOf(change);
    for (const target of change.named.flatMap((it) => targetsOf(it, change, changes))) {
      if (undoer === undefined) undoneBy.set(target, sparedBy.get(change) ?? change);
      else sparedBy.set(target, undoer);
    }
  }
  const landed = undoneBy.size + sparedBy.size === 0 ? [] : changes.filter(({ commit }) => commit.sha === mergeOf(commit));
  const reverts = landed.flatMap((change): readonly Revert[] => {
    const { sha, pullRequest } = change.commit;
    const by = undoerOf(change)?.commit;
    if (by === undefined || mergeOf(by) === sha) return [];
    return [{ commit: sha, by: mergeOf(by), byName: nameOf(by, pullRequestSign), ...(pullRequest && { pullRequest }) }];
  });
  const isBack = (it: Change) =>
    undoerOf(it) === undefined && it.wholes().some((whole) => whole.length > 0 && whole.every((part) => sparedBy.has(part)));
  const restored = landed.filter((it) => it.isEarlier && isBack(it)).flatMap((it) => it.commit.pullRequest ?? []);
  return { reverts, restored, undoers: new Map([...undoneBy].map(([target, by]) => [target.commit.sha, by.commit])) };
}

/** A commit on the branch, or one that a squash has taken in. */
interface Change {
  readonly commit: DescribedCommit;
  readonly isEarlier: boolean;
  /** Its SHA before a rebase. */
  formerSha?: string;
  named: readonly Named[];
  /** The other changes that a revert of this commit undoes: the side of a merge, or the commits of a squash. */
  inside: () => readonly Change[];
  /** For the last commit of a pull request, and a commit without one: each list has all of its change. Otherwise empty. */
  wholes: () => readonly (readonly Change[])[];
}

function targetsOf(named: Named, by: Change, changes: readonly Change[]): readonly Change[] {
  const found = changes.find((it) => isNamed(named, it.commit) || isNamed(named, { sha: it.formerSha ?? "" }));
  // A description can be edited, and then name its own pull request or a later one.
  if (found === undefined || found === by || (!found.isEarlier && changes.indexOf(found) > changes.indexOf(by))) return [];
  return [found, ...found.inside(), ...(typeof named === "number" ? found.wholes().flat() : [])].filter((it) => it !== by);
}

/** Oldest first. The commits of a squash come before it, so that they can revert each other, and be reverted with it. */
function changesOf(range: readonly DescribedCommit[], earlier: readonly DescribedCommit[]): readonly Change[] {
  const changeOf = (commit: DescribedCommit, isEarlier: boolean): Change => ({
    commit,
    isEarlier,
    named: namedBy(commit),
    inside: () => [],
    wholes: () => [],
  });
  const changes = [...earlier.map((it) => changeOf(it, true)), ...range.map((it) => changeOf(it, false))];
  const bySha = new Map(changes.map((it) => [it.commit.sha, it]));
  const inRange = new Map(range.map((it) => [it.sha, it]));
  // A promotion by fast-forward ends with the last commit of another pull request, but its pushed commits are no part of that one.
  const byMerge = Map.groupBy(changes, ({ commit }) => `${mergeOf(commit)} ${commit.pullRequest?.number}`);
  return changes.flatMap((change) => {
    const { commit, isEarlier } = change;
    const { sha, pullRequest = null, ownCommits = [] } = commit;
    const parts = (byMerge.get(`${sha} ${pullRequest?.number}`) ?? []).filter(isPlain);
    let own = ownCommits.map((it) => changeOf({ ...it, pullRequest }, isEarlier)).filter(isPlain);
    // A fast-forward has put the commits themselves on the branch.
    if (ownCommits.some((it) => it.sha === sha)) own = [];
    // A rebase has made one commit for each, and so has the squash of a single commit.
    if (own.length === parts.length) {
      for (const [index, part] of parts.entries())
        Object.assign(part, { formerSha: own[index]?.commit.sha, named: [...part.named, ...(own[index]?.named ?? [])] });
      own = [];
    }
    if (isMerge(commit)) {
      const side = () => (commit.brought ?? (isEarlier ? [] : sideOf(commit, inRange))).flatMap((it) => bySha.get(it) ?? []);
      change.inside = () => [...new Set([...parts, ...side()])];
      change.wholes = () => [[change], change.inside().filter(isPlain)];
    } else {
      change.inside = () => (parts.length === 1 ? own : []);
      change.wholes = () => [parts, own];
    }
    // The last commit and the description often repeat the other commits' lines. Only those commits show which are taken back.
    if (change.named.length > 0) {
      const said = new Set([...parts, ...change.inside()].flatMap((it) => (it === change ? [] : it.named)));
      change.named = change.named.filter((it) => !said.has(it));
    }
    return [...(parts.length === 1 ? own : []), change];
  });
}

/** The commits that a merge commit brought, newest first. `commits` must have no gaps, like a range. */
export function sideOf({ parents }: CommitNode, commits: ReadonlyMap<string, CommitNode>): readonly string[] {
  const reachedFrom = (shas: readonly string[]) => {
    const reached = new Set(shas);
    for (const sha of reached) for (const parent of commits.get(sha)?.parents ?? []) reached.add(parent);
    return reached;
  };
  const before = reachedFrom(parents.slice(0, 1));
  return [...reachedFrom(parents.slice(1))].filter((it) => commits.has(it) && !before.has(it));
}

/** The commit with which this one reached the branch. */
export function mergeOf({ sha, pullRequest }: DescribedCommit): string {
  return pullRequest?.mergeCommit ?? sha;
}

/** For people: "#2", or a short SHA. */
export function nameOf({ sha, pullRequest }: DescribedCommit, pullRequestSign: string): string {
  return pullRequest ? `${pullRequestSign}${pullRequest.number}` : sha.slice(0, 7);
}

export function subjectOf({ message }: OwnCommit): string {
  return message.split("\n", 1)[0]?.trim() ?? "";
}

function isMerge({ parents }: DescribedCommit): boolean {
  return parents.length > 1;
}

function isPlain({ commit }: Change): boolean {
  return !isMerge(commit);
}
