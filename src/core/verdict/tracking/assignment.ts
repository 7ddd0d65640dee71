import type { BundleDeploymentRecord } from "../../fleet/bundle-record.ts";
import { getClusterKey } from "../../fleet/record-key.ts";
import type { HeldBackClusters } from "../../fleet/held-back.ts";
import { limits } from "../../limits.ts";
import { type EarlierProblem, type Symptom, updateEarlierProblem, captureEarlierProblem } from "./earlier-problem.ts";
import {
  type HealthObservation,
  type ObjectHealth,
  type StoredHealth,
  resetFirstOk,
  markEstablished,
  updateHealth,
  newHealth,
} from "./health.ts";
import { reasonCodes } from "../reasons/reason-codes.ts";

/**
 * One bundle on one cluster: what it should run, how that runs, and which commit changed it. Verdicts, counts and `changed` all
 * derive from this value. It outlives a rollout, so a commit that leaves it alone restarts no deadline and gets no blame. Only
 * the transitions in this file change it. A change is **open** while `changedBy` names its commit, and **work** is a new
 * `givenId`. A Bundle as a whole has an assignment too, with its generation in place of both ids.
 */
export type Assignment = Readonly<MutableAssignment>;

interface MutableAssignment {
  /** What the cluster should run: the staged id, which covers content and options. null until the object is first seen. */
  desiredId: string | null;
  /** The id that Fleet has given the agent to run (`spec.deploymentID`). */
  givenId: string | null;
  /** Whether the desired id is healthy on the cluster and, if not, why and since when. */
  readonly health: ObjectHealth;
  /** The commit that last changed the desired id; "" if that change ran before the rollout began. */
  changedBy: string;
  /** True once the desired id has been healthy for `limits.steadyMinMs`. The next rollout then closes the change. */
  hasRun: boolean;
  /** True once this process has seen any id healthy. */
  hasEverRun: boolean;
  /** The commit that brought the given id, also after its change was closed; "" if no commit is known to have. */
  givenBy: string;
  /** When the given id arrived. Storage keeps only the order of these times, so after a restart this is a small number. */
  givenOrder: number;
  /** The last problem that was reported about the given id; null once that id has been healthy for `limits.steadyMinMs`. */
  symptom: Symptom | null;
  /** The problem from before the given id, kept until that id has been healthy. */
  earlier: EarlierProblem | null;
  /** Since when the object has the rollout's commit as its label; Infinity if it has not. Until then the desired id is old. */
  labelledMs: number;
  /**
   * Whether the desired id changed in this rollout: together with the label, or in a later update. unconfirmed: it changed in an
   * earlier attempt at this commit, whose Job may have cloned another commit.
   */
  staged: "no" | "withLabel" | "later" | "unconfirmed";
  /** True if the given id changed in this rollout. */
  hasMoved: boolean;
  /** True if the agent had work, or failed at it, since the rollout began or this process first saw the object. */
  hasWorked: boolean;
  /** The time of the agent's last report that was seen. */
  reportedMs: number;
  /** Identifies the object and its ids in storage (stored-assignments.ts). */
  key: string;
  /** Identifies the object and its last report of an error in storage; "" if it had none. Unlike `key`, it survives new ids. */
  errorKey: string;
  /** Identifies the object in storage while a part of its errors is withheld; otherwise "". */
  redactionKey: string;
  /** A cache of the problem's stored form, so that only changed objects are serialized again. `observeAssignment` clears it. */
  problemRow: ProblemRow | undefined;
}

/** Problems with the same `group` share a row in storage. */
export interface ProblemRow {
  readonly group: string;
  readonly numbers: readonly number[];
}

/** What an earlier process stored about an object. */
export interface RestoredAssignment extends Pick<
  Assignment,
  "changedBy" | "staged" | "hasRun" | "givenBy" | "givenOrder" | "earlier"
> {
  readonly problem: StoredHealth | undefined;
}

type Ids = Pick<Assignment, "desiredId" | "givenId" | "key">;

export function newAssignment(): Assignment {
  return {
    desiredId: null,
    givenId: null,
    health: newHealth(),
    changedBy: "",
    hasRun: false,
    hasEverRun: false,
    givenBy: "",
    givenOrder: 0,
    symptom: null,
    earlier: null,
    labelledMs: Infinity,
    staged: "no",
    hasMoved: false,
    hasWorked: false,
    reportedMs: 0,
    key: "",
    errorKey: "",
    redactionKey: "",
    problemRow: undefined,
  };
}

