import { type Landing, parseChangedFile } from "../../core/git/landing.ts";
import type { CommitNode } from "../../core/git/relation.ts";
import { limits } from "../../core/limits.ts";
import { CherryPicks } from "../../hosts/cherry-picks.ts";
import { findLandings } from "../../hosts/landings.ts";
import type { HostGit, ListedCommit } from "../../ports/git-host.ts";
import { type Successor, traceChangeInSuccessors } from "./trace-change.ts";

/** The newer commits of a branch that contain a commit, oldest first; or why they cannot be read. */
export type Successors =
  | { readonly kind: "found"; readonly commits: readonly Successor[] }
  | { readonly kind: "unknown"; readonly reason: string };

/** A long range is truncated by whole pages, and a commit that is not listed may have undone the change. */
const commitsMax = limits.rangeCommitsMax / 2;

/** The commits that came to the branch as one change, oldest first, and the commit before them. */
interface Rebase {
  readonly commits: readonly string[];
  readonly base: string;
}

/** Finds the successors of one commit. It caches what does not change between polls. */
export class SuccessorReader {
  readonly #sha: string;
  readonly #isRejection: (error: unknown) => boolean;
  readonly #diffs = new Map<string, Landing["files"]>();
  #rebase: Rebase | null | undefined;

  constructor(sha: string, isRejection: (error: unknown) => boolean) {
    this.#sha = sha;
    this.#isRejection = isRejection;
  }

  /** `head` must contain the commit. */
  async readUpTo(head: string, git: HostGit): Promise<Successors> {
    const sha = this.#sha;
    const newer = await git.range(sha, head);
    if (newer.length > commitsMax) return { kind: "unknown", reason: `the branch is at least ${newer.length} commits ahead` };
    const firstParents = listFirstParents(sha, newer, head);
    const [firstSuccessor] = firstParents;
    if (firstSuccessor === undefined) return { kind: "unknown", reason: "the git host does not list them" };
    if (this.#rebase === undefined) this.#rebase = await this.#nullIfRejected(this.#findRebase(git));
    const isMerged = firstSuccessor.parents[0] !== sha;
    const base = isMerged ? firstSuccessor.parents[0] : this.#rebase?.base;
    const range = base === undefined ? [{ sha, parents: [], message: "" }, ...newer] : await git.range(base, head);
    const listLandings = (change: readonly string[]) => this.#listLandings(git, { range, head, change });
    // A revert of the whole merge or rebase need not restore the lines that the commit itself removed, so those larger changes
    // are traced too.
    const enclosingChanges: (readonly Landing[])[] = [];
    if (isMerged) enclosingChanges.push(await listLandings([firstSuccessor.sha]));
    if (this.#rebase !== null) enclosingChanges.push(await listLandings(this.#rebase.commits));
    const landings = await listLandings([sha]);
    return { kind: "found", commits: traceChangeInSuccessors({ successors: firstParents, landings, enclosingChanges }) };
  }

  /** null unless the commit is the last of several that a pull request made. */
  async #findRebase(git: HostGit): Promise<Rebase | null> {
    const describe = async (sha: string) => (await git.describe([{ sha, parents: [] }], ""))[0];
    const pullRequest = (await describe(this.#sha))?.pullRequest;
    if (pullRequest?.mergeCommit !== this.#sha) return null;
    const commits = await new CherryPicks(git, this.#isRejection).listCommitsCreatedByMerge(pullRequest);
    const base = commits.length > 1 ? (await describe(commits[0] ?? ""))?.parents[0] : undefined;
    return base === undefined ? null : { commits, base };
  }

  /** The range's landings, in which the commits of `change` are the only pull request. The others need no number here. */
  async #listLandings(
    git: HostGit,
    { range, head, change }: { range: readonly ListedCommit[]; head: string; change: readonly string[] },
  ): Promise<readonly Landing[]> {
    const last = change.at(-1) ?? "";
    const pullRequest = { number: 1, mergeCommit: last, headSha: last, title: "", url: "" };
    const described = range.map((it) => ({ ...it, author: "", pullRequest: change.includes(it.sha) ? pullRequest : null }));
    const listed = { ...git, range: async () => range, describe: async () => described };
    const readFiles = (commits: readonly string[]) => this.#readFiles(commits, git);
    return (await findLandings(listed, { base: this.#sha, head, branch: "", picks: null, readFiles })).landings;
  }

  async #readFiles(commits: readonly string[], git: HostGit): Promise<Landing["files"][]> {
    for (const sha of commits.filter((it) => !this.#diffs.has(it)))
      this.#diffs.set(sha, (await this.#nullIfRejected(git.diff(sha)))?.map(parseChangedFile) ?? null);
    return commits.map((it) => this.#diffs.get(it) ?? null);
  }

  async #nullIfRejected<Result>(result: Promise<Result>): Promise<Result | null> {
    return await result.catch((error: unknown) => {
      if (this.#isRejection(error)) return null;
      throw error;
    });
  }
}

/** The chain of first parents up to `head`, as far as it contains `sha`. Each commit comes after its parents in both lists. */
function listFirstParents(sha: string, newer: readonly CommitNode[], head: string): readonly CommitNode[] {
  const containing = new Map<string, CommitNode>();
  for (const it of newer) if (it.parents.some((parent) => parent === sha || containing.has(parent))) containing.set(it.sha, it);
  const firstParents: CommitNode[] = [];
  for (let it = containing.get(head); it !== undefined; it = containing.get(it.parents[0] ?? "")) firstParents.push(it);
  return firstParents.reverse();
}
