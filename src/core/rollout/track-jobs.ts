import type { GitRepoView } from "../fleet/inventory.ts";
import type { GitRepoRecord, JobRecord } from "../fleet/record.ts";
import { limits } from "../limits.ts";
import { isCloneError } from "./job-failure.ts";
import type { RolloutMemory } from "./memory.ts";
import type { RolloutKey } from "./rollout.ts";

/**
 * Follows the Job that writes the rollout's bundles.
 *
 * The outcome is **notSeen** until a Job for the commit appears, then **unfinished**, then **complete** or **failed**. The end is
 * remembered after the Job is deleted: Fleet deletes a successful Job at once, does not recreate a deleted failed Job, and on
 * 0.13 keeps no trace of it. Another Job for the same commit (a changed secret) starts over. A vanished Job is notSeen again if
 * it was unfinished, or if it had failed and Fleet now denies that, which means that another Job was missed.
 *
 * Returns "another" for any Job not seen before, even the first. Earlier conclusions were then about a former Job: Fleet observes
 * a forced sync before it makes the Job.
 */
export function followJobs(memory: RolloutMemory, view: GitRepoView, now: number): "same" | "another" {
  const { job, key } = memory;
  if (key === null) return "same";
  const { gitRepo } = view;
  const seenUid = job.uid;
  for (const ended of endedSince(view, job.endedCount)) if (isOf(ended, key)) setJob(memory, ended);
  job.endedCount = view.endedJobs.count;
  const present = presentJob(view, key.commit);
  if (present !== null) setJob(memory, present);
  else if (job.outcome === "unfinished" || (job.outcome === "failed" && deniesFailure(gitRepo))) missJob(memory);
  if (job.outcome === "failed" && gitRepo.gitJobStatus === "Failed" && gitRepo.stalled?.status === "True") {
    // The Job's own text says only that its backoff limit was reached. A failed poll overwrites `Stalled`.
    const isOfPoll = gitRepo.stalled.message === gitRepo.gitPolling?.message;
    if (!isOfPoll && !isCloneError(job.message)) job.message = gitRepo.stalled.message || job.message;
  }
  // The Job failed before this process watched. Trust `gitJobStatus` alone once it has lasted for a while.
  if (job.outcome === "notSeen" && gitRepo.gitJobStatus === "Failed" && hasFailedLong(memory, now)) {
    job.outcome = "failed";
    job.message = gitRepo.stalled?.message ?? "";
  }
  return job.uid === seenUid ? "same" : "another";
}

function setJob(memory: RolloutMemory, { uid, outcome, message, completedMs }: JobRecord): void {
  const { job } = memory;
  if (job.uid === uid && job.outcome === outcome) return;
  if (outcome !== "failed") job.message = "";
  else if (job.message === "") job.message = message;
  job.uid = uid;
  job.outcome = outcome;
  job.completedMs = completedMs;
}

function missJob({ job, polls }: RolloutMemory): void {
  job.outcome = "notSeen";
  job.message = "";
  job.missedPollMs = polls.newestMs;
}

/** On Fleet 0.13, which has no `pollingCommit`, the next poll forgets a failed Job that was deleted. */
function deniesFailure({ gitJobStatus, pollingCommit }: GitRepoRecord): boolean {
  return gitJobStatus !== "Failed" && pollingCommit !== "";
}

/** Fleet names a Job after its commit, so there is at most one. A running or failed Job of an older generation counts too. */
function presentJob(view: GitRepoView, commit: string): JobRecord | null {
  let found: JobRecord | null = null;
  for (const job of view.jobs.values()) {
    if (job.commit !== commit) continue;
    if (found === null || found.outcome === "complete") found = job;
  }
  return found;
}

function endedSince({ endedJobs }: GitRepoView, count: number): readonly JobRecord[] {
  const news = Math.max(0, endedJobs.count - count);
  return news === 0 ? [] : endedJobs.recent.slice(-news);
}

function isOf(job: JobRecord, key: RolloutKey): boolean {
  return job.commit === key.commit && job.generation === key.generation && job.forceSyncGeneration === key.forceSyncGeneration;
}

function hasFailedLong({ waits }: RolloutMemory, now: number): boolean {
  return now - (waits.get("JobFailed") ?? Infinity) >= limits.jobFailedMs;
}
