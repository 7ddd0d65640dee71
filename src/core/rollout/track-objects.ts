import type { GitRepoView } from "../fleet/inventory.ts";
import type { BundleDeploymentRecord, BundleRecord } from "../fleet/record.ts";
import { clusterKeyOf } from "../fleet/record-key.ts";
import { isSameValue } from "../fleet/same-record.ts";
import { type Assignment, newAssignment, noteRun, reachOf, withoutOutdatedId } from "./assignment.ts";
import { whyBundleNotCurrent } from "./is-bundle-current.ts";
import { whyNotDeployed, isOnlyModified } from "./is-deployed-on-cluster.ts";
import { isPermanent } from "./is-permanent.ts";
import { type RolloutMemory, troubleKey } from "./memory.ts";
import { type Finding, type Trouble, backdate, follow } from "./health.ts";
import { assignmentKey } from "./stored-assignments.ts";
import { followAnswer, isReportedByAgent, newlyCheckedIn, ofFormerWork } from "./track-answers.ts";

interface Pass {
  readonly memory: RolloutMemory;
  readonly view: GitRepoView;
  /** True in a process's first look at the GitRepo. The objects that it finds are neither progress nor new work. */
  readonly isFirst: boolean;
  readonly now: number;
}

/** Follows the Bundles and BundleDeployments added, changed or deleted since the last call, or all if the rollout is new. */
export function followObjects(memory: RolloutMemory, view: GitRepoView, now: number): void {
  const pass = { memory, view, isFirst: memory.trackedMs === 0, now };
  const changed = memory.version === -1 ? null : view.changes.since(memory.version);
  if (changed?.size === 0 && memory.unanswered.size === 0) return;
  const all = [memory.bundles, memory.deployments, view.bundles, view.bundleDeployments];
  const uids = new Set(changed === null ? all.flatMap((it) => [...it.keys()]) : [...changed, ...newlyCheckedIn(memory, view)]);
  for (const uid of uids) if (!view.bundles.has(uid) && !view.bundleDeployments.has(uid)) forget(memory, uid);
  for (const uid of uids) {
    const bundle = view.bundles.get(uid);
    if (bundle === undefined) continue;
    if (!isSameValue(bundle.withheld, memory.bundlesByName.get(bundle.name)?.withheld ?? null))
      for (const it of view.bundleDeployments.values()) if (it.bundleName === bundle.name) uids.add(it.uid);
    followBundle(pass, bundle);
  }
  for (const uid of uids) {
    const deployment = view.bundleDeployments.get(uid);
    if (deployment === undefined) continue;
    followDeployment(pass, withoutOutdatedId(deployment, memory.bundlesByName.get(deployment.bundleName)?.withheld ?? null));
  }
  memory.version = view.changes.version;
  if (changed === null || changed.size > 0) followCounts(memory, view, now);
}

/** A removal after the whole rule held (a cluster that leaves) does not belong to the rollout. */
function forget(memory: RolloutMemory, uid: string): void {
  const { bundles, bundlesByName, deployments, removed } = memory;
  const place = deployments.get(uid)?.place;
  if (place !== undefined && !memory.hasMetRule) {
    removed.clusters.set(clusterKeyOf(place), place);
    removed.bundles.add(place.bundleName);
  }
  // A removal restarts the settle time, also while other BundleDeployments are missing (missing-deployments.ts).
  if (deployments.delete(uid) && !memory.hasAllDeployments) memory.countedMs = Infinity;
  memory.unanswered.delete(uid);
  if (bundles.delete(uid)) for (const [name, it] of bundlesByName) if (it.uid === uid) bundlesByName.delete(name);
}

function followBundle(pass: Pass, bundle: BundleRecord): void {
  const { memory } = pass;
  const commit = memory.key?.commit ?? "";
  const label = bundle.commit ?? commit;
  const generation = String(bundle.generation);
  const seen = { uid: bundle.uid, name: bundle.name, wantedId: generation, givenId: generation, label };
  const { assignment, isNewWork, trouble } = assign(pass, memory.bundles.get(bundle.uid), seen);
  memory.bundles.set(bundle.uid, assignment);
  memory.bundlesByName.set(bundle.name, bundle);
  const { health } = assignment;
  const found = whyBundleNotCurrent({ bundle, commit: label }, memory.rule.bundle);
  const message = found?.message ?? "";
  // An error stays in the status until the controller has looked at a fix. So only a new text is known to be the commit's.
  const isFresh = message !== health.message || (!isNewWork && health.permanentMs !== Infinity);
  const isOwn = bundle.observedGeneration !== bundle.generation && isFresh;
  followLabel(pass, assignment, whyBundleNotCurrent({ bundle, commit }, memory.rule.bundle)?.code !== "BundleCommit");
  followHealth(pass, assignment, { found, isSound: found === null, isNewWork, isPermanent: isOwn && isPermanent(message) });
  if (trouble !== undefined) backdate(health, trouble);
}

