import { projectObject } from "../../core/fleet/project.ts";
import { getTrackedRef } from "../../core/fleet/tracked-ref.ts";
import { getRepositoryKey, parseRepositoryKey } from "../../core/git/parse-repository.ts";
import type { Repository } from "../../core/git/relation.ts";
import type { RecordedCommits } from "./recorded-commits.ts";
import type { Recording } from "./recording.ts";
import type { GitRepoRecord } from "../../core/fleet/record.ts";

export interface RepositoryBranch {
  readonly repository: Repository;
  readonly branch: string;
}

/**
 * The head of a branch at `now`: the commit that Fleet's next poll found, or else its last poll. If a webhook shows a later push
 * before that poll, or Fleet never polled the branch, it is the newest commit that Fleet had seen. Returns null if no GitRepo in
 * the recording follows the branch.
 */
export function findPolledHead(
  { recording, commits }: { recording: Recording; commits: RecordedCommits },
  { repository, branch }: RepositoryBranch,
  now: number,
): string | null {
  let head: string | null = null;
  let polledMs = 0;
  const sinceLastPoll = new Set<string>();
  const lastWebhooks = new Map<string, string>();
  // Webhooks can arrive out of order, so an ancestor does not replace its descendant.
  const findNewestSeen = () =>
    sinceLastPoll.size === 0
      ? head
      : [...sinceLastPoll].reduce((newest, sha) => (commits.findReachable(newest).shas.has(sha) ? newest : sha));
  for (const { ms, gitRepo } of getGitRepoStates(recording).get(getRepositoryKey(repository)) ?? []) {
    if (getTrackedRef(gitRepo) !== getTrackedRef({ branch, revision: "" })) continue;
    const { uid, commit, pollingCommit, webhookCommit, lastPollingMs } = gitRepo;
    const isPast = recording.startedMs + ms <= now;
    if (!isPast && webhookCommit !== (lastWebhooks.get(uid) ?? webhookCommit)) return findNewestSeen();
    lastWebhooks.set(uid, webhookCommit);
    head = pollingCommit || commit || head;
    if (lastPollingMs >= now) return head;
    if (lastPollingMs > polledMs) sinceLastPoll.clear();
    polledMs = Math.max(polledMs, lastPollingMs);
    if (polledMs > 0 && head !== null) sinceLastPoll.add(head);
    else if (commit !== "" && isPast) sinceLastPoll.add(commit);
  }
  return polledMs > 0 ? head : findNewestSeen();
}

type GitRepoStates = ReadonlyMap<string, readonly { readonly ms: number; readonly gitRepo: GitRepoRecord }[]>;

/** Cached, because a chat destination queries each head every five minutes. */
const cache = new WeakMap<Recording, GitRepoStates>();

/** The recorded states of all GitRepos, by repository. */
function getGitRepoStates(recording: Recording): GitRepoStates {
  const read = () =>
    recording.changes.flatMap(({ ms, object }) => {
      const record = projectObject(object);
      return record?.kind === "GitRepo" ? { ms, gitRepo: record } : [];
    });
  const states = cache.get(recording) ?? Map.groupBy(read(), (it) => parseRepositoryKey(it.gitRepo.repo));
  cache.set(recording, states);
  return states;
}
