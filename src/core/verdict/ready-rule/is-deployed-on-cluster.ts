import type { BundleDeploymentRecord } from "../../fleet/bundle-record.ts";
import { getContentId } from "../../fleet/deployment-id.ts";
import type { RolloutReach } from "../tracking/assignment.ts";
import { type Violation, type Clauses, newViolation, findViolation } from "./clause.ts";

export interface ClusterSubject {
  readonly deployment: BundleDeploymentRecord;
  readonly commit: string;
  readonly reach: RolloutReach;
}

/**
 * Rule C: one bundle runs on one cluster with the commit's content and options (fleet-facts §1.3). `status.display.state` and
 * `GetDeploymentState` do not help: they are one update behind, or Ready while all three ids are old (§1.2, W4). The order
 * matters, because the first violated clause is reported.
 */
export const clusterClauses: Clauses<ClusterSubject> = {
  notDeleting: ({ deployment }) => (deployment.deleting ? newViolation("BundleDeleting") : null),
  commit: ({ deployment, commit }) => ((deployment.commit ?? commit) === commit ? null : newViolation("ClusterCommit")),
  notPaused: ({ deployment }) => (deployment.paused && !isIdle(deployment) ? newViolation("Paused") : null),
  notOffSchedule: ({ deployment }) => (deployment.offSchedule && !isIdle(deployment) ? newViolation("OffSchedule") : null),
  notWaitingForValues: ({ deployment }) => (deployment.waitingForValues ? newViolation("WaitingForValues") : null),
  staged: ({ deployment }) => (deployment.deploymentId === deployment.stagedDeploymentId ? null : newViolation("OutOfSync")),
  // W4: later partitions get the labels at once and keep all three ids.
  content: ({ deployment }) =>
    !hasContentLabel(deployment) || getContentId(deployment) === deployment.contentName
      ? null
      : newViolation("ContentNotCurrent"),
  // W4 again, for a change of options, which no label names. If the agent still has other work, that work is reported first.
  options: ({ deployment, reach }) =>
    reach === "heldBack" && deployment.appliedDeploymentId === deployment.deploymentId ? newViolation("ContentNotCurrent") : null,
  applied: ({ deployment }) => {
    const { deploymentId, appliedDeploymentId } = deployment;
    return deploymentId !== "" && deploymentId === appliedDeploymentId ? null : explainNotApplied(deployment);
  },
  // Helm errors that are not retried: applied, not ready, Installed=False, Deployed=True (fleet-facts §2.1).
  installed: ({ deployment }) =>
    deployment.installed?.status === "False" ? newViolation("NotInstalled", deployment.installed.message) : null,
  ready: ({ deployment }) => (deployment.isReady ? null : newViolation("NotReady", getResourceMessage(deployment))),
  reached: ({ reach }) => (reach === "unknown" ? newViolation("BundlePartitions") : null),
  nonModified: ({ deployment }) => (deployment.nonModified ? null : newViolation("Modified", getResourceMessage(deployment))),
  readyCondition: ({ deployment }) =>
    deployment.ready?.status === "True" ? null : newViolation("NotReady", getResourceMessage(deployment)),
  deployedCondition: ({ deployment }) => (deployment.deployed?.status === "True" ? null : explainNotApplied(deployment)),
  // If the agent could not read the resources, its report on them is stale.
  monitoredCondition: ({ deployment }) =>
    deployment.monitored?.status === "True" ? null : newViolation("NotMonitored", deployment.monitored?.message ?? ""),
};

/** True if the agent has nothing to do, so that a pause or a schedule delays nothing. */
function isIdle({
  stagedDeploymentId,
  deploymentId,
  appliedDeploymentId,
  isReady,
  nonModified,
}: BundleDeploymentRecord): boolean {
  return stagedDeploymentId === deploymentId && deploymentId === appliedDeploymentId && isReady && nonModified;
}

/** True if the whole of rule C holds except for live resources that differ from the commit. Fleet then also reports Ready=False. */
export function isOnlyModified(subject: ClusterSubject, clauses: Clauses<ClusterSubject>): boolean {
  const { nonModified: _nonModified, readyCondition: _readyCondition, ...others } = clauses;
  return !subject.deployment.nonModified && findViolation(others, subject) === null;
}

/** True if the label `content-name` shows which content the cluster has: Fleet ≥ 0.14, not OCI, not HelmOps. */
function hasContentLabel({ contentIsManifest, contentName }: BundleDeploymentRecord): boolean {
  return contentIsManifest && contentName !== "";
}

/**
 * Recognizes a wait for a dependency. Like an error, it comes as Deployed=False and is retried every 15 s (fleet-facts §2.1).
 * Newer versions of Fleet have a separate state for it.
 */
const dependencyWait = /dependent bundle\(s\) (?:are not ready|to reach)|no bundles matching labels|waiting for dependenc/i;

function explainNotApplied({ deployed }: BundleDeploymentRecord): Violation {
  if (deployed?.status !== "False") return newViolation("WaitApplied");
  const isDependency = deployed.reason === "WaitingForDependency" || dependencyWait.test(deployed.message);
  return newViolation(isDependency ? "DependencyWait" : "ErrApplied", deployed.message);
}

/** Describes what is wrong with a resource. The `Ready` condition has the same information, but is harder to read. */
function getResourceMessage({ resourceMessage, ready }: BundleDeploymentRecord): string {
  return resourceMessage || (ready?.status === "False" ? ready.message : "");
}
