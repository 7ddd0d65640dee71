import type { GitRepoRecord } from "../../fleet/record.ts";

/** What Fleet's polls of the branch have shown. Only this file changes it. */
export type PollMemory = Readonly<MutablePollMemory>;

interface MutablePollMemory {
  /** The newest `status.lastPollingTriggered` seen. A write of the whole status can set Fleet's value back. */
  newestMs: number;
  pollingCommit: string;
  /** Since when polls were seen to fail; Infinity if they do not. */
  failingMs: number;
  /** Polls since the rollout started that still show its commit. */
  laterCount: number;
}

export function trackPollFailure(polls: MutablePollMemory, { gitPolling }: GitRepoRecord, now: number): void {
  polls.failingMs = gitPolling?.status === "False" ? Math.min(polls.failingMs, now) : Infinity;
}

/**
 * Returns true if a new poll still shows the rollout's commit. The poll that begins a rollout (`isNew`) does not count, and neither
 * does a failed one, although it updates the poll time too.
 */
export function trackPolls(
  polls: MutablePollMemory,
  gitRepo: GitRepoRecord,
  { commit, isNew }: { commit: string | undefined; isNew: boolean },
): boolean {
  const { gitPolling, lastPollingMs, pollingCommit } = gitRepo;
  if (gitPolling?.status === "False") return false;
  const hasPolled = lastPollingMs > polls.newestMs;
  // A poll that finds another commit does not confirm this one. Only a changed `pollingCommit` shows that: Fleet 0.13 has none,
  // and on 0.14 a git webhook can bring a commit while the field still has the older one.
  const isShown = pollingCommit === commit || pollingCommit === polls.pollingCommit;
  polls.newestMs = Math.max(polls.newestMs, lastPollingMs);
  polls.pollingCommit = pollingCommit;
  if (isNew || !hasPolled) return false;
  // `pollingCommit` is "" on Fleet 0.13, where every later poll counts.
  if (pollingCommit === "" || pollingCommit === commit) polls.laterCount += 1;
  return isShown;
}
