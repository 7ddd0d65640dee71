import type { GitRepoRecord } from "../fleet/record.ts";
import type { WakeTimer } from "./wake-timer.ts";
import { isPollingOffOrSlow, isSha } from "./ready-rule/is-confirmed.ts";
import type { RolloutMemory } from "./tracking/memory.ts";

/** A branch head that did not confirm a rollback is requested again after this time. */
const branchHeadRetryMs = 300_000;

/**
 * True if this is known to be Fleet's desired commit, even if it is older than the previous one. That is: `spec.revision` pins
 * it, the host reports it as the branch's head, or two later polls still show it and no late webhook can have set it (Fleet ≤
 * 0.14, fleet-facts §1.3, §1.6).
 */
export function isDesiredCommit(memory: RolloutMemory, gitRepo: GitRepoRecord): boolean {
  const commit = memory.key?.commit ?? "";
  if (commit === "") return false;
  // A revision that is not a SHA, such as a tag, cannot be compared with the commit, and counts as pinning it.
  const isPinned = gitRepo.revision !== "" && (!isSha(gitRepo.revision) || gitRepo.revision === commit);
  if (isPinned) return true;
  const { branchHead } = memory;
  if (branchHead !== null && branchHead.sha === commit && branchHead.requestedMs >= memory.startedMs) return true;
  return memory.polls.laterCount >= 2 && !mayBeLateWebhook(commit, gitRepo);
}

/**
 * The earliest time of a useful request to the host for the branch's head; null if none is needed. Once rule A holds
 * (ready-rule.ts), the response confirms the commit sooner than the next poll. It also shows whether a commit is the desired one
 * if polls cannot.
 */
export function getBranchHeadQueryMs(memory: RolloutMemory, gitRepo: GitRepoRecord, timer: WakeTimer): number | null {
  if (gitRepo.revision !== "" || memory.key === null || memory.key.commit === "") return null;
  const lastQueryMs = memory.branchHead?.requestedMs ?? -Infinity;
  const isUnconfirmed = memory.writtenMs !== Infinity && memory.confirmedMs === Infinity;
  if (isUnconfirmed && lastQueryMs < memory.firstAppliedMs) return memory.firstAppliedMs;
  if (isDesiredCommit(memory, gitRepo)) return null;
  const canPollsDecide = !isPollingOffOrSlow(gitRepo) && !mayBeLateWebhook(memory.key.commit, gitRepo);
  if (canPollsDecide) return null;
  if (lastQueryMs < memory.startedMs) return memory.startedMs;
  const retryMs = lastQueryMs + branchHeadRetryMs;
  return timer.hasPassed(retryMs) ? retryMs : null;
}

/** Fleet ≤ 0.14 has no `lastWebhookTime`, and takes whatever commit a webhook names, however late it comes. */
export function mayBeLateWebhook(commit: string, gitRepo: GitRepoRecord): boolean {
  return gitRepo.webhookCommit === commit && gitRepo.lastWebhookMs === 0;
}
