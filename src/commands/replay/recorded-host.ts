import { KnownCommits } from "../../core/history/known-commits.ts";
import type { PullRequest, Repository } from "../../core/history/relation.ts";
import { revertedIn } from "../../core/history/reverts.ts";
import { limits } from "../../core/limits.ts";
import type { RepositoryHost } from "../../ports/ports.ts";
import type { Branch } from "./polled-head.ts";
import type { RecordedCommit } from "./recording.ts";

/** Returns the head of a branch; null if it is unknown. */
type HeadOf = (branch: Branch) => string | null;

/** Answers from the git history in a recording. Without `headOf`, branch heads are unknown and later polls confirm a commit. */
export class RecordedHost implements RepositoryHost {
  readonly #commits = new KnownCommits();
  readonly #bySha: ReadonlyMap<string, RecordedCommit>;

  readonly #headOf: HeadOf;

  constructor(commits: readonly RecordedCommit[], headOf: HeadOf = () => null) {
    this.#headOf = headOf;
    this.#commits.add(commits);
    this.#bySha = new Map(commits.map((it) => [it.sha, it]));
  }

  async relation({ base, head }: { base: string; head: string }): ReturnType<RepositoryHost["relation"]> {
    if (!this.#bySha.has(base) || !this.#bySha.has(head))
      return { kind: "noRepository", reason: "the commit is not in the recording" };
    const relation = this.#commits.relation({ base, head });
    if (relation === null || relation === "unknownEver")
      return { kind: "noRepository", reason: "the recording's history has gaps" };
    return { kind: "relation", relation, commits: [] };
  }

  async branchHead(branch: Branch): ReturnType<RepositoryHost["branchHead"]> {
    const sha = this.#headOf(branch);
    if (sha !== null) return { kind: "head", sha };
    return { kind: "noRepository", reason: "a recording does not contain branch heads" };
  }

  async pullRequests(question: {
    repository: Repository;
    base: string;
    head: string;
  }): ReturnType<RepositoryHost["pullRequests"]> {
    const found = new Map<number, PullRequest>();
    const range = this.#range(question).map((it) => ({ ...it, pullRequest: pullRequestOf(it, question.repository) }));
    for (const { pullRequest } of range) {
      if (pullRequest !== null && !found.has(pullRequest.number)) found.set(pullRequest.number, pullRequest);
    }
    const [firstLine] = this.#bySha.get(question.head)?.message.split("\n", 1) ?? [];
    const headText = firstLine === undefined ? null : { author: "", firstLine };
    return {
      kind: "pullRequests",
      pullRequests: [...found.values()].slice(0, limits.pullRequestsMax),
      reverts: revertedIn(range).reverts,
      commits: [],
      headText,
    };
  }

  /** The commits of base..head in the recording's order, which is the order in which they were made. */
  #range({ base, head }: { base: string; head: string }): RecordedCommit[] {
    const isIn = (sha: string, of: string) => {
      const relation = this.#commits.relation({ base: sha, head: of });
      return relation === "same" || relation === "ahead";
    };
    if (base === "") return [...this.#bySha.values()].filter((it) => it.sha === head);
    return [...this.#bySha.values()].filter((it) => isIn(it.sha, head) && !isIn(it.sha, base));
  }
}

function pullRequestOf(commit: RecordedCommit, repository: Repository): PullRequest | null {
  if (commit.pullRequest === undefined) return null;
  const given = typeof commit.pullRequest === "number" ? { number: commit.pullRequest } : commit.pullRequest;
  const text = (field: string) => (typeof given[field as "number"] === "string" ? String(given[field as "number"]) : "");
  const url = `https://${repository.host}/${repository.owner}/${repository.name}/pull/${given.number}`;
  return {
    number: given.number,
    mergeCommit: commit.sha,
    headSha: text("headSha"),
    title: text("title") || commit.message,
    url,
  };
}
