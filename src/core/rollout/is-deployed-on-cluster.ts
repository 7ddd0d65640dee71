import type { BundleDeploymentRecord } from "../fleet/record.ts";
import type { Reach } from "./assignment.ts";
import { type Broken, type Clause, broken, firstBroken } from "./clause.ts";

export interface ClusterSubject {
  readonly deployment: BundleDeploymentRecord;
  readonly commit: string;
  readonly reach: Reach;
}

/**
 * Rule C: one bundle runs on one cluster with the commit's content and options (fleet-facts §1.3). `status.display.state` and
 * `GetDeploymentState` do not help: they are one update behind, or Ready while all three ids are old (W4). The order matters,
 * because the first broken clause is reported.
 */
export const clusterClauses: readonly Clause<ClusterSubject>[] = [
  {
    name: "notDeleting",
    broken: ({ deployment }) => (deployment.deleting ? broken("BundleDeleting") : null),
  },
  {
    name: "commit",
    broken: ({ deployment, commit }) => ((deployment.commit ?? commit) === commit ? null : broken("ClusterCommit")),
  },
  {
    name: "notPaused",
    broken: ({ deployment }) => (deployment.paused && !isIdle(deployment) ? broken("Paused") : null),
  },
  {
    name: "notOffSchedule",
    broken: ({ deployment }) => (deployment.offSchedule && !isIdle(deployment) ? broken("OffSchedule") : null),
  },
  {
    name: "notWaitingForValues",
    broken: ({ deployment }) => (deployment.waitingForValues ? broken("WaitingForValues") : null),
  },
  {
    name: "staged",
    broken: ({ deployment }) => (deployment.deploymentId === deployment.stagedDeploymentId ? null : broken("OutOfSync")),
  },
  {
    // W4: later partitions get the labels at once and keep all three ids.
    name: "content",
    broken: ({ deployment }) =>
      !namesContent(deployment) || deployment.deploymentId.split(":", 1)[0] === deployment.contentName
        ? null
        : broken("ContentNotCurrent"),
  },
  {
    // W4 again: no label names the options. An agent that still has other work reports on that first.
    name: "options",
    broken: ({ deployment, reach }) =>
      reach === "withheld" && deployment.appliedDeploymentId === deployment.deploymentId ? broken("ContentNotCurrent") : null,
  },
  {
    name: "applied",
    broken: ({ deployment }) => {
      const { deploymentId, appliedDeploymentId } = deployment;
      return deploymentId !== "" && deploymentId === appliedDeploymentId ? null : notApplied(deployment);
    },
  },
  {
    // Helm errors that are not retried: applied, not ready, Installed=False, Deployed=True (fleet-facts §2.1).
    name: "installed",
    broken: ({ deployment }) =>
      deployment.installed?.status === "False" ? broken("NotInstalled", deployment.installed.message) : null,
  },
  {
    name: "ready",
    broken: ({ deployment }) => (deployment.isReady ? null : broken("NotReady", resourceText(deployment))),
  },
  {
    name: "reached",
    broken: ({ reach }) => (reach === "unknown" ? broken("BundlePartitions") : null),
  },
  {
    name: "nonModified",
    broken: ({ deployment }) => (deployment.nonModified ? null : broken("Modified", resourceText(deployment))),
  },
  {
    name: "readyCondition",
    broken: ({ deployment }) => (deployment.ready?.status === "True" ? null : broken("NotReady", resourceText(deployment))),
  },
  {
    name: "deployedCondition",
    broken: ({ deployment }) => (deployment.deployed?.status === "True" ? null : notApplied(deployment)),
  },
  {
    // W7: the agent could not read the resources, so its report on them is stale.
    name: "monitoredCondition",
    broken: ({ deployment }) =>
      deployment.monitored?.status === "True" ? null : broken("NotMonitored", deployment.monitored?.message ?? ""),
  },
];

/** True if the agent has nothing to do, so that a pause or a schedule holds nothing back. */
function isIdle({
  stagedDeploymentId,
  deploymentId,
  appliedDeploymentId,
  isReady,
  nonModified,
}: BundleDeploymentRecord): boolean {
  return stagedDeploymentId === deploymentId && deploymentId === appliedDeploymentId && isReady && nonModified;
}

/** The clauses that break if only live resources differ. Fleet then also reports Ready=False. */
const modifiedClauseNames: ReadonlySet<string> = new Set(["nonModified", "readyCondition"]);

/** The first thing that keeps the content from running there; null if nothing does. */
export function whyNotDeployed(subject: ClusterSubject, clauses = clusterClauses): Broken | null {
  return firstBroken(clauses, subject);
}

/** True if the whole of rule C holds except for live resources that differ from the commit. */
export function isOnlyModified(subject: ClusterSubject, clauses = clusterClauses): boolean {
  return (
    !subject.deployment.nonModified &&
    clauses.every((clause) => modifiedClauseNames.has(clause.name) || clause.broken(subject) === null)
  );
}

/** True if the label `content-name` shows which content the cluster has: Fleet ≥ 0.14, not OCI, not HelmOps. */
function namesContent({ contentIsManifest, contentName }: BundleDeploymentRecord): boolean {
  return contentIsManifest && contentName !== "";
}

/**
 * Recognizes a wait for a dependency. Like an error, it comes as Deployed=False and is retried every 15 s (fleet-facts §2.1).
 * Newer versions of Fleet have a separate state for it.
 */
const dependency = /dependent bundle\(s\) are not ready|no bundles matching labels|waiting for dependenc/i;

function notApplied({ deployed }: BundleDeploymentRecord): Broken {
  if (deployed?.status !== "False") return broken("WaitApplied");
  const isDependency = deployed.reason === "WaitingForDependency" || dependency.test(deployed.message);
  return broken(isDependency ? "DependencyWait" : "ErrApplied", deployed.message);
}

/** Prefers the resource's message: the condition's text says the same, but is harder to read. */
function resourceText({ resourceMessage, ready }: BundleDeploymentRecord): string {
  return resourceMessage || (ready?.status === "False" ? ready.message : "");
}
