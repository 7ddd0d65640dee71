import type { GitRepoView } from "../../fleet/inventory.ts";
import type { BundleDeploymentRecord, BundleRecord } from "../../fleet/record.ts";
import { clusterKeyOf } from "../../fleet/record-key.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import {
  type Assignment,
  newAssignment,
  noteReport,
  noteRun,
  noteSymptom,
  observe,
  reachOf,
  reassign,
  recall,
  withoutOutdatedId,
} from "./assignment.ts";
import { type Broken, firstBroken } from "../ready-rule/clause.ts";
import { symptomOf } from "./earlier-trouble.ts";
import { type StoredHealth, resumeDeadlines } from "./health.ts";
import type { ReadyRule } from "../ready-rule/ready-rule.ts";
import { type ClusterSubject, isOnlyModified } from "../ready-rule/is-deployed-on-cluster.ts";
import { isPermanent } from "../failures/is-permanent.ts";
import { type RolloutMemory, forgetObject, noteCounted, noteProgress } from "./memory.ts";
import { assignmentKey } from "./stored-assignments.ts";
import { followAnswer, isReportedByAgent, newlyCheckedIn, ofFormerWork } from "./track-answers.ts";

interface Pass {
  readonly memory: RolloutMemory;
  readonly view: GitRepoView;
  /** True in a process's first pass over the GitRepo. The objects that it finds are neither progress nor new work. */
  readonly isFirst: boolean;
  readonly now: number;
}

/** Follows the Bundles and BundleDeployments added, changed or deleted since the last call, or all if the rollout is new. */
export function followObjects(pass: Pass): void {
  const { memory, view, now } = pass;
  const changed = memory.version === -1 ? null : view.changes.since(memory.version);
  if (changed?.size === 0 && memory.unanswered.size === 0) return;
  const all = [memory.bundles, memory.deployments, view.bundles, view.bundleDeployments];
  const uids = new Set(changed === null ? all.flatMap((it) => [...it.keys()]) : [...changed, ...newlyCheckedIn(memory, view)]);
  for (const uid of uids) followDeletion(pass, uid);
  for (const uid of uids) {
    const bundle = view.bundles.get(uid);
    if (bundle === undefined) continue;
    if (!isSameValue(bundle.heldBack, memory.bundlesByName.get(bundle.name)?.heldBack ?? null))
      for (const it of view.bundleDeployments.values()) if (it.bundleName === bundle.name) uids.add(it.uid);
    followBundle(pass, bundle);
  }
  for (const uid of uids) {
    const deployment = view.bundleDeployments.get(uid);
    if (deployment === undefined) continue;
    followDeployment(pass, withoutOutdatedId(deployment, memory.bundlesByName.get(deployment.bundleName)?.heldBack ?? null));
  }
  const desired = [...view.bundles.values()].reduce((sum, it) => sum + it.desiredReady, 0);
  noteCounted(memory, { version: view.changes.version, hasAll: desired === view.bundleDeployments.size }, now);
}

/** Forgets an object that is gone. A BundleDeployment that leaves is progress: those that waited for it get their full deadline. */
function followDeletion({ memory, view, now }: Pass, uid: string): void {
  const [known, present] = [memory.deployments.get(uid), view.bundleDeployments.get(uid)];
  const wasStaying = known !== undefined && known.health.code !== "BundleDeleting";
  if (wasStaying && (present === undefined || present.deleting)) noteProgress(memory, now);
  if (present === undefined && !view.bundles.has(uid)) forgetObject(memory, uid);
}

function followBundle(pass: Pass, bundle: BundleRecord): void {
  const { memory, isFirst, now } = pass;
  const { uid, name } = bundle;
  const commit = rolloutCommit(memory);
  const label = bundle.commit ?? commit;
  const generation = String(bundle.generation);
  const assignment = memory.bundles.get(uid) ?? newAssignment();
  memory.bundles.set(uid, assignment);
  memory.bundlesByName.set(name, bundle);
  const { isNewWork, trouble } = assign(pass, assignment, { uid, name, wantedId: generation, givenId: generation, label });
  const { health } = assignment;
  const found = firstBroken(memory.rule.bundle, { bundle, commit: label });
  noteSymptom(assignment, symptomOf(found));
  const message = found?.message ?? "";
  // An error stays in the status until the controller has processed a fix. So only a new text is known to come from the commit.
  const isFresh = message !== health.message || (!isNewWork && health.permanentMs !== Infinity);
  const isOwn = bundle.observedGeneration !== bundle.generation && isFresh;
  const isLabelled = firstBroken(memory.rule.bundle, { bundle, commit })?.code !== "BundleCommit";
  const finding = { found, isLabelled, isNewWork, isSound: found === null, isPermanent: isOwn && isPermanent(message) };
  if (observe(assignment, { ...finding, isBack: false }, now) && !isFirst) noteProgress(memory, now);
  if (trouble !== undefined) resumeDeadlines(health, trouble);
}

