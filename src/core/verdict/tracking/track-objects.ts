import type { GitRepoView } from "../../fleet/git-repo-view.ts";
import type { BundleDeploymentRecord, BundleRecord } from "../../fleet/bundle-record.ts";
import { withholdsSecretValue } from "../../fleet/errors/secret-value-filter.ts";
import { getClusterKey } from "../../fleet/record-key.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import {
  type Assignment,
  newAssignment,
  recordAgentReport,
  recordHealthyRun,
  recordRedactionKey,
  recordSymptom,
  observeAssignment,
  getRolloutReach,
  updateAssignmentIds,
  restoreAssignment,
  fixOutdatedStagedId,
} from "./assignment.ts";
import { type Violation, findViolation } from "../ready-rule/clause.ts";
import { toSymptom } from "./earlier-problem.ts";
import { type StoredHealth, resumeDeadlines } from "./health.ts";
import type { ReadyRule } from "../ready-rule/ready-rule.ts";
import { type ClusterSubject, isOnlyModified } from "../ready-rule/is-deployed-on-cluster.ts";
import { isPermanentError } from "../failures/is-permanent.ts";
import { type RolloutMemory, removeTrackedObject, recordDeploymentCount, recordProgress } from "./memory.ts";
import { computeAssignmentKey, computeRedactionKey } from "./stored-assignments.ts";
import { trackAgentResponse, isReportedByAgent, listNewlyCheckedIn, maskStaleReport } from "./track-responses.ts";

// This file copies what Bundles and BundleDeployments show into their assignments (assignment.ts), before each verdict. An
// object's **label** is the commit that it names, and its **work** is the deployment id that the agent was given. **Progress**,
// such as a cluster that gets the label or becomes ready, restarts the deadline of Fleet's controllers.

interface TrackingContext {
  readonly memory: RolloutMemory;
  readonly view: GitRepoView;
  /** True in a process's first pass over the GitRepo. The objects that it finds are neither progress nor new work. */
  readonly isFirst: boolean;
  readonly now: number;
}

/** Tracks the Bundles and BundleDeployments added, changed or deleted since the last call, or all if the rollout is new. */
export function trackObjects(context: TrackingContext): void {
  const { memory, view, now } = context;
  // null means that the changes are not known, so all objects are read.
  const changed = memory.version === -1 ? null : view.changes.getChangesSince(memory.version);
  if (changed?.size === 0 && memory.awaitingAgent.size === 0) return;
  const all = [memory.bundles, memory.deployments, view.bundles, view.bundleDeployments];
  const uids = new Set(
    changed === null ? all.flatMap((it) => [...it.keys()]) : [...changed, ...listNewlyCheckedIn(memory, view)],
  );
  // Bundles are tracked before BundleDeployments, because `trackDeployment` reads `memory.bundlesByName`.
  for (const uid of uids) trackDeletion(context, uid);
  for (const uid of uids) {
    const bundle = view.bundles.get(uid);
    if (bundle === undefined) continue;
    // `heldBack` affects the verdicts on the BundleDeployments, although they have not changed.
    if (!isSameValue(bundle.heldBack, memory.bundlesByName.get(bundle.name)?.heldBack ?? null))
      for (const it of view.bundleDeployments.values()) if (it.bundleName === bundle.name) uids.add(it.uid);
    trackBundle(context, bundle);
  }
  for (const uid of uids) {
    const deployment = view.bundleDeployments.get(uid);
    if (deployment === undefined) continue;
    trackDeployment(context, fixOutdatedStagedId(deployment, memory.bundlesByName.get(deployment.bundleName)?.heldBack ?? null));
  }
  const desired = [...view.bundles.values()].reduce((sum, it) => sum + it.desiredReady, 0);
  recordDeploymentCount(memory, { version: view.changes.version, hasAll: desired === view.bundleDeployments.size }, now);
}

/** Drops an object that is gone. A BundleDeployment that leaves is progress: those that waited for it get their full deadline. */
function trackDeletion({ memory, view, now }: TrackingContext, uid: string): void {
  const tracked = memory.deployments.get(uid);
  const present = view.bundleDeployments.get(uid);
  const wasStaying = tracked !== undefined && tracked.health.code !== "BundleDeleting";
  if (wasStaying && (present === undefined || present.deleting)) recordProgress(memory, now);
  if (present === undefined && !view.bundles.has(uid)) removeTrackedObject(memory, uid);
}

