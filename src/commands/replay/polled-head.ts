import { project } from "../../core/fleet/project.ts";
import { followedBranch } from "../../core/fleet/followed-branch.ts";
import { repositoryKey, repositoryKeyOf } from "../../core/history/parse-repository.ts";
import type { Repository } from "../../core/history/relation.ts";
import type { Recording } from "./recording.ts";

export interface Branch {
  readonly repository: Repository;
  readonly branch: string;
}

/**
 * The head of a branch at `now`: the commit that Fleet's next poll found, or else its last poll. Returns null if no GitRepo in
 * the recording follows the branch.
 */
export function polledHead({ changes }: Recording, { repository, branch }: Branch, now: number): string | null {
  let head: string | null = null;
  for (const { object } of changes) {
    const gitRepo = project(object);
    if (gitRepo?.kind !== "GitRepo" || repositoryKeyOf(gitRepo.repo) !== repositoryKey(repository)) continue;
    if (followedBranch(gitRepo) !== followedBranch({ branch, revision: "" })) continue;
    head = gitRepo.pollingCommit || gitRepo.commit || head;
    if (gitRepo.lastPollingMs >= now) return head;
  }
  return head;
}
