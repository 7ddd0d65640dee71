import type { GitRepoView } from "../../fleet/git-repo-view.ts";
import type { GitRepoRecord } from "../../fleet/record.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { limits } from "../../limits.ts";
import { getLastAppliedCommit } from "./previous-commit.ts";
import { isPollingOffOrSlow } from "../ready-rule/is-confirmed.ts";
import { getNextFailedJob, isWrittenDespiteFailure } from "../failures/job-failure.ts";
import {
  type RolloutMemory,
  beginAttempt,
  trackRejectedCommit,
  finishRestore,
  recordProgress,
  finishTracking,
  recordWritten,
} from "./memory.ts";
import { confirmCommit, resetConfirmation, recordApplied } from "./commit-proof.ts";
import type { RolloutKey } from "../rollout.ts";
import { trackJobs, isJobRestarted } from "./track-jobs.ts";
import { trackObjects } from "./track-objects.ts";
import { trackPollFailure, trackPolls } from "./track-polls.ts";
import { checkCommitApplied, checkCommitConfirmed } from "../ready-rule/check-applied.ts";

/**
 * Updates the memory from the view. Call it after every change of the GitRepo's objects (one or a batch), and before
 * `evaluateRollout`. Costs O(changed objects).
 * A rollout **begins** when its key changes: the previous rollout is dropped, except for the assignments. Then its Job, polls,
 * bundles and clusters are tracked. The commit is first **applied**, then **confirmed** (ready-rule.ts).
 */
export function updateMemory(memory: RolloutMemory, view: GitRepoView, now: number): void {
  const { gitRepo } = view;
  trackPollFailure(memory.polls, gitRepo, now);
  trackRejectedCommit(memory, gitRepo, now);
  const key = computeRolloutKey(memory, gitRepo, now);
  const isNew = !isSameValue(memory.key, key);
  const isFirst = memory.key === null;
  // A memory that was restored from storage has a key, but this process has not tracked it yet.
  const isResumed = !isFirst && memory.trackedMs === 0;
  // What an earlier process stored is compared with the objects under that process's rollout.
  if (isResumed) trackObjects({ memory, view, isFirst: true, now });
  if (isNew) {
    const isConfirmed = hasClonedItsCommit(memory, gitRepo, now);
    beginAttempt(
      memory,
      { key, isConfirmed, previous: getLastAppliedCommit(memory, { isConfirmed }), failedJob: getNextFailedJob(memory) },
      now,
    );
  }
  if (isResumed) finishRestore(memory, now);
  const { job, polls, waits } = memory;
  const isShownByPoll = trackPolls(polls, gitRepo, { commit: key.commit, isNew });
  const failedMs = waits.get("JobFailed") ?? Infinity;
  const jobBefore = { ...job };
  if (trackJobs(job, { view, key, polledMs: polls.newestMs, failedMs }, now) === "another")
    resetConfirmation(memory, hasClonedItsCommit(memory, gitRepo, now));
  if (isJobRestarted(jobBefore, job)) recordProgress(memory, now);
  trackObjects({ memory, view, isFirst, now });
  const codes = checkCommitApplied(memory, view, now).map((it) => it.code);
  const isWritten = codes.length === 0 || (codes.every((it) => it === "JobFailed") && isWrittenDespiteFailure({ view, memory }));
  recordApplied(memory, codes, now);
  recordWritten(memory, isWritten, now);
  if (isShownByPoll && polls.newestMs > memory.firstAppliedPollMs) confirmCommit(memory, now);
  finishTracking(memory, { gitRepo, hasMetRule: memory.hasMetRule || meetsReadyRule(memory, view, now) }, now);
}

/**
 * Records a poll of an otherwise unchanged GitRepo. Returns true if the commit is already applied, confirmed and desired, so that
 * no new verdict is needed. Such polls are most of an idle process's work.
 */
export function recordIdlePoll(memory: RolloutMemory, gitRepo: GitRepoRecord): boolean {
  if (memory.appliedMs === Infinity || memory.confirmedMs === Infinity || memory.polls.laterCount < 2) return false;
  trackPolls(memory.polls, gitRepo, { commit: memory.key?.commit, isNew: false });
  return true;
}

function computeRolloutKey(memory: RolloutMemory, gitRepo: GitRepoRecord, now: number): RolloutKey {
  const { rejected } = memory;
  const isRejected = rejected !== null && now - rejected.sinceMs >= limits.rejectedMs;
  return {
    gitRepoUid: gitRepo.uid,
    commit: isRejected ? rejected.commit : gitRepo.commit,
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
  // A pinned commit is cloned by its SHA, so it is enough that the commit was applied.
  if (followed.revision === key?.commit) return hasMetRule || firstAppliedMs !== Infinity;
  if (!isPollingOffOrSlow(gitRepo)) return hasMetRule;
  // Polls are off or too slow to confirm a commit. If the next commit follows within seconds, the Job may have cloned it.
  const hasHeadMoved = memory.branchHead !== null && memory.branchHead.sha !== key?.commit;
  return now - firstAppliedMs >= webhookDelayMs && !hasHeadMoved;
}

/** True if all conditions of `ReadyRule` are met on all clusters, even if `timing.settle` has not passed. */
function meetsReadyRule(memory: RolloutMemory, view: GitRepoView, now: number): boolean {
  if (memory.appliedMs === Infinity || !memory.hasAllDeployments || view.bundleDeployments.size === 0) return false;
  if (checkCommitConfirmed(memory, view, now).length > 0) return false;
  for (const assignments of [memory.bundles, memory.deployments])
    for (const { health, labelledMs } of assignments.values()) if (health.code !== null || labelledMs === Infinity) return false;
  return true;
}
