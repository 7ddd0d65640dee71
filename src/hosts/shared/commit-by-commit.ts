import type { CommitNode } from "../../core/history/relation.ts";
import { limits } from "../../core/limits.ts";
import type { FoundCommit, HostHistory } from "../../ports/git-host.ts";
import { nullIfMissing } from "./answer-error.ts";

export type Commit = CommitNode & Pick<FoundCommit, "message" | "author">;

interface Commits {
  /** The commits of base..head, newest first. */
  list(base: string, head: string): AsyncIterable<Commit>;
  get(sha: string): Promise<Commit>;
  mergeOf(commit: Commit, branch: string): Promise<Omit<FoundCommit, keyof Commit>>;
}

/** `range` and `describe` for a host that names the pull request of one commit at a time. */
export function commitByCommit(commits: Commits): Pick<HostHistory, "range" | "describe"> {
  const listed = new Map<string, Commit>();
  return {
    async range(base, head) {
      const range: Commit[] = [];
      for await (const commit of commits.list(base, head)) {
        listed.set(commit.sha, commit);
        if (range.push(commit) === limits.rangeCommitsMax) break;
      }
      return range.reverse();
    },
    async describe(nodes, branch) {
      const found: FoundCommit[] = [];
      for (const { sha } of nodes) {
        const commit = listed.get(sha) ?? (await commits.get(sha).catch(nullIfMissing));
        if (commit !== null) found.push({ ...commit, ...(await commits.mergeOf(commit, branch)) });
      }
      return found;
    },
  };
}
