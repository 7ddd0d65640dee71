import { getOfflineAfterMs, offlineMinMs, getProvenCheckinMs, getMissedCheckinsMs } from "../../fleet/checkins.ts";
import type { ClusterRecord } from "../../fleet/record.ts";
import { limits } from "../../limits.ts";
import type { WakeTimer } from "../wake-timer.ts";
import { type Scope, getBundleAssignment } from "../scope.ts";
import { type ObjectHealth, getRelapseDeadlineMs, getRunningSinceMs, getStableSinceMs } from "../tracking/health.ts";
import { reasonCodes, isMissingDependency } from "../reasons/reason-codes.ts";
import { agentWorkMs } from "../tracking/track-responses.ts";
import { newClusterGraceMs } from "./new-cluster.ts";

// This file decides when the problem of one bundle on one cluster becomes a failure. An error, such as a failed Helm upgrade,
// fails after the **grace** (`errorGrace`). Unfinished work, such as Pods that are not ready, fails after `notReadyDeadline`. A
// pause never fails, and neither does a bundle whose agent is offline.

/** The verdict on one bundle on one cluster, in one scope. */
export interface Verdict {
  readonly status: "ready" | "updating" | "paused" | "offline" | "failed";
  /** Since when the bundle is ready; Infinity if it is not. */
  readonly okMs: number;
  /** The deadline has passed, and Fleet reports no error. */
  readonly isOverdue: boolean;
  /** The wait is not a failure, however long it lasts. */
  readonly isDeadlineExempt: boolean;
  /** True if the agent reports an error, even within the grace. If it is offline: the bundle had failed, or was about to. */
  readonly showsError: boolean;
  /** When the bundle failed; Infinity if it has not. */
  readonly failedMs: number;
  /** Set if the agent reports a problem that is no sign of a failure: too few Pods, or a first start on a new cluster. */
  readonly isTolerated?: true;
}

export const updatingVerdict: Verdict = {
  status: "updating",
  okMs: Infinity,
  isOverdue: false,
  isDeadlineExempt: false,
  showsError: false,
  failedMs: Infinity,
};

interface VerdictInput {
  readonly health: ObjectHealth;
  readonly bundleName: string;
  readonly cluster: ClusterRecord | null;
  readonly scope: Scope;
  /** Since when the bundle has been starting on a new cluster (new-cluster.ts); Infinity if it is not. */
  readonly startingMs?: number;
}

const waiting: Verdict = { ...updatingVerdict, isDeadlineExempt: true };
const paused: Verdict = { ...waiting, status: "paused" };
const tolerated: Verdict = { ...waiting, isTolerated: true };

/**
 * Evaluates one BundleDeployment in one scope. The agent's work has a deadline for each cluster. The work of Fleet's controllers
 * (`OutOfSync` and the like) is evaluated for the whole rollout, in find-failure.ts.
 */
export function computeVerdict(input: VerdictInput, timer: WakeTimer): Verdict {
  const { health, scope } = input;
  const { code } = health;
  if (code === null) return newReadyVerdict(getStableSinceMs(health, scope.timing));
  if (scope.modified === "ignore" && getRunningSinceMs(health) !== Infinity)
    return newReadyVerdict(getStableSinceMs(health, scope.timing, getRunningSinceMs(health)));
  if (code === "Paused") return paused;
  if (isMissingDependency(health)) return evaluateMissingDependency(input, timer);
  const { work, deadline } = reasonCodes[code];
  if (work === "settings") return waiting;
  const hasDeadlinePerCluster = deadline === "grace" || deadline === "cluster";
  if (!hasDeadlinePerCluster) return updatingVerdict;
  return evaluateAgentProblem(input, { isError: deadline === "grace" || hasApplyOrResourceError(health) }, timer);
}

/** Evaluates a problem that the agent has to solve, or that the agent reports. */
function evaluateAgentProblem(input: VerdictInput, { isError }: { isError: boolean }, timer: WakeTimer): Verdict {
  const { health, cluster, scope, startingMs = Infinity } = input;
  const { code } = health;
  // Without an error the status only means "not done". If the agent has gone offline, the resources may be ready by now.
  const isUnproven = !isError && mayHaveGoneOffline(input);
  if (isOffline(input, { isUnproven }, timer))
    return { ...waiting, status: "offline", showsError: !isUnproven && !health.isReduced };
  // The wait for the agent can end after `agentWorkMs` (track-responses.ts). No object changes then, so a wake time is needed.
  if (code === "AwaitingAgent") timer.wakeAt(health.brokenMs + agentWorkMs);
  if (health.isReduced) return tolerated;
  // This wait needs no wake time, because the agent's next check-in causes a new verdict.
  if (isUnproven) return waiting;
  if (startingMs !== Infinity && !timer.hasPassed(startingMs + newClusterGraceMs)) return tolerated;
  const deadlineMs = isError ? getErrorDeadlineMs(health, scope) : getWorkDeadlineMs(health, cluster, scope);
  const failsAtMs =
    code === "NotReady" ? Math.min(deadlineMs, getRelapseDeadlineMs(health, scope.timing.notReadyDeadlineMs)) : deadlineMs;
  if (!timer.hasPassed(failsAtMs)) return isError ? { ...updatingVerdict, showsError: true } : updatingVerdict;
  return {
    ...updatingVerdict,
    status: "failed",
    isOverdue: !isError && code !== "NotReady",
    showsError: isError,
    failedMs: failsAtMs,
  };
}

