import type { GitRepoRecord } from "../../fleet/record.ts";
import { type Clauses, newViolation } from "./clause.ts";

/** The last seen state of the Job that writes the commit's bundles. */
export type JobOutcome = "notSeen" | "unfinished" | "complete" | "failed";

export interface AppliedSubject {
  readonly gitRepo: GitRepoRecord;
  /** The rollout's commit. */
  readonly commit: string;
  readonly jobOutcome: JobOutcome;
  /** The error message of a failed Job. */
  readonly jobMessage: string;
  /** Replaces a missed Job: bundles exist, all are labelled with the commit, and a poll came after the rollout began. */
  readonly isAppliedWithoutJob: boolean;
  /** True if bundles exist, and all have the GitRepo's `forceSyncGeneration`. */
  readonly areBundlesForceSynced: boolean;
}

/**
 * Rule A: the commit's bundles are in the API (fleet-facts §1.3). The Job must have been seen to complete, because the GitRepo's
 * `Ready` and `gitJobStatus` prove nothing while it runs (fleet-facts §1.2, W1). A later poll and the bundles' labels can replace
 * a missed Job (a restart, a gap in the watch). They never replace a Job that was seen to fail: on Fleet 0.13 a deleted failed
 * Job leaves no trace.
 * The GitRepo's status counts only where the attempt's own Job gives no result. Fleet can overwrite a field with its previous
 * value, and `gitJobStatus` stays `Failed` for five seconds after a forced sync has deleted the failed Job (fleet-facts §1.5).
 */
export const appliedClauses: Clauses<AppliedSubject> = {
  commit: ({ gitRepo, commit }) => {
    if (commit === "") return newViolation("NoCommit", gitRepo.gitPolling?.status === "False" ? gitRepo.gitPolling.message : "");
    return gitRepo.commit === commit ? null : newViolation("NotAccepted", gitRepo.accepted?.message ?? "");
  },
  accepted: ({ gitRepo }) =>
    gitRepo.accepted?.status === "False" ? newViolation("NotAccepted", gitRepo.accepted.message) : null,
  observedGeneration: ({ gitRepo, jobOutcome }) =>
    isObserved(gitRepo) || hasEnded(jobOutcome) ? null : newViolation("GenerationNotObserved"),
  updateGeneration: ({ gitRepo, jobOutcome, areBundlesForceSynced }) =>
    gitRepo.updateGeneration === gitRepo.forceSyncGeneration || hasEnded(jobOutcome) || areBundlesForceSynced
      ? null
      : newViolation("ForceSyncNotObserved"),
  job: ({ jobOutcome, jobMessage, isAppliedWithoutJob }) => {
    if (jobOutcome === "failed") return newViolation("JobFailed", jobMessage);
    if (jobOutcome === "unfinished") return newViolation("JobUnfinished");
    return jobOutcome === "complete" || isAppliedWithoutJob ? null : newViolation("JobNotSeen");
  },
  // Do not test `Stalled`: one failed poll sets it too, until Fleet's next reconcile, which can be much later
  // (fleet-facts §2.2).
  gitJobStatus: ({ gitRepo, jobOutcome, jobMessage }) => {
    const isCurrentAttempt = jobOutcome === "failed" || (jobOutcome === "notSeen" && isObserved(gitRepo));
    return isCurrentAttempt && gitRepo.gitJobStatus === "Failed"
      ? newViolation("JobFailed", gitRepo.stalled?.message || jobMessage)
      : null;
  },
};

function isObserved({ observedGeneration, generation }: GitRepoRecord): boolean {
  return observedGeneration === generation;
}

function hasEnded(outcome: JobOutcome): boolean {
  return outcome === "complete" || outcome === "failed";
}
