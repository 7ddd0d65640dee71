import type { Assignment } from "../tracking/assignment.ts";
import { getRemainingProblem } from "../tracking/earlier-problem.ts";
import type { AdoptedFailure, PreexistingFailure } from "./failure-states.ts";
import type { RolloutMemory } from "../tracking/memory.ts";
import type { Failure } from "./failure.ts";
import { noCauseCommit } from "../empty-values.ts";

// A problem is blamed on the commit that had last changed the object when the problem began. For example, commit A
// sets a wrong image tag, and B changes a ConfigMap of the same bundle. The same Deployment is still not ready, so in B's rollout
// the problem is **pre-existing**, and A is its cause.

/** Which commit is blamed for the problem of one Bundle or BundleDeployment. */
export interface Blame {
  /** When the problem began, if that was before the commit reached the object; otherwise Infinity. */
  readonly preexistingSinceMs: number;
  /** Only for a pre-existing problem: see `PreexistingFailure.causeCommit`. It may be `noCauseCommit`. */
  readonly causeCommit: string;
}

const currentCommitBlame: Blame = { preexistingSinceMs: Infinity, causeCommit: noCauseCommit };

/**
 * Decides whether an object's problem is blamed on the rollout's commit, or is pre-existing. `sinceMs`: when the problem began to
 * count for the current work; Infinity if there is no problem.
 */
export function assignBlame(
  assignment: Assignment,
  { changedBy, sinceMs }: { changedBy: string; sinceMs: number },
  { key, commitMs }: RolloutMemory,
): Blame {
  if (sinceMs === Infinity) return currentCommitBlame;
  // The object had a problem before its ids last changed, and still reports the same one.
  const earlier = showsSymptom(assignment) || assignment.health.code === "Modified" ? getRemainingProblem(assignment) : null;
  if (earlier !== null && earlier.commit !== key?.commit) {
    const hasOtherCause = earlier.commit !== noCauseCommit;
    if (hasOtherCause || earlier.sinceMs < commitMs) return { preexistingSinceMs: earlier.sinceMs, causeCommit: earlier.commit };
  }
  // The commit is blamed if it has changed the object, or if the problem began after the commit arrived.
  if (changedBy === key?.commit || sinceMs >= commitMs) return currentCommitBlame;
  return { preexistingSinceMs: sinceMs, causeCommit: changedBy || findEarlierCauseCommit(assignment, key?.commit) };
}

/** True if the object has an error or unready resources. `errorMs` is tested because a retry briefly hides the error's code. */
function showsSymptom({ health: { code, errorMs } }: Assignment): boolean {
  return code === "NotReady" || code === "NotInstalled" || errorMs !== Infinity;
}

/**
 * The earlier commit to blame if an object breaks after that commit's change has run; "" if there is none. A commit is blamed for
 * errors and unready resources, but not for what someone does to the cluster or its agent.
 */
export function findEarlierCauseCommit(assignment: Assignment, current: string | undefined): string {
  return showsSymptom(assignment) && assignment.givenBy !== current ? assignment.givenBy : "";
}

/**
 * Combines pre-existing problems. The oldest gives the time. The newest gives the cause, because older ones have been reported.
 */
export function summarizePreexisting(
  failing: readonly (Blame & { readonly changedBy: string })[],
  memory: RolloutMemory,
): PreexistingFailure {
  const sorted = failing.toSorted((one, other) => one.preexistingSinceMs - other.preexistingSinceMs);
  const { preexistingSinceMs = 0 } = sorted[0] ?? {};
  const causeCommit = sorted.findLast((it) => it.causeCommit !== noCauseCommit)?.causeCommit;
  return {
    standingSinceMs: preexistingSinceMs,
    ...(causeCommit !== undefined && { causeCommit }),
    ...(preexistingSinceMs >= memory.commitMs && { beganLater: true }),
    ...(failing.some((it) => it.changedBy === memory.key?.commit) && { hasOpenChange: true }),
  };
}

/** The failure as seen by a commit that is blamed for it. */
export function adoptFailure({ standingSinceMs: _sinceMs, ...failure }: Failure): Failure & AdoptedFailure {
  return failure as Failure & AdoptedFailure;
}
