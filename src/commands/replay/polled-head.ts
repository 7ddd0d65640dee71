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
 * The head of a branch at `now`: the commit that Fleet's next poll found, or else its last poll. If a webhook shows a later push
 * before that poll, or Fleet never polled the branch, it is the newest commit that Fleet had heard of. Returns null if no GitRepo
 * in the recording follows the branch.
 */
export function polledHead(
  { recording, commits }: { recording: Recording; commits: RecordedCommits },
  { repository, branch }: Branch,
  now: number,
): string | null {
  let head: string | null = null;
  let polledMs = 0;
  const sinceLastPoll = new Set<string>();
  const lastWebhooks = new Map<string, string>();
  // Webhooks can arrive out of order, so an ancestor does not replace its descendant.
  const newestHeardOf = () =>
    sinceLastPoll.size === 0
      ? head
      : [...sinceLastPoll].reduce((newest, sha) => (commits.reachedFrom(newest).shas.has(sha) ? newest : sha));
  for (const { ms, object } of recording.changes) {
    const gitRepo = project(object);
    if (gitRepo?.kind !== "GitRepo" || repositoryKeyOf(gitRepo.repo) !== repositoryKey(repository)) continue;
    if (followedBranch(gitRepo) !== followedBranch({ branch, revision: "" })) continue;
    const { uid, commit, pollingCommit, webhookCommit, lastPollingMs } = gitRepo;
    const isPast = recording.startedMs + ms <= now;
    if (!isPast && webhookCommit !== (lastWebhooks.get(uid) ?? webhookCommit)) return newestHeardOf();
    lastWebhooks.set(uid, webhookCommit);
    head = pollingCommit || commit || head;
    if (lastPollingMs >= now) return head;
    if (lastPollingMs > polledMs) sinceLastPoll.clear();
    polledMs = Math.max(polledMs, lastPollingMs);
    if (polledMs > 0 && head !== null) sinceLastPoll.add(head);
    else if (commit !== "" && isPast) sinceLastPoll.add(commit);
  }
  return polledMs > 0 ? head : newestHeardOf();
}