function followDeployment(pass: Pass, deployment: BundleDeploymentRecord): void {
  const { memory, view, isFirst, now } = pass;
  const { uid, bundleName, clusterNamespace, clusterName, stagedDeploymentId: wantedId, deploymentId: givenId } = deployment;
  const commit = memory.key?.commit ?? "";
  const bundle = memory.bundlesByName.get(bundleName);
  const known = memory.deployments.get(uid);
  const label = deployment.commit ?? bundle?.commit ?? commit;
  const name = `${clusterKeyOf(deployment)}/${bundleName}`;
  const { assignment, isNewWork, trouble } = assign(pass, known, { uid, name, wantedId, givenId, label });
  const { health } = assignment;
  if (known === undefined)
    memory.deployments.set(uid, Object.assign(assignment, { place: { clusterNamespace, clusterName, bundleName } }));
  // A report that is found after a restart is not a new answer of the agent.
  if (isFirst) health.reportedMs = deployment.reportedMs;
  if (trouble !== undefined && trouble.givenMs !== Infinity) memory.unanswered.set(uid, trouble.givenMs);
  health.isResourceError = deployment.resourceError;
  const { cluster: clauses } = memory.rule;
  const subject = { deployment, commit: label, reach: reachOf(assignment, deployment, bundle?.withheld ?? null) };
  const broken = whyNotDeployed(subject, clauses);
  if (broken?.code === "ErrApplied" || broken?.code === "NotInstalled")
    assignment.errorKey = assignmentKey(name, String(deployment.reportedMs));
  // New ids beside a stored report: the agent got new work while no process watched, and has not answered.
  const isGivenUnseen = isFirst && !memory.recalled.has(assignment.key) && memory.recalledErrors.has(assignment.errorKey);
  const work = { isGiven: isNewWork || isGivenUnseen, workSinceMs: (trouble ?? health).brokenMs };
  const answer = followAnswer(memory, { health, deployment, cluster: view.clusterOf(deployment), ...work }, now);
  if (answer.isBack) health.brokenMs = Infinity;
  const found = answer.isOpen ? ofFormerWork(broken) : broken;
  const isReported = isReportedByAgent(found);
  const isSound = found === null || (found.code === "Modified" && isOnlyModified(subject, clauses));
  followLabel(pass, assignment, label === commit || whyNotDeployed({ ...subject, commit }, clauses)?.code !== "ClusterCommit");
  followHealth(pass, assignment, { found, isSound, isNewWork, isPermanent: isReported && isPermanent(found.message) });
  if (trouble !== undefined && !answer.isBack) backdate(health, trouble);
  else if (isFirst && isReported && deployment.reportedMs >= memory.startedMs) backdate(health, since(deployment.reportedMs));
}

/** A problem that no process stored began at the agent's report, or earlier. */
function since(ms: number): Trouble {
  return { brokenMs: ms, codeMs: ms, errorMs: ms, permanentMs: ms, unhealthyMs: 0, givenMs: Infinity };
}

interface Seen extends Pick<Assignment, "wantedId" | "givenId"> {
  readonly uid: string;
  /** Unique among the GitRepo's objects. Unlike the uid, it survives a restore from a backup. */
  readonly name: string;
  /** The commit that the object names. Fleet writes it together with the ids. */
  readonly label: string;
}

/** Updates what an object should run. `trouble`: what an earlier process stored about an object that is new to this one. */
function assign(
  { memory, isFirst, now }: Pass,
  known: Assignment | undefined,
  { uid, name, wantedId, givenId, label }: Seen,
): { assignment: Assignment; isNewWork: boolean; trouble?: Trouble | undefined } {
  if (known !== undefined) noteRun(known, now);
  if (known?.wantedId === wantedId && known.givenId === givenId) return { assignment: known, isNewWork: false };
  const ids = { wantedId, givenId, key: assignmentKey(name, wantedId, givenId) };
  const assignment = known ?? newAssignment(ids);
  const isCurrent = label === memory.key?.commit;
  // A change after the whole rule held (a cluster that joins) does not belong to the rollout.
  const changedBy = isCurrent && memory.hasMetRule ? assignment.changedBy : label;
  if (isFirst) {
    const { trouble, ...recalled } = memory.recalled.get(ids.key) ?? { changedBy, trouble: memory.troubles.get(troubleKey(uid)) };
    return { assignment: Object.assign(assignment, recalled), isNewWork: false, trouble };
  }
  const isNewWork = known?.givenId !== givenId;
  if (known?.wantedId !== wantedId) {
    // A staged change that is taken back before the agent got it has changed nothing.
    const isTakenBack = known?.givenId === wantedId;
    assignment.changedBy = isTakenBack ? "" : changedBy;
    assignment.hasRun = false;
    if (isCurrent && !isTakenBack) assignment.staged = assignment.labelledMs === Infinity ? "withLabel" : "later";
  }
  if (isNewWork && !assignment.hasMoved) {
    memory.progressMs = now;
    assignment.health.hasBeenOk = false;
    assignment.hasMoved = known !== undefined;
  }
  return { assignment: Object.assign(assignment, ids), isNewWork };
}

function followLabel({ memory, isFirst, now }: Pass, assignment: Assignment, isLabelled: boolean): void {
  if (isLabelled && assignment.labelledMs === Infinity && !isFirst) memory.progressMs = now;
  assignment.labelledMs = isLabelled ? Math.min(assignment.labelledMs, now) : Infinity;
}

function followHealth({ memory, isFirst, now }: Pass, { health }: Assignment, finding: Finding): void {
  const wasOk = health.hasBeenOk;
  follow(health, finding, now);
  if (health.hasBeenOk && !wasOk && !isFirst) memory.progressMs = now;
}

/** Tracks whether the number of BundleDeployments matches the Bundles. A mismatch means that a cluster is not visible yet. */
function followCounts(memory: RolloutMemory, view: GitRepoView, now: number): void {
  let desired = 0;
  for (const { desiredReady } of view.bundles.values()) desired += desiredReady;
  const isEqual = desired === view.bundleDeployments.size;
  memory.countedMs = isEqual === memory.hasAllDeployments ? Math.min(memory.countedMs, now) : now;
  memory.hasAllDeployments = isEqual;
}
