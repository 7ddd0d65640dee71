import { project } from "../../core/fleet/project.ts";
import { followedBranch } from "../../core/fleet/followed-branch.ts";
import { repositoryKey, repositoryKeyOf } from "../../core/git/parse-repository.ts";
import type { Repository } from "../../core/git/relation.ts";
import type { RecordedCommits } from "./recorded-commits.ts";
import type { Recording } from "./recording.ts";

export interface Branch {
  readonly repository: Repository;
  readonly branch: string;
}

/**
 * The head of a branch at `now`: the commit that Fleet's next poll found, or else its last poll. A webhook before that poll shows
 * a later push, so the commit that Fleet had until then counts. If Fleet never polled the branch, it is the newest commit that
 * webhooks had announced. Returns null if no GitRepo in the recording follows the branch.
 */
export function polledHead(
  { recording, commits }: { recording: Recording; commits: RecordedCommits },
  { repository, branch }: Branch,
  now: number,
): string | null {
  let head: string | null = null;
  let isPolled = false;
  const announced = new Set<string>();
  const lastWebhooks = new Map<string, string>();
  for (const { ms, object } of recording.changes) {
    const gitRepo = project(object);
    if (gitRepo?.kind !== "GitRepo" || repositoryKeyOf(gitRepo.repo) !== repositoryKey(repository)) continue;
    if (followedBranch(gitRepo) !== followedBranch({ branch, revision: "" })) continue;
    const isPast = recording.startedMs + ms <= now;
    const isPush = gitRepo.webhookCommit !== (lastWebhooks.get(gitRepo.uid) ?? gitRepo.webhookCommit);
    if (isPolled && isPush && !isPast) return head;
    lastWebhooks.set(gitRepo.uid, gitRepo.webhookCommit);
    head = gitRepo.pollingCommit || gitRepo.commit || head;
    if (gitRepo.lastPollingMs >= now) return head;
    isPolled ||= gitRepo.lastPollingMs > 0;
    if (gitRepo.commit !== "" && isPast) announced.add(gitRepo.commit);
  }
  if (isPolled || announced.size === 0) return head;
  // Webhooks can arrive out of order, so an ancestor does not replace its descendant.
  return [...announced].reduce((newest, sha) => (commits.reachedFrom(newest).shas.has(sha) ? newest : sha));
}
