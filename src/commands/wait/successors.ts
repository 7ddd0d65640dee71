import { type Landing, changedFileOf } from "../../core/git/landing.ts";
import type { CommitNode } from "../../core/git/relation.ts";
import { limits } from "../../core/limits.ts";
import { CherryPicks } from "../../hosts/cherry-picks.ts";
import { landingsOf } from "../../hosts/landings.ts";
import type { HostGit, ListedCommit } from "../../ports/git-host.ts";
import { type Successor, whatIsLeft } from "./what-is-left.ts";

/** The newer commits of a branch that contain a commit, oldest first; or why they cannot be read. */
export type Successors =
  | { readonly kind: "found"; readonly commits: readonly Successor[] }
  | { readonly kind: "unknown"; readonly reason: string };

/** A long range is cut by whole pages, and a commit that is not listed may have undone the change. */
const commitsMax = limits.rangeCommitsMax / 2;

/** The commits that came to the branch as one change, oldest first, and the commit before them. */
interface Rebase {
  readonly commits: readonly string[];
  readonly base: string;
}

/** Finds the successors of one commit. It keeps what does not change between polls. */
export class SuccessorReader {
  readonly #sha: string;
  readonly #isRefusal: (error: unknown) => boolean;
  readonly #diffs = new Map<string, Landing["files"]>();
  #rebase: Rebase | null | undefined;

  constructor(sha: string, isRefusal: (error: unknown) => boolean) {
    this.#sha = sha;
    this.#isRefusal = isRefusal;
  }

  /** `head` must contain the commit. */
  async upTo(head: string, git: HostGit): Promise<Successors> {
    const sha = this.#sha;
    const newer = await git.range(sha, head);
    if (newer.length > commitsMax) return { kind: "unknown", reason: `the branch is at least ${newer.length} commits ahead` };
    const line = firstParentsWith(sha, newer, head);
    const [arrival] = line;
    if (arrival === undefined) return { kind: "unknown", reason: "the git host does not list them" };
    if (this.#rebase === undefined) this.#rebase = await this.#unlessRefused(this.#findRebase(git));
    const isMerged = arrival.parents[0] !== sha;
    const base = isMerged ? arrival.parents[0] : this.#rebase?.base;
    const range = base === undefined ? [{ sha, parents: [], message: "" }, ...newer] : await git.range(base, head);
    const landingsWith = (change: readonly string[]) => this.#landings(git, { range, head, change });
    // An undoing of all that came with the commit need not restore the lines that the commit itself removed.
    const wholes: (readonly Landing[])[] = [];
    if (isMerged) wholes.push(await landingsWith([arrival.sha]));
    if (this.#rebase !== null) wholes.push(await landingsWith(this.#rebase.commits));
    return { kind: "found", commits: whatIsLeft(line, await landingsWith([sha]), wholes) };
  }

  /** null unless the commit is the last of several that a pull request made. */
  async #findRebase(git: HostGit): Promise<Rebase | null> {
    const describe = async (sha: string) => (await git.describe([{ sha, parents: [] }], ""))[0];
    const pullRequest = (await describe(this.#sha))?.pullRequest;
    if (pullRequest?.mergeCommit !== this.#sha) return null;
    const commits = await new CherryPicks(git, this.#isRefusal).madeBy(pullRequest);
    const base = commits.length > 1 ? (await describe(commits[0] ?? ""))?.parents[0] : undefined;
    return base === undefined ? null : { commits, base };
  }

  /** The range's landings, in which the commits of `change` are the only pull request. The others need no number here. */
  async #landings(
    git: HostGit,
    { range, head, change }: { range: readonly ListedCommit[]; head: string; change: readonly string[] },
  ): Promise<readonly Landing[]> {
    const last = change.at(-1) ?? "";
    const pullRequest = { number: 1, mergeCommit: last, headSha: last, title: "", url: "" };
    const described = range.map((it) => ({ ...it, author: "", pullRequest: change.includes(it.sha) ? pullRequest : null }));
    const listed = { ...git, range: async () => range, describe: async () => described };
    const filesOf = (commits: readonly string[]) => this.#filesOf(commits, git);
    return (await landingsOf(listed, { base: this.#sha, head, branch: "", picks: null, filesOf })).landings;
  }

  async #filesOf(commits: readonly string[], git: HostGit): Promise<Landing["files"][]> {
    for (const sha of commits.filter((it) => !this.#diffs.has(it)))
      this.#diffs.set(sha, (await this.#unlessRefused(git.diff(sha)))?.map(changedFileOf) ?? null);
    return commits.map((it) => this.#diffs.get(it) ?? null);
  }

  async #unlessRefused<Answer>(answer: Promise<Answer>): Promise<Answer | null> {
    return await answer.catch((error: unknown) => {
      if (this.#isRefusal(error)) return null;
      throw error;
    });
  }
}

/** The line of first parents up to `head`, as far as it contains `sha`. Each commit comes after its parents in both lists. */
function firstParentsWith(sha: string, newer: readonly CommitNode[], head: string): readonly CommitNode[] {
  const containing = new Map<string, CommitNode>();
  for (const it of newer) if (it.parents.some((parent) => parent === sha || containing.has(parent))) containing.set(it.sha, it);
  const line: CommitNode[] = [];
  for (let it = containing.get(head); it !== undefined; it = containing.get(it.parents[0] ?? "")) line.push(it);
  return line.reverse();
}
