import type { ReasonCode } from "./rollout.ts";

/** Reasons by importance to a reader: errors, then waits that a person chose, then work in progress, then confirmations. */
const order: readonly ReasonCode[] = [
  "NoCommit",
  "NotAccepted",
  "JobFailed",
  "BundleError",
  "NotInstalled",
  "ErrApplied",
  "GenerationNotObserved",
  "ForceSyncNotObserved",
  "JobUnfinished",
  "JobNotSeen",
  "BranchAndRevision",
  "NotReady",
  "Modified",
  "NoBundles",
  "BundlesElsewhere",
  "AwaitingVersion",
  "NoTargets",
  "DependencyWait",
  "Paused",
  "OffSchedule",
  "WaitingForValues",
  "Offline",
  "WaitApplied",
  "AwaitingAgent",
  "NotMonitored",
  "ClusterMissing",
  "OutOfSync",
  "ContentNotCurrent",
  "BundleCommit",
  "BundleNotObserved",
  "BundlePartitions",
  "BundleDeleting",
  "ClusterCommit",
  "AwaitingPoll",
  "AwaitingBranchHead",
  "Settling",
];

const ranks = new Map(order.map((code, rank) => [code, rank]));

/** Smaller is more important. */
export function rankOf(code: ReasonCode): number {
  return ranks.get(code) ?? order.length;
}