/** Sets an object's ids in a process's first pass. The ids were there before, so they are neither new work nor progress. */
export function restoreAssignment(
  assignment: MutableAssignment,
  restored: Ids & Partial<Omit<RestoredAssignment, "problem">>,
): void {
  Object.assign(assignment, restored);
  if (assignment.hasRun) markEstablished(assignment.health);
}

/**
 * Sets new ids. A new desired id is a change that has not run yet, made by the commit `changedBy`. The exception is a staged
 * change that is reverted before the agent got it: the cluster never ran anything else, so no commit has changed the cluster.
 * Returns true if the new ids are progress. Only the first new work of a rollout counts, so that progress cannot repeat for ever.
 */
export function updateAssignmentIds(
  assignment: MutableAssignment,
  ids: Ids,
  { changedBy, isCurrent, now }: { changedBy: string; isCurrent: boolean; now: number },
): boolean {
  const isNewWork = assignment.givenId !== ids.givenId;
  if (isNewWork) {
    assignment.earlier = captureEarlierProblem(assignment, getGivenByCommit(assignment), now);
    assignment.symptom = null;
  }
  const stagedBy = assignment.changedBy;
  if (assignment.desiredId !== ids.desiredId) {
    const isReverted = assignment.givenId === ids.desiredId;
    assignment.changedBy = isReverted ? "" : changedBy;
    assignment.hasRun = false;
    if (isCurrent && !isReverted) assignment.staged = assignment.labelledMs === Infinity ? "withLabel" : "later";
  }
  if (isNewWork) {
    // If the agent gets another id than the desired one, that id is attributed to the commit of the previously staged change.
    assignment.givenBy = ids.givenId === ids.desiredId ? assignment.changedBy : stagedBy;
    assignment.givenOrder = now;
  }
  const isProgress = isNewWork && !assignment.hasMoved;
  if (isProgress) {
    resetFirstOk(assignment.health);
    // The first id of a new object replaces no other id, so it does not count as a move.
    assignment.hasMoved = assignment.givenId !== null;
  }
  Object.assign(assignment, ids);
  return isProgress;
}

/** The commit that brought the given id. For an object that was there in the first pass, only `changedBy` names a commit. */
function getGivenByCommit({ givenBy, changedBy, desiredId, givenId }: Assignment): string {
  return givenBy || (desiredId === givenId ? changedBy : "");
}

/** Records whether the desired id has been healthy. Call this before the other transitions, which can reset `okOrModifiedMs`. */
export function recordHealthyRun(assignment: MutableAssignment, now: number): void {
  if (now - assignment.health.okOrModifiedMs < limits.steadyMinMs) return;
  assignment.hasRun = true;
  assignment.hasEverRun = true;
  // Modified resources have run, but they are still a symptom.
  if (assignment.health.code === "Modified") return;
  assignment.symptom = null;
  assignment.earlier = null;
}

/** Records what the object reports, even if that may still be about its previous work. */
export function recordSymptom(assignment: MutableAssignment, symptom: Symptom | null): void {
  assignment.earlier = updateEarlierProblem(assignment.earlier, symptom);
  assignment.symptom = symptom ?? assignment.symptom;
}

/** Records the agent's report, and returns true if it is a new one. `errorKey` stays when the error ends. */
export function recordAgentReport(assignment: MutableAssignment, reportedMs: number, errorKey = assignment.errorKey): boolean {
  const isNew = reportedMs !== assignment.reportedMs;
  assignment.reportedMs = reportedMs;
  assignment.errorKey = errorKey;
  return isNew;
}

export function recordRedactionKey(assignment: MutableAssignment, key: string): void {
  assignment.redactionKey = key;
}

/**
 * Records what an object shows now. Returns true for progress: the object just got the commit's label, or is ok for the first
 * time.
 */
export function observeAssignment(
  assignment: MutableAssignment,
  observation: HealthObservation & { readonly isLabelled: boolean },
  now: number,
): boolean {
  const { health, labelledMs } = assignment;
  const { violation, isLabelled } = observation;
  const isProgress = (isLabelled && labelledMs === Infinity) || (violation === null && !health.hasBeenOk);
  assignment.labelledMs = isLabelled ? Math.min(labelledMs, now) : Infinity;
  assignment.hasWorked ||= violation !== null && reasonCodes[violation.code].isWork === true;
  assignment.problemRow = undefined;
  updateHealth(health, observation, now);
  return isProgress;
}