function followDeployment(pass: Pass, deployment: BundleDeploymentRecord): void {
  const { memory, view, isFirst, now } = pass;
  const { uid, bundleName, reportedMs } = deployment;
  const { stagedDeploymentId: wantedId, deploymentId: givenId } = deployment;
  const { rule } = memory;
  const commit = rolloutCommit(memory);
  const bundle = memory.bundlesByName.get(bundleName);
  const label = commitNamedBy(deployment, bundle) ?? commit;
  const name = `${clusterKeyOf(deployment)}/${bundleName}`;
  const assignment = findOrAddAssignment(memory, deployment);
  const { isNewWork, trouble } = assign(pass, assignment, { uid, name, wantedId, givenId, label });
  const { health } = assignment;
  if (trouble !== undefined && trouble.givenMs !== Infinity) memory.unanswered.set(uid, trouble.givenMs);
  const subject = { deployment, commit: label, reach: reachOf(assignment, deployment, bundle?.heldBack ?? null) };
  const broken = firstBroken(rule.cluster, subject);
  noteSymptom(assignment, symptomOf(broken, deployment.otherUnreadyCount));
  const errorKey = isApplyError(broken) ? assignmentKey(name, String(reportedMs)) : undefined;
  // A report that is found after a restart is not a new answer of the agent.
  const hasReported = noteReport(assignment, reportedMs, errorKey) && !isFirst;
  const isGiven = isNewWork || gotWorkUnwatched(assignment, memory);
  const work = { uid, cluster: view.clusterOf(deployment), isGiven, hasReported, workSinceMs: (trouble ?? health).brokenMs };
  const { isOpen, isBack } = followAnswer(memory, work, now);
  const found = isOpen ? ofFormerWork(broken) : broken;
  const isReported = isReportedByAgent(found);
  const finding = {
    found,
    isNewWork,
    isBack,
    isLabelled: countsAsLabelled(subject, commit, rule),
    isSound: isSound(found, subject, rule),
    isPermanent: isReported && isPermanent(found.message),
    resources: deployment,
  };
  if (observe(assignment, finding, now) && !isFirst) noteProgress(memory, now);
  if (trouble !== undefined && !isBack) resumeDeadlines(health, trouble);
  else if (isFirst && isReported && reportedMs >= memory.startedMs) resumeDeadlines(health, since(reportedMs));
}

function rolloutCommit({ key }: RolloutMemory): string {
  return key?.commit ?? "";
}

/** The commit in the BundleDeployment's label, or else in its Bundle's. The objects of a HelmOp may name none. */
function commitNamedBy(deployment: BundleDeploymentRecord, bundle: BundleRecord | undefined): string | null | undefined {
  return deployment.commit ?? bundle?.commit;
}

function findOrAddAssignment({ deployments }: RolloutMemory, deployment: BundleDeploymentRecord): Assignment {
  const { uid, clusterNamespace, clusterName, bundleName } = deployment;
  const assignment = deployments.get(uid) ?? Object.assign(newAssignment(), { clusterNamespace, clusterName, bundleName });
  deployments.set(uid, assignment);
  return assignment;
}

function isApplyError(broken: Broken | null): boolean {
  return broken?.code === "ErrApplied" || broken?.code === "NotInstalled";
}

/** True if the agent got work while no process watched, and has not answered: the ids are new, but the error is the stored one. */
function gotWorkUnwatched({ key, errorKey }: Assignment, { recalled }: RolloutMemory): boolean {
  return recalled.errorKeys.has(errorKey) && !recalled.assignments.has(key);
}

/** True unless rule C waits for the BundleDeployment to get the label of `commit`. `subject.commit` is its present label. */
function countsAsLabelled(subject: ClusterSubject, commit: string, rule: ReadyRule): boolean {
  return subject.commit === commit || firstBroken(rule.cluster, { ...subject, commit })?.code !== "ClusterCommit";
}

/** True if nothing is wrong with the BundleDeployment, or only that its live resources are modified. */
function isSound(found: Broken | null, subject: ClusterSubject, rule: ReadyRule): boolean {
  return found === null || (found.code === "Modified" && isOnlyModified(subject, rule.cluster));
}

/** The times for a problem that no process stored. The problem began at the agent's report (`ms`) at the latest. */
function since(ms: number): StoredHealth {
  return { brokenMs: ms, codeMs: ms, errorMs: ms, permanentMs: ms, unhealthyMs: 0, givenMs: Infinity };
}

interface Seen {
  readonly uid: string;
  readonly wantedId: string;
  readonly givenId: string;
  /** Unique among the GitRepo's objects. Unlike the uid, it survives a restore from a backup. */
  readonly name: string;
  /** The commit that the object names. Fleet writes it together with the ids. */
  readonly label: string;
}

/** Updates what an object should run. `trouble`: what an earlier process stored about an object that is new to this process. */
function assign(
  { memory, isFirst, now }: Pass,
  assignment: Assignment,
  { uid, name, wantedId, givenId, label }: Seen,
): { isNewWork: boolean; trouble?: StoredHealth | undefined } {
  noteRun(assignment, now);
  const isNewWork = assignment.givenId !== givenId;
  if (!isNewWork && assignment.wantedId === wantedId) return { isNewWork };
  const ids = { wantedId, givenId, key: assignmentKey(name, wantedId, givenId) };
  const commit = rolloutCommit(memory);
  const isCurrent = label === commit;
  // Work that no rollout has counted passes to the next commit (`carryOver`), also if it is seen only after that commit.
  const { completedCommit } = memory;
  const isOfLaterCommit = completedCommit !== "" && label !== completedCommit && assignment.labelledMs === Infinity;
  const author = (label === memory.unconfirmedCommit || isOfLaterCommit) && !memory.hasMetRule ? commit : label;
  // A change after the whole rule held (a cluster that joins) does not belong to the rollout.
  const changedBy = isCurrent && memory.hasMetRule ? assignment.changedBy : author;
  if (isFirst) {
    const { assignments, troubles } = memory.recalled;
    // An object that an earlier process did not know has changed since. Without such a process, the object may be of any age.
    const given = assignments.size > 0 && wantedId === givenId ? { givenBy: changedBy, givenOrder: now } : {};
    const { trouble, ...recalled } = assignments.get(ids.key) ?? { changedBy, ...given, trouble: troubles.get(uid.slice(0, 8)) };
    recall(assignment, { ...ids, ...recalled });
    return { isNewWork: false, trouble };
  }
  if (reassign(assignment, ids, { changedBy, isCurrent, now })) noteProgress(memory, now);
  return { isNewWork };
}
