import { z } from "zod";
import { isGitDiff } from "../../hosts/shared/git-diff.ts";

const pullRequest = z.looseObject({
  number: z.number(),
  title: z.string().catch(""),
  headSha: z.string().catch(""),
  /** The branches from which and into which it was merged; "" if the file does not say. */
  head: z.string().catch(""),
  base: z.string().catch(""),
  files: z.array(z.string()).optional(),
});
const numberOrMore = z.preprocess((it) => (typeof it === "number" ? { number: it } : it), pullRequest);

/** One line of `--commits FILE`, or one entry of a recording's `meta.git` (src/commands/replay/README.md#the-commits-file). */
export const recordedCommit = z.looseObject({
  sha: z.string(),
  parents: z.array(z.string()),
  message: z.string().default(""),
  author: z.string().catch(""),
  /** What `git diff` prints for it, against its first parent. */
  diff: z.string().refine(isGitDiff).optional(),
  pullRequest: z.preprocess((it) => (it === undefined || Array.isArray(it) ? it : [it]), z.array(numberOrMore).optional()),
});
export type RecordedCommit = z.output<typeof recordedCommit>;

export interface RecordedPullRequest extends z.output<typeof pullRequest> {
  readonly merge: RecordedCommit;
  /** Its place in the order of merges, from 1. */
  readonly place: number;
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
      .map((it, index) => ({ ...it, place: index + 1 }));
    this.newest = commits.at(-1)?.sha ?? null;
  }

  /** `sha` may be shortened, as in a line of `git cherry-pick -x` that somebody has edited. */
  find(sha: string): RecordedCommit | undefined {
    return this.#bySha.get(sha) ?? (sha.length < 7 ? undefined : [...this.#bySha.values()].find((it) => it.sha.startsWith(sha)));
  }

  /** The commit and its ancestors. `isWhole` is false if the recording lacks the line of one of them. */
  reachedFrom(sha: string): { readonly shas: ReadonlySet<string>; readonly isWhole: boolean } {
    const shas = new Set([sha]);
    for (const it of shas) for (const parent of this.#bySha.get(it)?.parents ?? []) shas.add(parent);
    return { shas, isWhole: [...shas].every((it) => this.#bySha.has(it)) };
  }

  /** The commits of base..head; none if one of the two is not recorded. */
  range(base: string, head: string): readonly RecordedCommit[] {
    if (!this.#bySha.has(base)) return [];
    const [ofBase, ofHead] = [this.reachedFrom(base).shas, this.reachedFrom(head).shas];
    return [...this.#bySha.values()].filter(({ sha }) => ofHead.has(sha) && !ofBase.has(sha));
  }

  /** If several commits name a pull request, as after a rebase, the last one merged it, and its line has the details. */
  pullRequest(number: number): RecordedPullRequest | undefined {
    return this.#merges.findLast((it) => it.number === number);
  }

  /** The pull requests that the commit's line names, in the order of their merges. */
  pullRequestsOf(commit: RecordedCommit): readonly RecordedPullRequest[] {
    // Two repositories in one file can both have a #1, so the merge must contain the commit.
    const mergeOf = (number: number) =>
      this.#merges.findLast(
        ({ merge, ...it }) => it.number === number && (merge === commit || this.reachedFrom(merge.sha).shas.has(commit.sha)),
      );
    return (commit.pullRequest ?? []).flatMap(({ number }) => mergeOf(number) ?? []);
  }
}