function trackBundle(context: TrackingContext, bundle: BundleRecord): void {
  const { memory, isFirst, now } = context;
  const { uid, name } = bundle;
  const commit = getRolloutCommit(memory);
  const label = bundle.commit ?? commit;
  const generation = String(bundle.generation);
  const assignment = memory.bundles.get(uid) ?? newAssignment();
  memory.bundles.set(uid, assignment);
  memory.bundlesByName.set(name, bundle);
  const { isNewWork, problem } = updateAssignment(context, assignment, {
    uid,
    name,
    desiredId: generation,
    givenId: generation,
    label,
  });
  const { health } = assignment;
  const violation = findViolation(memory.rule.bundle, { bundle, commit: label });
  recordSymptom(assignment, toSymptom(violation));
  const message = violation?.message ?? "";
  // An error stays in the status until the controller has processed a fix. So only a new text is known to come from the commit.
  const isNewText = message !== health.message;
  const isAlreadyPermanent = !isNewWork && health.permanentMs !== Infinity;
  const isFromCommit = bundle.observedGeneration !== bundle.generation && (isNewText || isAlreadyPermanent);
  const isLabelled = findViolation(memory.rule.bundle, { bundle, commit })?.code !== "BundleCommit";
  const observation = {
    violation,
    isLabelled,
    isNewWork,
    isOkOrModified: violation === null,
    isPermanent: isFromCommit && isPermanentError(message),
  };
  if (observeAssignment(assignment, { ...observation, hasReconnected: false }, now) && !isFirst) recordProgress(memory, now);
  if (problem !== undefined) resumeDeadlines(health, problem);
}

function trackDeployment(context: TrackingContext, deployment: BundleDeploymentRecord): void {
  const { memory, view, isFirst, now } = context;
  const { uid, bundleName, reportedMs } = deployment;
  const { stagedDeploymentId: desiredId, deploymentId: givenId } = deployment;
  const { rule } = memory;
  const commit = getRolloutCommit(memory);
  const bundle = memory.bundlesByName.get(bundleName);
  const label = getLabelledCommit(deployment, bundle) ?? commit;
  const name = `${getClusterKey(deployment)}/${bundleName}`;
  const assignment = findOrAddAssignment(memory, deployment);
  const { isNewWork, problem } = updateAssignment(context, assignment, { uid, name, desiredId, givenId, label });
  const { health } = assignment;
  if (problem !== undefined && problem.givenMs !== Infinity) memory.awaitingAgent.set(uid, problem.givenMs);
  const subject = { deployment, commit: label, reach: getRolloutReach(assignment, deployment, bundle?.heldBack ?? null) };
  const rawViolation = findViolation(rule.cluster, subject);
  recordSymptom(assignment, toSymptom(rawViolation, deployment.otherUnreadyCount));
  recordRedactionKey(assignment, withholdsSecretValue(deployment) ? computeRedactionKey(deployment) : "");
  const errorKey = isApplyError(rawViolation) ? computeAssignmentKey(name, String(reportedMs)) : undefined;
  // A report that is found after a restart is not a new response of the agent.
  const hasReported = recordAgentReport(assignment, reportedMs, errorKey) && !isFirst;
  const isGiven = isNewWork || gotWorkUnwatched(assignment, memory);
  const work = { uid, cluster: view.getCluster(deployment), isGiven, hasReported, workSinceMs: (problem ?? health).brokenMs };
  const { isPending, hasReconnected } = trackAgentResponse(memory, work, now);
  const violation = isPending ? maskStaleReport(rawViolation) : rawViolation;
  const isReported = isReportedByAgent(violation);
  const observation = {
    violation,
    isNewWork,
    hasReconnected,
    isLabelled: countsAsLabelled(subject, commit, rule),
    isOkOrModified: isOkOrModified(violation, subject, rule),
    isPermanent: isReported && isPermanentError(violation.message),
    resources: deployment,
  };
  if (observeAssignment(assignment, observation, now) && !isFirst) recordProgress(memory, now);
  // After a restart, deadlines continue from the stored times, or else from the agent's report. An agent that has just
  // reconnected does not continue the stored times, because its deadline starts now.
  if (problem !== undefined && !hasReconnected) resumeDeadlines(health, problem);
  else if (isFirst && isReported && reportedMs >= memory.startedMs) resumeDeadlines(health, newHealthSince(reportedMs));
}

function getRolloutCommit({ key }: RolloutMemory): string {
  return key?.commit ?? "";
}

/** The commit in the BundleDeployment's label, or else in its Bundle's. The objects of a HelmOp may name none. */
function getLabelledCommit(deployment: BundleDeploymentRecord, bundle: BundleRecord | undefined): string | null | undefined {
  return deployment.commit ?? bundle?.commit;
}

