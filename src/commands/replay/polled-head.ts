import { project } from "../../core/fleet/project.ts";
import { followedBranch } from "../../core/fleet/followed-branch.ts";
import { repositoryKey, repositoryKeyOf } from "../../core/git/parse-repository.ts";
import type { Repository } from "../../core/git/relation.ts";
import type { RecordedCommits } from "./recorded-commits.ts";
import type { Recording } from "./recording.ts";
import type { GitRepoRecord } from "../../core/fleet/record.ts";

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
  for (const { ms, gitRepo } of gitReposIn(recording).get(repositoryKey(repository)) ?? []) {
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

type Seen = ReadonlyMap<string, readonly { readonly ms: number; readonly gitRepo: GitRepoRecord }[]>;

/** A cache, because a chat asks for each head every five minutes. */
const known = new WeakMap<Recording, Seen>();

/** The recorded states of all GitRepos, by repository. */
function gitReposIn(recording: Recording): Seen {
  const read = () =>
    recording.changes.flatMap(({ ms, object }) =>
      [project(object)].flatMap((it) => (it?.kind === "GitRepo" ? { ms, gitRepo: it } : [])),
    );
  const seen = known.get(recording) ?? Map.groupBy(read(), (it) => repositoryKeyOf(it.gitRepo.repo));
  known.set(recording, seen);
  return seen;
}
