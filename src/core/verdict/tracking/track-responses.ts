import type { GitRepoView } from "../../fleet/git-repo-view.ts";
import type { ClusterRecord } from "../../fleet/record.ts";
import { getProvenCheckinMs, getCheckinGapMaxMs } from "../../fleet/checkins.ts";
import { type Violation, newViolation } from "../ready-rule/clause.ts";
import { type RolloutMemory, recordProgress } from "./memory.ts";
import { reasonCodes } from "../reasons/reason-codes.ts";

/** An agent checks in while Helm works. So a check-in confirms an older error only after the agent has had this long. */
export const agentWorkMs = 60_000;

/**
 * Tracks whether the agent has responded to new work. A BundleDeployment's status stays the same if its agent is offline, is
 * busy, or fails at the new work as it did at the old (fleet-facts §2.1). So after work is **given**, the status is stale until
 * the agent has **responded**: it changes the status, or it checks in and has had `agentWorkMs`. Until then the uid is in
 * `RolloutMemory.awaitingAgent`.
 */
export function trackAgentResponse(
  memory: RolloutMemory,
  { uid, cluster, isGiven, hasReported, workSinceMs }: AgentWork,
  now: number,
): ResponseState {
  const { awaitingAgent } = memory;
  if (isGiven && !hasReported) awaitingAgent.set(uid, cluster?.lastSeenMs ?? 0);
  const checkinBeforeWorkMs = awaitingAgent.get(uid);
  if (checkinBeforeWorkMs === undefined) return { isPending: false, hasReconnected: false };
  const hasCheckedIn = cluster !== null && getProvenCheckinMs(cluster) > checkinBeforeWorkMs;
  const hasReconnected = hasCheckedIn && cluster.lastSeenMs - checkinBeforeWorkMs > getCheckinGapMaxMs(cluster);
  const isWorkRecent = workSinceMs <= now && now < workSinceMs + agentWorkMs;
  const mayBeBusy = hasReconnected || isWorkRecent;
  const isPending = !hasReported && (!hasCheckedIn || mayBeBusy);
  if (!isPending) {
    awaitingAgent.delete(uid);
    // A response is progress: the clusters that waited for this one get their full deadline.
    recordProgress(memory, now);
  } else if (hasCheckedIn) {
    // The agent is online, but may still be busy. The next pass must see this check-in as new again. But that pass must not see
    // the long gap again, or it would restart the deadline. A time just before the check-in meets both needs.
    awaitingAgent.set(uid, cluster.lastSeenMs - 1);
  }
  return { isPending, hasReconnected };
}

interface ResponseState {
  /** The status is still about the previous work. */
  readonly isPending: boolean;
  /** The agent missed a check-in. It was offline, and has only just begun the work. */
  readonly hasReconnected: boolean;
}

interface AgentWork {
  readonly uid: string;
  readonly cluster: ClusterRecord | null;
  /** The BundleDeployment is new, or its deploymentID has changed. */
  readonly isGiven: boolean;
  /** The agent has changed the status since the last pass. */
  readonly hasReported: boolean;
  /** Since when the agent has had the work; Infinity if it has none. */
  readonly workSinceMs: number;
}

/** The BundleDeployments in `awaitingAgent` whose cluster has checked in. They did not change, so the change log misses them. */
export function listNewlyCheckedIn({ awaitingAgent }: RolloutMemory, view: GitRepoView): readonly string[] {
  const uids: string[] = [];
  awaitingAgent.forEach((checkinBeforeWorkMs, uid) => {
    const deployment = view.bundleDeployments.get(uid);
    if (deployment !== undefined && getProvenCheckinMs(view.getCluster(deployment)) > checkinBeforeWorkMs) uids.push(uid);
  });
  return uids;
}

/** True if the problem comes from the agent's own report in the BundleDeployment. */
export function isReportedByAgent(violation: Violation | null): violation is Violation {
  return violation !== null && reasonCodes[violation.code].work === "release";
}

/** Turns an agent's report about the previous content into `AwaitingAgent`. */
export function maskStaleReport(violation: Violation | null): Violation | null {
  return isReportedByAgent(violation) ? newViolation("AwaitingAgent", violation.message) : violation;
}
