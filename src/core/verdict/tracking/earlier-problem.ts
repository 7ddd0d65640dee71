import { hash } from "node:crypto";
import type { Violation } from "../ready-rule/clause.ts";
import type { ObjectHealth } from "./health.ts";

// New work restarts every deadline, because it may be the fix. This file keeps the problem from before the new work, so that the
// right commit is blamed if the work fixes nothing.

/** What an object reports, without the parts that change by themselves. The texts are hashes, so they can be stored. */
export interface Symptom {
  /** The resource that is not ready. For an error, this equals `text`. */
  readonly subject: number;
  readonly text: number;
  /** How many more resources are not ready. */
  readonly others: number;
}

/** The problem that an object had when it got new work. */
export interface EarlierProblem extends Symptom {
  readonly sinceMs: number;
  /** The commit that had last changed the object when the problem began; "" if that is not known. */
  readonly commit: string;
}

/** Pods of a change that has never run may just be starting for this long. */
const startingMs = 60_000;

const timestamps = /\d{4}-\d\d-\d\dT[\d:.]+/g;
/** Counts of Pods, such as `0/1`, change with each round of a crash loop. */
const podCounts = /\d{1,9}\/\d{1,9}/g;
/** After ten minutes, Kubernetes shows this message for new Pods that are still not ready. */
const progressDeadline = /(?:ReplicaSet "[^"]{0,300}" has timed out progressing, )?Progress deadline exceeded/;

/** null unless the violation is an error, or a resource that is not ready or is modified. */
export function toSymptom(violation: Violation | null, others = 0): Symptom | null {
  if (
    violation?.code === "ErrApplied" ||
    violation?.code === "NotInstalled" ||
    violation?.code === "BundleError" ||
    violation?.code === "Modified"
  ) {
    const text = hashToNumber(violation.message.replaceAll(timestamps, ""));
    return { subject: text, text, others: 0 };
  }
  if (violation?.code !== "NotReady") return null;
  const [resource = "", ...details] = violation.message.split(": ");
  const normalized = details
    .join()
    .replace(progressDeadline, "new Pods are not ready")
    .replaceAll(timestamps, "")
    .replaceAll(podCounts, "");
  return { subject: hashToNumber(resource), text: hashToNumber(normalized), others };
}

function hashToNumber(text: string): number {
  return Number.parseInt(hash("sha1", text, "hex").slice(0, 7), 16);
}

interface ProblemState {
  readonly health: ObjectHealth;
  readonly hasRun: boolean;
  readonly symptom: Symptom | null;
  readonly earlier: EarlierProblem | null;
}

/** The earlier problem of an object that is about to get new work. `commit` gave it the work that it has had until now. */
export function captureEarlierProblem(state: ProblemState, commit: string, now: number): EarlierProblem | null {
  const { health, hasRun, symptom, earlier } = state;
  // The recorded problem stays if the object has reported nothing since, or still reports the same problem.
  if (symptom === null || getRemainingProblem(state) !== null) return earlier;
  const sinceMs = Math.min(health.errorMs === Infinity ? health.brokenMs : health.errorMs, now);
  const isError = health.errorMs !== Infinity || health.code === "NotInstalled";
  const mayBeStarting = !isError && !hasRun && now - sinceMs < startingMs;
  // No commit is blamed for drift.
  return mayBeStarting ? earlier : { ...symptom, sinceMs, commit: health.code === "Modified" ? "" : commit };
}

/**
 * Drops the earlier problem if the same resource reports a different text. The new work has then touched the resource, and is
 * blamed for whatever the resource reports from then on.
 */
export function updateEarlierProblem(earlier: EarlierProblem | null, symptom: Symptom | null): EarlierProblem | null {
  return symptom?.subject === earlier?.subject && symptom?.text !== earlier?.text ? null : earlier;
}

/** The earlier problem, if the object's last report shows the same problem and nothing more. */
export function getRemainingProblem({ symptom, earlier }: ProblemState): EarlierProblem | null {
  if (symptom === null || earlier === null) return null;
  return symptom.subject === earlier.subject && symptom.others <= earlier.others ? earlier : null;
}
