import type { GitRepoView } from "../../fleet/git-repo-view.ts";
import type { GitRepoRecord, JobRecord } from "../../fleet/record.ts";
import { limits } from "../../limits.ts";
import type { JobOutcome } from "../ready-rule/is-applied.ts";
import type { RolloutKey } from "../rollout.ts";
import { isCloneError } from "../../fleet/errors/job-error.ts";

/** What is known of the Job that writes the rollout's bundles. Only this file changes it. */
export type JobMemory = Readonly<MutableJobMemory>;

interface MutableJobMemory {
  outcome: JobOutcome;
  message: string;
  /** `status.completionTime`; 0 if it was not seen. */
  completedMs: number;
  uid: string;
  /** The number of the view's ended Jobs that were already processed. */
  endedCount: number;
  /** `status.lastPollingTriggered` when a Job was last missed: a later poll can replace that Job. */
  missedPollMs: number;
}

export const noJob: JobMemory = { outcome: "notSeen", message: "", completedMs: 0, uid: "", endedCount: 0, missedPollMs: 0 };

interface JobContext {
  readonly view: GitRepoView;
  readonly key: RolloutKey;
  /** The time of the newest poll. */
  readonly polledMs: number;
  /** Since when a failed Job violates rule A; Infinity if none does. */
  readonly failedMs: number;
}

/**
 * Tracks the Job that writes the rollout's bundles.
 * The outcome is **notSeen** until a Job for the commit appears, then **unfinished**, then **complete** or **failed**. The
 * outcome is kept after the Job is deleted: Fleet deletes a successful Job at once, does not recreate a deleted failed Job, and
 * on 0.13 keeps no trace of it. Another Job for the same commit (a changed secret) starts over. A vanished Job is notSeen again
 * if it was unfinished, or if it had failed and the GitRepo now shows no failure, which means that another Job was missed.
 * Returns "another" for any Job not seen before, even the first. Earlier conclusions were then about a previous Job: Fleet
 * observes a forced sync before it creates the Job.
 */
export function trackJobs(job: MutableJobMemory, { view, key, polledMs, failedMs }: JobContext, now: number): "same" | "another" {
  const { gitRepo } = view;
  const seenUid = job.uid;
  for (const ended of listEndedSince(view, job.endedCount)) if (belongsToAttempt(ended, key)) setJob(job, ended);
  job.endedCount = view.endedJobs.count;
  const present = findCurrentJob(view, key);
  if (present !== undefined) setJob(job, present);
  else if (job.outcome === "unfinished" || (job.outcome === "failed" && showsNoFailure(gitRepo))) markJobMissed(job, polledMs);
  if (job.outcome === "failed") job.message = selectFailureMessage(job.message, gitRepo);
  // The Job failed before this process watched. Trust `gitJobStatus` alone once it has lasted for a while.
  if (job.outcome === "notSeen" && gitRepo.gitJobStatus === "Failed" && now - failedMs >= limits.jobFailedMs) {
    job.outcome = "failed";
    job.message = gitRepo.stalled?.message ?? "";
  }
  return job.uid === seenUid ? "same" : "another";
}

/**
 * True if Fleet has replaced the Job `before` by another one, as after a change of a Secret. A new Job has a new deadline. The
 * uid is not stored, so a Job that is found again after a restart is not new.
 */
export function isJobRestarted(before: JobMemory, job: JobMemory): boolean {
  return (before.outcome === "failed" && job.outcome !== "failed") || (before.uid !== "" && before.uid !== job.uid);
}

/**
 * The message for a failed Job. The Job's own text only states that its backoff limit was reached, so the GitRepo's `Stalled`
 * condition replaces the `existing` message. A failed poll overwrites `Stalled`, and that text is not about the Job.
 */
function selectFailureMessage(existing: string, { gitJobStatus, stalled, gitPolling }: GitRepoRecord): string {
  if (gitJobStatus !== "Failed" || stalled?.status !== "True") return existing;
  const isPollError = stalled.message === gitPolling?.message;
  if (isPollError || isCloneError(existing)) return existing;
  return stalled.message || existing;
}

function setJob(job: MutableJobMemory, { uid, outcome, message, completedMs }: JobRecord): void {
  if (job.uid === uid && job.outcome === outcome) return;
  if (outcome !== "failed") job.message = "";
  else if (job.message === "") job.message = message;
  job.uid = uid;
  job.outcome = outcome;
  job.completedMs = completedMs;
}

function markJobMissed(job: MutableJobMemory, polledMs: number): void {
  job.outcome = "notSeen";
  job.message = "";
  job.missedPollMs = polledMs;
}

/**
 * True if the GitRepo's status shows that no Job has failed. The status of Fleet 0.13, which has no `pollingCommit`, is not
 * trusted: there the next poll clears the failure of a Job that was deleted.
 */
function showsNoFailure({ gitJobStatus, pollingCommit }: GitRepoRecord): boolean {
  return gitJobStatus !== "Failed" && pollingCommit !== "";
}

/**
 * Fleet names a Job after its commit, so there is at most one. A Job of an older generation counts only while it runs, because it
 * may still write. Its outcome is that of another attempt.
 */
function findCurrentJob(view: GitRepoView, { commit, generation }: RolloutKey): JobRecord | undefined {
  const isRelevant = (it: JobRecord) => it.commit === commit && (it.generation >= generation || it.outcome === "unfinished");
  const jobs = [...view.jobs.values()].filter(isRelevant);
  return jobs.find((it) => it.outcome !== "complete") ?? jobs.at(-1);
}

function listEndedSince({ endedJobs }: GitRepoView, count: number): readonly JobRecord[] {
  const newCount = Math.max(0, endedJobs.count - count);
  return newCount === 0 ? [] : endedJobs.recent.slice(-newCount);
}

function belongsToAttempt(job: JobRecord, key: RolloutKey): boolean {
  return job.commit === key.commit && job.generation === key.generation && job.forceSyncGeneration === key.forceSyncGeneration;
}
