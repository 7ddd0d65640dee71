import type { CommitNode, PullRequest } from "../../src/core/git/relation.ts";
import { type FleetGit, outcomesOf } from "../world/fleet-content.ts";
import { type CommitContent, TrueLines } from "./true-lines.ts";

export interface TrueCommit extends CommitContent {
  /** Absent if no test reads it. */
  readonly message?: string;
  readonly pushedMs: number;
  /** When the host's API begins to show the commit; Infinity if never. */
  readonly knownMs: number;
  readonly pullRequest: PullRequest | null;
  /** The commit and all its ancestors. */
  readonly contains: ReadonlySet<string>;
  /** Whether Fleet can deploy it. */
  readonly isGood: boolean;
}

/** The branch whose heads are recorded. */
const mainBranch = "main";

/** The true state of one repository: its commit graph, branches and tags, and when the host's API shows each commit. */
export class RepositoryTruth {
  readonly name: string;
  readonly commits = new Map<string, TrueCommit>();
  readonly lines = new TrueLines((sha) => this.commit(sha));
  head = "";
  /** The heads of `main`, oldest first. */
  readonly heads: { readonly sha: string; readonly fromMs: number }[] = [];
  /** Other branches, by name. */
  readonly branches = new Map<string, string>();
  readonly tags = new Map<string, string>();
  /** The open pull requests, by number. */
  readonly open = new Map<number, { readonly branch: string; readonly pullRequest: PullRequest }>();
  /** When a tag was last moved. */
  tagMovedMs = -Infinity;

  constructor(name: string) {
    this.name = name;
  }

  get url(): string {
    return `https://github.com/acme/${this.name}`;
  }

  add(commit: Omit<TrueCommit, "contains" | "isGood">): TrueCommit {
    const contains = new Set([commit.sha, ...commit.parents.flatMap((parent) => [...this.commit(parent).contains])]);
    const added = { ...commit, contains, isGood: outcomesOf(commit.tree).every(({ kind }) => kind === "ok") };
    this.commits.set(commit.sha, added);
    this.lines.add(added);
    return added;
  }

  moveHead(sha: string, fromMs: number): void {
    this.head = sha;
    this.heads.push({ sha, fromMs });
  }

  /** null if there is no such branch. */
  headOf(branch: string): string | null {
    const sha = branch === mainBranch ? this.head : this.branches.get(branch);
    return sha === undefined || sha === "" ? null : sha;
  }

  /** The commit that a GitRepo should run if it follows this branch, or is pinned to this commit or tag. */
  wanted({ branch, revision }: { readonly branch: string; readonly revision: string }): string {
    const sha = revision === "" ? this.headOf(branch) : (this.tags.get(revision) ?? revision);
    if (sha === null) throw new Error(`no branch "${branch}" in ${this.name}`);
    return sha;
  }

  /** Whether the host's API shows the commit by that time. */
  isKnown(sha: string, ms: number): boolean {
    return (this.commits.get(sha)?.knownMs ?? Infinity) <= ms;
  }

  commit(sha: string): TrueCommit {
    const found = this.commits.get(sha);
    if (found === undefined) throw new Error(`no commit "${sha}" in ${this.name}`);
    return found;
  }

  /** The true relation of `head` to `base`. */
  relation(base: string, head: string): "same" | "ahead" | "behind" | "diverged" {
    if (base === head) return "same";
    if (this.commit(head).contains.has(base)) return "ahead";
    return this.commit(base).contains.has(head) ? "behind" : "diverged";
  }

  /**
   * The commits that the product gets from a comparison, with their parents: the base, the merge base and the second commit of
   * the range.
   */
  compared(base: string, head: string): readonly CommitNode[] {
    const [before, after] = [this.commit(base).contains, this.commit(head).contains];
    const mergeBase = [...this.commits.keys()].findLast((it) => before.has(it) && after.has(it)) ?? base;
    return [...[...new Set([base, mergeBase])].map((it) => nodeOf(this.commit(it))), ...this.between(base, head).slice(1, 2)];
  }

  /** The commits in base..head with their parents, oldest first. */
  between(base: string, head: string): readonly CommitNode[] {
    const [before, after] = [this.commit(base).contains, this.commit(head).contains];
    return [...this.commits.values()].filter(({ sha }) => after.has(sha) && !before.has(sha)).map(nodeOf);
  }

  /** The pull requests that were merged in base..head, oldest first. */
  pullRequests(base: string, head: string): readonly PullRequest[] {
    const before = base === "" ? new Set<string>() : this.commit(base).contains;
    const shas = base === "" ? [head] : [...this.commits.keys()].filter((sha) => this.commit(head).contains.has(sha));
    return shas.flatMap((sha) => (before.has(sha) ? [] : (this.commit(sha).pullRequest ?? [])));
  }
}

function nodeOf({ sha, parents }: TrueCommit): CommitNode {
  return { sha, parents };
}

/** Fleet's git server. It has every repository of the world and is always up to date. */
export function gitOf(repositories: readonly RepositoryTruth[]): FleetGit {
  const find = (repo: string) => repositories.find((it) => it.url === repo);
  return {
    head: (repo, branch) => find(repo)?.headOf(branch) ?? null,
    tag: (repo, name) => find(repo)?.tags.get(name) ?? null,
    tree: (repo, sha) => find(repo)?.commits.get(sha)?.tree ?? null,
  };
}