function findOrAddAssignment({ deployments }: RolloutMemory, deployment: BundleDeploymentRecord): Assignment {
  const { uid, clusterNamespace, clusterName, bundleName } = deployment;
  const assignment = deployments.get(uid) ?? Object.assign(newAssignment(), { clusterNamespace, clusterName, bundleName });
  deployments.set(uid, assignment);
  return assignment;
}

function isApplyError(violation: Violation | null): boolean {
  return violation?.code === "ErrApplied" || violation?.code === "NotInstalled";
}

/**
 * True if the agent got work while no process watched, and has not responded: the ids are new, but the error is the stored one.
 */
function gotWorkUnwatched({ key, errorKey }: Assignment, { restored }: RolloutMemory): boolean {
  return restored.errorKeys.has(errorKey) && !restored.assignments.has(key);
}

/** True unless rule C waits for the BundleDeployment to get the label of `commit`. `subject.commit` is its present label. */
function countsAsLabelled(subject: ClusterSubject, commit: string, rule: ReadyRule): boolean {
  return subject.commit === commit || findViolation(rule.cluster, { ...subject, commit })?.code !== "ClusterCommit";
}

/** True if nothing is wrong with the BundleDeployment, or only that its live resources are modified. */
function isOkOrModified(violation: Violation | null, subject: ClusterSubject, rule: ReadyRule): boolean {
  return violation === null || (violation.code === "Modified" && isOnlyModified(subject, rule.cluster));
}

/** The times for a problem that no process stored. The problem began at the agent's report (`ms`) at the latest. */
function newHealthSince(ms: number): StoredHealth {
  return { brokenMs: ms, codeMs: ms, errorMs: ms, permanentMs: ms, unhealthyMs: 0, givenMs: Infinity };
}

interface ObservedIds {
  readonly uid: string;
  readonly desiredId: string;
  readonly givenId: string;
  /** Unique among the GitRepo's objects. Unlike the uid, it survives a restore from a backup. */
  readonly name: string;
  /** The commit that the object names. Fleet writes it together with the ids. */
  readonly label: string;
}

/** Updates what an object should run. `problem`: what an earlier process stored about an object that is new to this process. */
function updateAssignment(
  { memory, isFirst, now }: TrackingContext,
  assignment: Assignment,
  { uid, name, desiredId, givenId, label }: ObservedIds,
): { isNewWork: boolean; problem?: StoredHealth | undefined } {
  recordHealthyRun(assignment, now);
  const isNewWork = assignment.givenId !== givenId;
  if (!isNewWork && assignment.desiredId === desiredId) return { isNewWork };
  const ids = { desiredId, givenId, key: computeAssignmentKey(name, desiredId, givenId) };
  const isCurrent = label === getRolloutCommit(memory);
  const changedBy = findChangingCommit(memory, assignment, label);
  if (isFirst) {
    const { assignments, legacyProblems } = memory.restored;
    // If an earlier process stored assignments but not this one, the object has changed since then. If nothing was stored, the
    // object may be of any age, so no commit is known to have brought its id.
    const given = assignments.size > 0 && desiredId === givenId ? { givenBy: changedBy, givenOrder: now } : {};
    const { problem, ...restored } = assignments.get(ids.key) ?? {
      changedBy,
      ...given,
      problem: legacyProblems.get(uid.slice(0, 8)),
    };
    restoreAssignment(assignment, { ...ids, ...restored });
    return { isNewWork: false, problem };
  }
  if (updateAssignmentIds(assignment, ids, { changedBy, isCurrent, now })) recordProgress(memory, now);
  return { isNewWork };
}

/** The commit to which an object's new ids are attributed. That is usually `label`, the commit that the object names. */
function findChangingCommit(memory: RolloutMemory, assignment: Assignment, label: string): string {
  const { completedCommit, unconfirmedCommit, hasMetRule } = memory;
  const commit = getRolloutCommit(memory);
  // The rollout is complete, so new ids under its own label (a cluster that joins) are not its change.
  if (hasMetRule) return label === commit ? assignment.changedBy : label;
  // The ids come from the previous commit's Job, which may have cloned this commit.
  if (label === unconfirmedCommit) return commit;
  // Commit A was complete, and C is being rolled out. Ids with the label of B, which no rollout has counted, are attributed to C.
  const isAfterCompleted = completedCommit !== "" && label !== completedCommit && assignment.labelledMs === Infinity;
  return isAfterCompleted ? commit : label;
}
