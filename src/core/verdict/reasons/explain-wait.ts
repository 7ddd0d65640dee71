import type { BundleDeploymentRecord } from "../../fleet/bundle-record.ts";
import type { WakeTimer } from "../wake-timer.ts";
import type { Assignment } from "../tracking/assignment.ts";
import { reasonCodes } from "./reason-codes.ts";
import type { Reason } from "../rollout.ts";
import type { Verdict } from "../clusters/compute-verdict.ts";

interface WaitingDeployment {
  readonly deployment: BundleDeploymentRecord;
  readonly assignment: Assignment;
  readonly verdict: Verdict;
  /** The last check-in of the cluster's agent. */
  readonly lastSeenMs: number;
}

/** Adds to a cluster's reason what Fleet's own message omits: a Pod that blocks the fix, or an agent that has not checked in. */
export function explainWait(reason: Reason, waiting: WaitingDeployment, timer: WakeTimer): Reason {
  const statefulSet = findBlockedStatefulSet(reason, waiting);
  if (statefulSet !== undefined)
    return { ...reason, code: "NotReady", message: `${statefulSet}: a broken Pod may be blocking the update; delete the Pod` };
  // A wait has no deadline in three cases (compute-verdict.ts): a user configured it, the problem is tolerated, or the agent has
  // not checked in. The last case is found by excluding the other two.
  const { isDeadlineExempt, isTolerated = false } = waiting.verdict;
  const awaitsCheckin =
    isDeadlineExempt && !isTolerated && reasonCodes[waiting.assignment.health.code ?? reason.code].work !== "settings";
  const isNotStarted = reason.code === "WaitApplied" && reason.message === "" && waiting.verdict.status === "updating";
  const explained = isNotStarted && timer.hasPassed(reason.sinceMs + pickUpMs) ? { ...reason, message: notPickedUp } : reason;
  return awaitsCheckin ? { ...explained, checkinMs: waiting.lastSeenMs } : explained;
}

/** A running agent picks a change up in a few seconds. But an agent that waits for a Helm hook shows nothing for longer. */
const pickUpMs = 60_000;
const notPickedUp = "the cluster has not picked up the change or is still installing it";

/** A report that is this much older than the new work is about a Pod that is not just starting, even if the clocks differ a little. */
const brokenBeforeMs = 60_000;

/**
 * The StatefulSet whose broken Pod may block a fix. A StatefulSet replaces no Pod while a Pod is not ready, not even the broken
 * Pod. So the fix is applied, and the agent's report does not change. This is not certain: the report also stays if the fix fails
 * in the same way under `podManagementPolicy: Parallel`, which Fleet does not show.
 */
function findBlockedStatefulSet({ code, message }: Reason, { deployment, assignment }: WaitingDeployment): string | undefined {
  if (code !== "AwaitingAgent" && code !== "NotReady") return undefined;
  const isChangeApplied = assignment.staged !== "no" && deployment.appliedDeploymentId === deployment.deploymentId;
  const isReportRecent = deployment.reportedMs + brokenBeforeMs > assignment.health.brokenMs;
  if (!isChangeApplied || isReportRecent) return undefined;
  return /^(StatefulSet \S+): (?:Ready|Replicas): \d+\/\d+$/.exec(message)?.[1];
}
