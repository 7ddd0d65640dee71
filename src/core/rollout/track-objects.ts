import type { GitRepoView } from "../fleet/inventory.ts";
import type { BundleDeploymentRecord, BundleRecord } from "../fleet/record.ts";
import { whyBundleNotCurrent, partitionClauseNames } from "./is-bundle-current.ts";
import { whyNotDeployed, isOnlyModified } from "./is-deployed-on-cluster.ts";
import { type RolloutMemory, troubleKey } from "./memory.ts";
import { type Health, follow, newHealth } from "./health.ts";
import { followAnswer, reportedByAgent, newlyCheckedIn, ofFormerWork } from "./track-answers.ts";

/** Follows the Bundles and BundleDeployments added, changed or deleted since the last call, or all if the rollout is new. */
export function followObjects(memory: RolloutMemory, view: GitRepoView, now: number): void {
  const changed = memory.version === -1 ? null : view.changes.since(memory.version);
  if (changed === null) followAll(memory, view, now);
  else for (const uid of new Set([...changed, ...newlyCheckedIn(memory, view)])) followOne(memory, { view, uid }, now);
  memory.version = view.changes.version;
  if (changed === null || changed.size > 0) followCounts(memory, view, now);
}

function followAll(memory: RolloutMemory, view: GitRepoView, now: number): void {
  // After a start or restart there is nothing to compare with, so the first objects seen are not changes.
  const isBaseline = memory.deployments.size === 0;
  for (const uid of memory.bundles.keys()) if (!view.bundles.has(uid)) memory.bundles.delete(uid);
  for (const uid of memory.deployments.keys()) if (!view.bundleDeployments.has(uid)) forgetDeployment(memory, uid);
  for (const bundle of view.bundles.values()) followBundle(memory, bundle, now);
  for (const deployment of view.bundleDeployments.values()) followDeployment(memory, { view, deployment, isBaseline }, now);
}

function followOne(memory: RolloutMemory, { view, uid }: { view: GitRepoView; uid: string }, now: number): void {
  const bundle = view.bundles.get(uid);
  const deployment = view.bundleDeployments.get(uid);
  if (bundle !== undefined) followBundle(memory, bundle, now);
  else if (deployment !== undefined) followDeployment(memory, { view, deployment, isBaseline: false }, now);
  else if (!memory.bundles.delete(uid)) forgetDeployment(memory, uid);
}

function forgetDeployment(memory: RolloutMemory, uid: string): void {
  memory.unanswered.delete(uid);
  if (memory.deployments.delete(uid)) noteChanged(memory);
}

function followBundle(memory: RolloutMemory, bundle: BundleRecord, now: number): void {
  const known = memory.bundles.get(bundle.uid);
  const health = known ?? open(memory.bundles, { memory, uid: bundle.uid, deploymentId: "" }, now);
  const subject = { bundle, commit: memory.key?.commit ?? "" };
  const found = whyBundleNotCurrent(subject, memory.rule.bundle);
  const isSound =
    found === null || memory.rule.bundle.every((it) => partitionClauseNames.has(it.name) || it.broken(subject) === null);
  const wasOk = health.hasBeenOk;
  follow(health, { found, isSound, isNewWork: false }, now);
  if (known === undefined) backdate(memory, { health, uid: bundle.uid, reportedMs: 0 }, now);
  if (health.hasBeenOk && !wasOk) memory.progressMs = now;
}

function followDeployment(
  memory: RolloutMemory,
  { view, deployment, isBaseline }: { view: GitRepoView; deployment: BundleDeploymentRecord; isBaseline: boolean },
  now: number,
): void {
  const { deployments, rule } = memory;
  const { uid, deploymentId } = deployment;
  const known = deployments.get(uid);
  const health = known ?? open(deployments, { memory, uid, deploymentId }, now);
  // A report that is found after a restart is not a new answer of the agent.
  if (known === undefined && isBaseline) health.reportedMs = deployment.reportedMs;
  const hasMoved = health.deploymentId !== deploymentId;
  if (hasMoved && !health.hasMoved) memory.progressMs = now;
  health.hasMoved ||= hasMoved;
  health.deploymentId = deploymentId;
  health.isResourceError = deployment.resourceError;
  const subject = { deployment, commit: memory.key?.commit ?? "" };
  const isGiven = hasMoved || (known === undefined && !isBaseline);
  if (isGiven) noteChanged(memory);
  const answer = followAnswer(memory, { health, deployment, cluster: view.clusterOf(deployment), isGiven });
  if (answer === "back") health.brokenMs = Infinity;
  const broken = whyNotDeployed(subject, rule.cluster);
  const found = answer === "open" ? ofFormerWork(broken) : broken;
  const isSound = found === null || (found.code === "Modified" && isOnlyModified(subject, rule.cluster));
  const wasOk = health.hasBeenOk;
  follow(health, { found, isSound, isNewWork: hasMoved }, now);
  const reportedMs = found !== null && reportedByAgent.has(found.code) ? deployment.reportedMs : 0;
  if (known === undefined) backdate(memory, { health, uid, reportedMs }, now);
  if (health.hasBeenOk && !wasOk) memory.progressMs = now;
}

/** Backdates a problem that is found after a restart, to the agent's report or to when an earlier process saw it. */
function backdate(
  { startedMs, troubles }: RolloutMemory,
  { health, uid, reportedMs }: { health: Health; uid: string; reportedMs: number },
  now: number,
): void {
  if (health.code === null || startedMs >= now) return;
  const sinceMs = reportedMs === 0 ? (troubles.get(troubleKey(uid))?.brokenMs ?? now) : reportedMs;
  health.codeMs = Math.min(now, Math.max(startedMs, sinceMs));
}

function open(
  healths: Map<string, Health>,
  { memory, uid, deploymentId }: { memory: RolloutMemory; uid: string; deploymentId: string },
  now: number,
): Health {
  const trouble = memory.troubles.get(troubleKey(uid));
  const health = newHealth(deploymentId, trouble);
  if (trouble !== undefined && trouble.givenMs !== null) memory.unanswered.set(uid, trouble.givenMs);
  healths.set(uid, health);
  // An object that is found after a restart is not progress.
  if (memory.trackedMs !== 0) memory.progressMs = now;
  return health;
}

/** A change after the whole rule held (a cluster that joins) does not belong to the rollout. */
function noteChanged(memory: RolloutMemory): void {
  if (!memory.hasHeld) memory.isChanged = true;
}

/** Tracks whether the number of BundleDeployments matches the Bundles. A mismatch means that a cluster is not visible yet. */
function followCounts(memory: RolloutMemory, view: GitRepoView, now: number): void {
  let desired = 0;
  for (const { desiredReady } of view.bundles.values()) desired += desiredReady;
  const isEqual = desired === view.bundleDeployments.size;
  memory.countsMs = isEqual ? Math.min(memory.countsMs, now) : Infinity;
  memory.countsBrokenMs = isEqual ? Infinity : Math.min(memory.countsBrokenMs, now);
}
