import { z } from "zod";
import { isGitDiff } from "../../hosts/shared/git-diff.ts";

const pullRequestSchema = z.looseObject({
  number: z.number(),
  title: z.string().catch(""),
  headSha: z.string().catch(""),
  /** The source and target branches; "" if the file does not have them. */
  head: z.string().catch(""),
  base: z.string().catch(""),
  files: z.array(z.string()).optional(),
});
const numberOrPullRequest = z.preprocess((it) => (typeof it === "number" ? { number: it } : it), pullRequestSchema);

/** One line of `--commits FILE`, or one entry of a recording's `meta.git` (src/commands/replay/README.md#the-commits-file). */
export const recordedCommitSchema = z.looseObject({
  sha: z.string(),
  parents: z.array(z.string()),
  message: z.string().default(""),
  author: z.string().catch(""),
  /** What `git diff` prints for it, against its first parent. */
  diff: z.string().refine(isGitDiff).optional(),
  pullRequest: z.preprocess((it) => (it === undefined || Array.isArray(it) ? it : [it]), z.array(numberOrPullRequest).optional()),
});
export type RecordedCommit = z.output<typeof recordedCommitSchema>;

export interface RecordedPullRequest extends z.output<typeof pullRequestSchema> {
  readonly merge: RecordedCommit;
  /** Counts from 1. */
  readonly mergeOrder: number;
}

/** The commits of a recording, oldest first. They may be of several repositories, and may begin after a repository's root. */
export class RecordedCommits {
  readonly #bySha: ReadonlyMap<string, RecordedCommit>;
  readonly #merges: readonly RecordedPullRequest[];
  /** The SHA of the last commit; null if there is none. */
  readonly newest: string | null;

  constructor(commits: readonly RecordedCommit[]) {
    this.#bySha = new Map(commits.map((it) => [it.sha, it]));
    this.#merges = [...this.#bySha.values()]
      .flatMap((merge) => (merge.pullRequest ?? []).map((it) => ({ ...it, merge })))
      .map((it, index) => ({ ...it, mergeOrder: index + 1 }));
    this.newest = commits.at(-1)?.sha ?? null;
  }

  /** `sha` may be shortened, as in a line of `git cherry-pick -x` that somebody has edited. */
  find(sha: string): RecordedCommit | undefined {
    return this.#bySha.get(sha) ?? (sha.length < 7 ? undefined : [...this.#bySha.values()].find((it) => it.sha.startsWith(sha)));
  }

  /** The commit and its ancestors. `isComplete` is false if one of them is missing from the recording. */
  findReachable(sha: string): { readonly shas: ReadonlySet<string>; readonly isComplete: boolean } {
    const shas = new Set([sha]);
    for (const it of shas) for (const parent of this.#bySha.get(it)?.parents ?? []) shas.add(parent);
    return { shas, isComplete: [...shas].every((it) => this.#bySha.has(it)) };
  }

  /** The commits of base..head; none if one of the two is not recorded. */
  range(base: string, head: string): readonly RecordedCommit[] {
    if (!this.#bySha.has(base)) return [];
    const fromBase = this.findReachable(base).shas;
    const fromHead = this.findReachable(head).shas;
    return [...this.#bySha.values()].filter(({ sha }) => fromHead.has(sha) && !fromBase.has(sha));
  }

  /** If several commits name a pull request, as after a rebase, the last one merged it, and its line has the details. */
  pullRequest(number: number): RecordedPullRequest | undefined {
    return this.#merges.findLast((it) => it.number === number);
  }

  /** The pull requests that the commit's line names, in the order of their merges. */
  listPullRequests(commit: RecordedCommit): readonly RecordedPullRequest[] {
    // Two repositories in one file can both have a #1, so the merge must contain the commit.
    const findMerge = (number: number) =>
      this.#merges.findLast(
        ({ merge, ...it }) => it.number === number && (merge === commit || this.findReachable(merge.sha).shas.has(commit.sha)),
      );
    return (commit.pullRequest ?? []).flatMap(({ number }) => findMerge(number) ?? []);
  }
}
