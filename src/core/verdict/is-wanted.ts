import type { GitRepoRecord } from "../fleet/record.ts";
import type { Alarm } from "./alarm.ts";
import { isPollTooLate, isSha } from "./ready-rule/is-confirmed.ts";
import type { RolloutMemory } from "./tracking/memory.ts";

/** A branch head that did not confirm a rollback is requested again after this time. */
const branchHeadAgainMs = 300_000;

/**
 * True if Fleet is known to want this commit, even if it is older than the previous one. That is: `spec.revision` pins it, the host
 * says that it is the branch's head, or two later polls still show it and no late webhook can have set it (Fleet ≤ 0.14,
 * fleet-facts §1.3, §1.6).
 */
export function isWanted(memory: RolloutMemory, gitRepo: GitRepoRecord): boolean {
  const commit = memory.key?.commit ?? "";
  if (commit === "") return false;
  if (gitRepo.revision !== "" && (!isSha(gitRepo.revision) || gitRepo.revision === commit)) return true;
  const { branchHead } = memory;
  if (branchHead !== null && branchHead.sha === commit && branchHead.askedMs >= memory.startedMs) return true;
  return memory.polls.later >= 2 && !mayBeLateWebhook(commit, gitRepo);
}

/**
 * The earliest time of a useful request to the host for the branch's head; null if none is needed. Once rule A holds
 * (ready-rule.ts), the answer confirms the commit sooner than the next poll. It also shows whether a commit is wanted if polls
 * cannot.
 */
export function wantsBranchHead(memory: RolloutMemory, gitRepo: GitRepoRecord, alarm: Alarm): number | null {
  if (gitRepo.revision !== "" || memory.key === null || memory.key.commit === "") return null;
  const answeredMs = memory.branchHead?.askedMs ?? -Infinity;
  const isUnconfirmed = memory.writtenMs !== Infinity && memory.confirmedMs === Infinity;
  if (isUnconfirmed && answeredMs < memory.firstAppliedMs) return memory.firstAppliedMs;
  if (isWanted(memory, gitRepo)) return null;
  if (!isPollTooLate(gitRepo) && !mayBeLateWebhook(memory.key.commit, gitRepo)) return null;
  if (answeredMs < memory.startedMs) return memory.startedMs;
  const againMs = answeredMs + branchHeadAgainMs;
  return alarm.passed(againMs) ? againMs : null;
}

/** Fleet ≤ 0.14 has no `lastWebhookTime`, and takes whatever commit a webhook names, however late it comes. */
export function mayBeLateWebhook(commit: string, gitRepo: GitRepoRecord): boolean {
  return gitRepo.webhookCommit === commit && gitRepo.lastWebhookMs === 0;
}
