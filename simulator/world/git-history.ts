/** A commit in the history. Times are milliseconds since the epoch; git itself stores whole seconds. */
export interface GitCommit {
  readonly sha: string;
  readonly parents: readonly string[];
  readonly message: string;
  readonly tree: string;
  readonly authorName: string;
  readonly authorEmail: string;
  readonly committedMs: number;
}

/** The relation of `head` to `base`, in the terms of GitHub's compare API. `mergeBase` is null if they share no history. */
export interface GitComparison {
  readonly status: "identical" | "ahead" | "behind" | "diverged";
  readonly aheadBy: number;
  readonly behindBy: number;
  readonly mergeBase: string | null;
}

/**
 * The git history behind a GitHub repository. It is either a real git repository (`git-repository.ts`) or a recorded one
 * (`git-recorded-history.ts`), which has only the graph and the recording's SHAs.
 */
export interface GitHistory {
  /** The commit, even if no branch leads to it any more; null if it is unknown. */
  lookup(sha: string): GitCommit | null;
  /** The branch's commit, null if there is no such branch. */
  head(branch: string): string | null;
  /** Branch name → commit, in order of creation. */
  branches(): ReadonlyMap<string, string>;
  /** Throws if either commit is unknown. */
  compare(base: string, head: string): Promise<GitComparison>;
  /** The commits that are in `head` but not in `base`, oldest first (parents before children), as GitHub's compare lists them. */
  range(base: string, head: string): Promise<readonly string[]>;
  /** Whether `ancestor` is `descendant` or can be reached from it. */
  contains(descendant: string, ancestor: string): Promise<boolean>;
  /**
   * A full SHA for a branch name (with or without `refs/heads/` or `heads/`), a full SHA, or a unique abbreviation; null
   * otherwise.
   */
  resolve(reference: string): string | null;
  /** Force-moves the branch; `null` deletes it. */
  setBranch(branch: string, sha: string | null): Promise<void>;
  close(): Promise<void>;
}

/** `refs/heads/main` and `heads/main` → `main`. */
export function branchName(reference: string): string {
  return reference.replace(/^(refs\/)?heads\//, "");
}

/** Implements `GitHistory.resolve` for any list of branches and commits. */
export function resolveReference(
  reference: string,
  branches: ReadonlyMap<string, string>,
  shas: Iterable<string>,
): string | null {
  const head = branches.get(branchName(reference));
  if (head !== undefined) return head;
  if (!/^[0-9a-f]{7,40}$/.test(reference)) return null;
  const matches = [...shas].filter((sha) => sha.startsWith(reference));
  return matches.length === 1 ? (matches[0] ?? null) : null;
}
