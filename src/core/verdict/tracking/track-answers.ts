import type { GitRepoView } from "../../fleet/inventory.ts";
import type { ClusterRecord } from "../../fleet/record.ts";
import { provenCheckinMs, punctualMs } from "../../fleet/checkins.ts";
import { type Broken, broken } from "../ready-rule/clause.ts";
import { type RolloutMemory, noteProgress } from "./memory.ts";
import { reasonCodes } from "../reasons/reason-codes.ts";

/** An agent checks in while Helm works. So a check-in confirms an older error only after the agent has had this long. */
export const agentWorkMs = 60_000;

/**
 * Tracks whether the agent has answered new work. A BundleDeployment's status stays the same if its agent is away, is busy, or
 * fails at the new work as it did at the old (fleet-facts §2.1). So after work is **given**, the status is stale until the agent
 * has **answered**: it changes the status, or it checks in and has had `agentWorkMs`. Until then the uid is in
 * `RolloutMemory.unanswered`.
 */
export function followAnswer(
  memory: RolloutMemory,
  { uid, cluster, isGiven, hasReported, workSinceMs }: Followed,
  now: number,
): Answer {
  const { unanswered } = memory;
  if (isGiven && !hasReported) unanswered.set(uid, cluster?.lastSeenMs ?? 0);
  const givenMs = unanswered.get(uid);
  if (givenMs === undefined) return { isOpen: false, isBack: false };
  const hasCheckedIn = cluster !== null && provenCheckinMs(cluster) > givenMs;
  const isBack = hasCheckedIn && cluster.lastSeenMs - givenMs > punctualMs(cluster);
  const mayBeBusy = isBack || (workSinceMs <= now && now < workSinceMs + agentWorkMs);
  const isOpen = !hasReported && (!hasCheckedIn || mayBeBusy);
  if (!isOpen) {
    unanswered.delete(uid);
    // An answer is progress: the clusters that waited for this one get their full deadline.
    noteProgress(memory, now);
  } else if (hasCheckedIn) {
    // The agent is online, but may still be busy. The next pass must see this check-in as new again. But that pass must not see
    // the long gap again, or it would restart the deadline. A time just before the check-in meets both needs.
    unanswered.set(uid, cluster.lastSeenMs - 1);
  }
  return { isOpen, isBack };
}

interface Answer {
  /** The status is still about the former work. */
  readonly isOpen: boolean;
  /** The agent missed a check-in. It was away, and has only just begun the work. */
  readonly isBack: boolean;
}

interface Followed {
  readonly uid: string;
  readonly cluster: ClusterRecord | null;
  /** The BundleDeployment is new, or its deploymentID has changed. */
  readonly isGiven: boolean;
  /** The agent has changed the status since the last pass. */
  readonly hasReported: boolean;
  /** Since when the agent has had the work; Infinity if it has none. */
  readonly workSinceMs: number;
}

/** Unanswered BundleDeployments whose cluster has checked in. The change log misses them, because they did not change. */
export function newlyCheckedIn({ unanswered }: RolloutMemory, view: GitRepoView): readonly string[] {
  const uids: string[] = [];
  unanswered.forEach((givenMs, uid) => {
    const deployment = view.bundleDeployments.get(uid);
    if (deployment !== undefined && provenCheckinMs(view.clusterOf(deployment)) > givenMs) uids.push(uid);
  });
  return uids;
}

/** True if the problem comes from the agent's own report in the BundleDeployment. */
export function isReportedByAgent(found: Broken | null): found is Broken {
  return found !== null && reasonCodes[found.code].work === "release";
}

/** Turns an agent's report about the former content into `AwaitingAgent`. */
export function ofFormerWork(found: Broken | null): Broken | null {
  return isReportedByAgent(found) ? broken("AwaitingAgent", found.message) : found;
}
