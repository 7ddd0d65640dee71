import type { GitRepoRecord } from "../../fleet/record.ts";
import { type Clauses, newViolation } from "./clause.ts";

/** With a longer polling interval than this, a confirming poll would never come in time (fleet-facts §1.3). */
const confirmingPollMaxMs = 60_000;

export interface ConfirmedSubject {
  readonly gitRepo: GitRepoRecord;
  readonly commit: string;
  /** Since when it is known that the branch's head was still the commit after rule A first held; Infinity if it is not known. */
  readonly confirmedMs: number;
  /** After rule A first held, the host reported another commit as the branch's head, and Fleet may be about to pick it up. */
  readonly isHeadMoved: boolean;
}

/**
 * Confirmation: the Job clones the branch's head, not the commit that it is named after. So the deployed content is that commit
 * only if the commit was still the head afterwards (fleet-facts §1.3).
 */
export const confirmedClauses: Clauses<ConfirmedSubject> = {
  // A commit that is cloned by its SHA needs no confirmation.
  poll: ({ gitRepo, confirmedMs }) =>
    confirmedMs !== Infinity || isPollingOffOrSlow(gitRepo) || isSha(gitRepo.revision) ? null : newViolation("AwaitingPoll"),
  branchHead: ({ confirmedMs, isHeadMoved }) =>
    confirmedMs === Infinity && isHeadMoved ? newViolation("AwaitingBranchHead") : null,
  // With both set, Fleet always labels with the revision but deploys the branch's head.
  branchAndRevision: ({ gitRepo }) =>
    gitRepo.branch !== "" && gitRepo.revision !== "" ? newViolation("BranchAndRevision") : null,
  // After a revision changes, a Job may be named after the old commit until the next poll (fleet-facts §1.5).
  revision: ({ gitRepo, commit }) =>
    isSha(gitRepo.revision) && gitRepo.revision !== commit ? newViolation("AwaitingPoll") : null,
};

/** True if polling is off or slow (hourly with a webhook). No confirming poll would come in time, so only the settle time protects. */
export function isPollingOffOrSlow({ pollingDisabled, pollingIntervalMs }: GitRepoRecord): boolean {
  return pollingDisabled || pollingIntervalMs > confirmingPollMaxMs;
}

/** Fleet treats 40 or 64 hex digits as a commit without querying the remote (fleet-facts §1.4). */
export function isSha(revision: string): boolean {
  return /^(?:[0-9a-f]{40}|[0-9a-f]{64})$/.test(revision);
}
