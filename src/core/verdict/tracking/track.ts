import type { GitRepoView } from "../../fleet/inventory.ts";
import type { GitRepoRecord } from "../../fleet/record.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { limits } from "../../limits.ts";
import { formerOf } from "./former-commit.ts";
import { isPollTooLate } from "../ready-rule/is-confirmed.ts";
import { failedJobOf, isWrittenBesideFailure } from "../failures/job-failure.ts";
import {
  type RolloutMemory,
  beginAttempt,
  confirm,
  followRefusal,
  forgetApplied,
  forgetRecalled,
  noteApplied,
  noteProgress,
  noteTracked,
  noteWritten,
} from "./memory.ts";
import type { RolloutKey } from "../rollout.ts";
import { followJobs, isStartedOver } from "./track-jobs.ts";
import { followObjects } from "./track-objects.ts";
import { followPollFailure, followPolls } from "./track-polls.ts";
import { whyNotApplied, whyNotConfirmed } from "../ready-rule/why-not-applied.ts";

export { type RolloutMemory, answerBranchHead, newMemory, noteBehind } from "./memory.ts";

/**
 * Updates the memory from the view. Call it after every change of the GitRepo's objects (one or a batch), and before `judge`.
 * Costs O(changed objects).
 *
 * A rollout **begins** when its key changes: the former rollout is forgotten, except for the assignments. Then its Job, polls,
 * bundles and clusters are **followed**. The commit is first **applied**, then **confirmed** (ready-rule.ts).
 */
export function track(memory: RolloutMemory, view: GitRepoView, now: number): void {
  const { gitRepo } = view;
  followPollFailure(memory.polls, gitRepo, now);
  followRefusal(memory, gitRepo, now);
  const key = keyOf(memory, gitRepo, now);
  const isNew = !isSameValue(memory.key, key);
  const isFirst = memory.key === null;
  const isResumed = !isFirst && memory.trackedMs === 0;
  // What an earlier process stored is compared with the objects under that process's rollout.
  if (isResumed) followObjects({ memory, view, isFirst: true, now });
  if (isNew) {
    const isConfirmed = hasClonedItsCommit(memory, gitRepo, now);
    beginAttempt(memory, { key, isConfirmed, former: formerOf(memory, { isConfirmed }), failedJob: failedJobOf(memory) }, now);
  }
  if (isResumed) forgetRecalled(memory, now);
  const { job, polls, waits } = memory;
  const isShownByPoll = followPolls(polls, gitRepo, { commit: key.commit, isNew });
  const failedMs = waits.get("JobFailed") ?? Infinity;
  const jobBefore = { ...job };
  if (followJobs(job, { view, key, polledMs: polls.newestMs, failedMs }, now) === "another")
    forgetApplied(memory, hasClonedItsCommit(memory, gitRepo, now));
  if (isStartedOver(jobBefore, job)) noteProgress(memory, now);
  followObjects({ memory, view, isFirst, now });
  const codes = whyNotApplied(memory, view, now).map((it) => it.code);
  const isWritten = codes.length === 0 || (codes.every((it) => it === "JobFailed") && isWrittenBesideFailure({ view, memory }));
  noteApplied(memory, codes, now);
  noteWritten(memory, isWritten, now);
  if (isShownByPoll && polls.newestMs > memory.firstAppliedPollMs) confirm(memory, now);
  noteTracked(memory, { gitRepo, hasMetRule: memory.hasMetRule || meetsReadyRule(memory, view, now) }, now);
}

/**
 * Records a poll of an otherwise unchanged GitRepo. Returns true if the commit is already applied, confirmed and wanted, so that
 * no new verdict is needed. Such polls are most of an idle process's work.
 */
export function noteIdlePoll(memory: RolloutMemory, gitRepo: GitRepoRecord): boolean {
  if (memory.appliedMs === Infinity || memory.confirmedMs === Infinity || memory.polls.later < 2) return false;
  followPolls(memory.polls, gitRepo, { commit: memory.key?.commit, isNew: false });
  return true;
}

function keyOf(memory: RolloutMemory, gitRepo: GitRepoRecord, now: number): RolloutKey {
  const { refused } = memory;
  const isRefused = refused !== null && now - refused.sinceMs >= limits.refusedMs;
  return {
    gitRepoUid: gitRepo.uid,
    commit: isRefused ? refused.commit : gitRepo.commit,
    generation: gitRepo.generation,
    forceSyncGeneration: gitRepo.forceSyncGeneration,
  };
}

/** The time that a git host's webhook may take to bring Fleet a commit. */
const webhookDelayMs = 15_000;

/** True if the Job of the ending rollout is known to have cloned the commit that it is named after, and no later one. */
function hasClonedItsCommit(memory: RolloutMemory, gitRepo: GitRepoRecord, now: number): boolean {
  const { key, confirmedMs, wasConfirmed, firstAppliedMs, hasMetRule, followed } = memory;
  if (confirmedMs !== Infinity || wasConfirmed) return true;
  if (followed.revision === key?.commit) return hasMetRule || firstAppliedMs !== Infinity;
  if (!isPollTooLate(gitRepo)) return hasMetRule;
  // Polls are off or too slow to confirm a commit. If the next commit follows within moments, the Job may have cloned it.
  const hasHeadMoved = memory.branchHead !== null && memory.branchHead.sha !== key?.commit;
  return now - firstAppliedMs >= webhookDelayMs && !hasHeadMoved;
}

/** True if all conditions of `ReadyRule` are met on all clusters, even if `timing.settle` has not passed. */
function meetsReadyRule(memory: RolloutMemory, view: GitRepoView, now: number): boolean {
  if (memory.appliedMs === Infinity || !memory.hasAllDeployments || view.bundleDeployments.size === 0) return false;
  if (whyNotConfirmed(memory, view, now).length > 0) return false;
  for (const assignments of [memory.bundles, memory.deployments])
    for (const { health, labelledMs } of assignments.values()) if (health.code !== null || labelledMs === Infinity) return false;
  return true;
}