function hasApplyOrResourceError({ code, errorMs, isResourceError }: ObjectHealth): boolean {
  return errorMs !== Infinity || (code === "NotReady" && isResourceError);
}

/** True if the agent may have gone offline since the problem began, so that the problem may be over without a report. */
function mayHaveGoneOffline({ health, cluster, scope }: VerdictInput): boolean {
  const { code, hasRelapsed, brokenMs, isEstablished, outage } = health;
  // In a crash loop the agent reports each round, which shows that it is online.
  if (code === "NotReady" && hasRelapsed) return false;
  if (getProvenCheckinMs(cluster) >= brokenMs) return false;
  const isOutageOfRunningApp = code === "NotReady" && isEstablished && outage.isOn;
  if (!isOutageOfRunningApp || cluster === null) return true;
  // Such an outage counts without a check-in, unless `maxOffline` allows the cluster to be switched off.
  return scope.maxOffline !== undefined || scope.mayBeOffline?.(cluster) === true;
}

/**
 * Evaluates a bundle whose `dependsOn` matches no bundle. A dependency that exists may take any time. A missing dependency has a
 * deadline, because it is more likely a typo than late.
 */
function evaluateMissingDependency(input: VerdictInput, timer: WakeTimer): Verdict {
  const { health, scope, bundleName } = input;
  // A corrected `dependsOn` changes only the Bundle, and the agent's report stays until its next try.
  const bundleChangedMs = getBundleAssignment(scope, bundleName)?.givenOrder ?? 0;
  const sinceMs = Math.max(health.codeMs, bundleChangedMs);
  const dueMs = sinceMs + scope.timing.notReadyDeadlineMs;
  if (isOffline(input, { isUnproven: false }, timer)) return { ...waiting, status: "offline", showsError: true };
  return timer.hasPassed(dueMs) ? { ...updatingVerdict, status: "failed", showsError: true, failedMs: dueMs } : waiting;
}

function newReadyVerdict(okMs: number): Verdict {
  return { status: "ready", okMs, isOverdue: false, isDeadlineExempt: false, showsError: false, failedMs: Infinity };
}

/** When an error that began at `sinceMs` becomes a failure. An error that no retry fixes usually gets only the minimum grace. */
export function getGraceEndMs(
  { permanentMs }: ObjectHealth,
  sinceMs: number,
  { timing, memory }: Pick<Scope, "timing" | "memory">,
): number {
  const endMs = sinceMs + Math.max(timing.errorGraceMs, limits.errorGraceMinMs);
  if (timing.isErrorGraceChosen === true) return endMs;
  // If the branch has a newer commit, the Job may have cloned it, and it may have caused the error. The next poll shows whether
  // it did.
  const isCommitUncertain =
    memory.confirmedMs === Infinity && memory.branchHead !== null && memory.branchHead.sha !== memory.key?.commit;
  return isCommitUncertain ? endMs : Math.min(endMs, permanentMs + limits.errorGraceMinMs);
}

function getErrorDeadlineMs(health: ObjectHealth, scope: Scope): number {
  const { code, codeMs, errorMs } = health;
  // Helm's errors of this kind are not tried again (fleet-facts §2.1).
  if (code === "NotInstalled") return codeMs + limits.errorGraceMinMs;
  // The time in which only ignored fields differed does not shorten the grace for a missing resource.
  if (code === "Modified" && scope.modified === "ignore" && health.missingResource.isOn)
    return getGraceEndMs(health, health.missingResource.sinceMs, scope);
  return getGraceEndMs(health, errorMs === Infinity ? codeMs : errorMs, scope);
}

/** When the agent's unfinished work becomes a failure. A cluster that was offline gets the full deadline once it is back. */
function getWorkDeadlineMs(health: ObjectHealth, cluster: ClusterRecord | null, { timing }: Scope): number {
  return Math.max(health.brokenMs, cluster?.reconnectedMs ?? 0) + timing.notReadyDeadlineMs;
}

/** True if no response from the agent is expected. `isUnproven`: no error shows, and `mayHaveGoneOffline` is true. */
function isOffline({ cluster, scope }: VerdictInput, { isUnproven }: { isUnproven: boolean }, timer: WakeTimer): boolean {
  // A deleted Cluster counts as offline until its BundleDeployments are deleted too.
  if (cluster === null || cluster.deleting === true) return true;
  const hasNeverCheckedIn = cluster.lastSeenMs === 0;
  // The result decides an outcome: it suspends a deadline, or lets a success exclude the cluster (exclude-offline.ts).
  if (!isUnproven || scope.maxOffline !== undefined)
    return hasNeverCheckedIn || timer.hasPassed(cluster.lastSeenMs + getOfflineAfterMs(cluster));
  // The bundle waits without a deadline either way, so the result only describes the wait. A cluster that is still joining is not
  // shown as offline at once, and any other cluster is shown as offline after a few missed check-ins.
  if (hasNeverCheckedIn) return timer.hasPassed(cluster.creationMs + offlineMinMs);
  return timer.hasPassed(cluster.lastSeenMs + getMissedCheckinsMs(cluster));
}
