import type { Assignment } from "../tracking/assignment.ts";
import { remainingTrouble } from "../tracking/earlier-trouble.ts";
import type { Adopted, Standing } from "./failure-states.ts";
import type { RolloutMemory } from "../tracking/memory.ts";
import type { Failure } from "../rollout.ts";

// Trouble belongs to the commit that had last changed the object when the trouble began.

/** Whose problem one Bundle or BundleDeployment has. */
export interface Blame {
  /** Since when its problem lasts, if that began before the commit reached it; otherwise Infinity. */
  readonly standingSinceMs: number;
  /** With `standingSinceMs`: see `Standing.causeCommit`; "" if it is not known. */
  readonly causeCommit: string;
}

const own: Blame = { standingSinceMs: Infinity, causeCommit: "" };

/** `sinceMs`: when the problem began to count for the present work; Infinity if there is none. */
export function blameOf(
  assignment: Assignment,
  { changedBy, sinceMs }: { changedBy: string; sinceMs: number },
  { key, commitMs }: RolloutMemory,
): Blame {
  if (sinceMs === Infinity) return own;
  const earlier = showsSymptom(assignment) || assignment.health.code === "Modified" ? remainingTrouble(assignment) : null;
  if (earlier !== null && earlier.commit !== key?.commit && (earlier.commit !== "" || earlier.sinceMs < commitMs))
    return { standingSinceMs: earlier.sinceMs, causeCommit: earlier.commit };
  if (changedBy === key?.commit || sinceMs >= commitMs) return own;
  return { standingSinceMs: sinceMs, causeCommit: changedBy || closedCause(assignment, key?.commit) };
}

/** An agent's retry hides its error for a moment. */
function showsSymptom({ health: { code, errorMs } }: Assignment): boolean {
  return code === "NotReady" || code === "NotInstalled" || errorMs !== Infinity;
}

/** A change that has run answers for what breaks later, but not for what someone does to the cluster or its agent. */
export function closedCause(assignment: Assignment, current: string | undefined): string {
  return showsSymptom(assignment) && assignment.givenBy !== current ? assignment.givenBy : "";
}

/** The oldest problem gives the time. The newest gives the cause, because the older ones have been reported. */
export function standingOf(failing: readonly (Blame & { readonly changedBy: string })[], memory: RolloutMemory): Standing {
  const sorted = failing.toSorted((one, other) => one.standingSinceMs - other.standingSinceMs);
  const { standingSinceMs = 0 } = sorted[0] ?? {};
  const causeCommit = sorted.findLast((it) => it.causeCommit !== "")?.causeCommit;
  return {
    standingSinceMs,
    ...(causeCommit !== undefined && { causeCommit }),
    ...(standingSinceMs >= memory.commitMs && { beganLater: true }),
    ...(failing.some((it) => it.changedBy === memory.key?.commit) && { hasOpenChange: true }),
  };
}

/** The failure as seen by a commit that answers for it. */
export function adopted({ standingSinceMs: _sinceMs, ...failure }: Failure): Failure & Adopted {
  return failure as Failure & Adopted;
}