export function cacheProblemRow(assignment: MutableAssignment, row: ProblemRow): ProblemRow {
  assignment.problemRow = row;
  return row;
}

/** The step from one rollout to the next. `from` and `to` are their commits, which are equal for a further attempt. */
export interface RolloutTransition {
  readonly from: string;
  readonly to: string;
  /** False if the Job of `from` may have cloned `to`, or did not finish. */
  readonly isConfirmed: boolean;
  /** True if the ending rollout was a further attempt at `from`. A new `revision` begins with such an attempt. */
  readonly isRepeat: boolean;
  /** True if no rollout has counted the object's ids: they came while no process watched, or with a commit not shown yet. */
  readonly isUnseen: boolean;
}

/** Moves an assignment into the next rollout. A change that has run is closed, and one that has not run stays open. */
export function carryOverAssignment(assignment: MutableAssignment, transition: RolloutTransition): void {
  const { from, to } = transition;
  const { changedBy, hasRun, health } = assignment;
  const isReattributed = mayBelongToNextCommit(assignment, transition);
  const hasChangeRun = hasRun || health.okOrModifiedMs !== Infinity;
  if (isReattributed) {
    if (changedBy !== "" && assignment.givenBy === changedBy) assignment.givenBy = to;
    assignment.changedBy = to;
  } else if (changedBy !== to && hasChangeRun) assignment.changedBy = "";
  // The watch of BundleDeployments can be ahead of the watch of GitRepos, so the ids of `to` can be seen before its rollout.
  const wasSeenEarly = changedBy === to && !hasRun;
  if (to === from) assignment.staged = isReattributed ? "unconfirmed" : "no";
  else assignment.staged = wasSeenEarly ? "withLabel" : "no";
  assignment.labelledMs = Infinity;
  assignment.hasMoved = false;
  assignment.hasWorked = false;
}

/** True if the object's ids may have come with the commit `to`, although `changedBy` may name another commit or none. */
function mayBelongToNextCommit({ changedBy, staged }: Assignment, transition: RolloutTransition): boolean {
  const { from, isConfirmed, isRepeat, isUnseen } = transition;
  if (changedBy !== from) return isUnseen;
  // An earlier attempt at `from` made the change, so it does not matter what the last Job has cloned.
  if (isRepeat && staged === "no") return false;
  // A Job clones the branch's head. If `to` was pushed just after `from`, the Job of `from` may have deployed both.
  return !isConfirmed;
}

/**
 * Replaces an outdated staged id by the given id. Behind the partition at which Fleet stopped, an earlier commit's id can stay
 * staged on a cluster that already has the desired id (fleet-facts §1.4).
 */
export function fixOutdatedStagedId(
  deployment: BundleDeploymentRecord,
  heldBack: HeldBackClusters | null,
): BundleDeploymentRecord {
  const { stagedDeploymentId, deploymentId, appliedDeploymentId } = deployment;
  const mayBeOutdated = stagedDeploymentId !== deploymentId && deploymentId === appliedDeploymentId;
  const isOutdated = mayBeOutdated && heldBack?.current.includes(getClusterKey(deployment)) === true;
  return isOutdated ? { ...deployment, stagedDeploymentId: deploymentId } : deployment;
}

/** "reached": Fleet's rollout has come to the cluster, or has nothing for it. Otherwise the ids show nothing about the commit. */
export type RolloutReach = "reached" | "heldBack" | "unknown";

/** `heldBack` is from the Bundle's status, which can stay outdated for ever (fleet-facts §1.6). So new ids overrule it. */
export function getRolloutReach(
  { staged }: Assignment,
  deployment: BundleDeploymentRecord,
  heldBack: HeldBackClusters | null,
): RolloutReach {
  if (heldBack === null || staged === "later") return "reached";
  // An id that came with the label may be the previous commit's, if two updates were seen as one.
  if (heldBack.clusters.includes(getClusterKey(deployment))) return "heldBack";
  return heldBack.isComplete || staged === "withLabel" ? "reached" : "unknown";
}
