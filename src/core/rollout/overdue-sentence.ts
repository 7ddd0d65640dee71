import type { Reason, ReasonCode } from "./rollout.ts";

/** Our own texts for overdue work, for which Fleet gives no message. */
const sentences: Partial<Record<ReasonCode, string>> = {
  GenerationNotObserved: "Fleet has not looked at the GitRepo's latest change",
  ForceSyncNotObserved: "Fleet has not taken up the forced sync",
  JobUnfinished: "the Job that applies the commit has not ended",
  JobNotSeen: "Fleet has made no Job for the commit",
  NoBundles: "the commit brought no bundles",
  BundleCommit: "the bundle still has another commit",
  BundleNotObserved: "Fleet has not processed the bundle",
  BundleDeleting: "the bundle is still being deleted",
  ClusterMissing: "a cluster has no BundleDeployment yet",
  ClusterCommit: "the cluster's BundleDeployment still has another commit",
  OutOfSync: "the rolloutStrategy holds the change back",
  ContentNotCurrent: "Fleet has not given the change to the cluster",
  WaitApplied: "see fleet-agent's log: the change is not applied",
  AwaitingAgent: "the agent has not reported on the new content",
  NotMonitored: "the agent does not report on the resources",
};

/**
 * `Fleet has not given the change to the cluster (bundle shop-web, cluster c7)`. Names no duration, so that the
 * text of a failure stays the same and is reported once.
 */
export function overdueSentence({ code, bundle, cluster, message }: Reason): string {
  const about = [bundle === "" ? "" : `bundle ${bundle}`, cluster === "" ? "" : `cluster ${cluster}`].filter((it) => it !== "");
  const place = about.length === 0 ? "" : ` (${about.join(", ")})`;
  return `${sentences[code] ?? code}${place}${message === "" ? "" : `: ${message}`}`;
}
