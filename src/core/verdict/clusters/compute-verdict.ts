import { getOfflineAfterMs, offlineMinMs, getProvenCheckinMs, getMissedCheckinsMs } from "../../fleet/checkins.ts";
import type { ClusterRecord } from "../../fleet/record.ts";
import { limits } from "../../limits.ts";
import type { WakeTimer } from "../wake-timer.ts";
import { type Scope, getBundleAssignment } from "../scope.ts";
import { type ObjectHealth, getRelapseDeadlineMs, getRunningSinceMs, getStableSinceMs } from "../tracking/health.ts";
import { reasonCodes, isMissingDependency } from "../reasons/reason-codes.ts";
import { agentWorkMs } from "../tracking/track-responses.ts";
import { newClusterGraceMs } from "./new-cluster.ts";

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

/**
 * True if the agent has not checked in since the problem began, so that the problem may be over. In a crash loop the agent
 * reports each round, which shows that it is online. An outage of an app that ran counts until the agent reports a recovery,
 * unless `maxOffline` allows the cluster to be switched off.
 */
function mayHaveGoneOffline({ health, cluster, scope }: VerdictInput): boolean {
  const { code, hasRelapsed, brokenMs, isEstablished, outage } = health;
  const isCrashLoop = code === "NotReady" && hasRelapsed;
  if (isCrashLoop || getProvenCheckinMs(cluster) >= brokenMs) return false;
  const isOutage = code === "NotReady" && isEstablished && outage.isOn;
  return !isOutage || cluster === null || scope.maxOffline !== undefined || scope.mayBeOffline?.(cluster) === true;
}

/**
 * Evaluates a bundle whose `dependsOn` matches no bundle. A dependency that exists may take any time. A missing dependency has a
 * deadline, because it is more likely a typo than late.
 */
function evaluateMissingDependency(input: VerdictInput, timer: WakeTimer): Verdict {
  const { health, scope, bundleName } = input;
  // A corrected `dependsOn` changes only the Bundle, and the agent's report stays until its next try.
  const sinceMs = Math.max(health.codeMs, getBundleAssignment(scope, bundleName)?.givenOrder ?? 0);
  const dueMs = sinceMs + scope.timing.notReadyDeadlineMs;
  if (isOffline(input, { isUnproven: false }, timer)) return { ...waiting, status: "offline", showsError: true };
  return timer.hasPassed(dueMs) ? { ...updatingVerdict, status: "failed", showsError: true, failedMs: dueMs } : waiting;
}

function newReadyVerdict(okMs: number): Verdict {
  return { status: "ready", okMs, isOverdue: false, isDeadlineExempt: false, showsError: false, failedMs: Infinity };
}

/** The time at which an error that began at `sinceMs` becomes a failure. */
export function getGraceEndMs(
  { permanentMs }: ObjectHealth,
  sinceMs: number,
  { timing, memory }: Pick<Scope, "timing" | "memory">,
): number {
  const endMs = sinceMs + Math.max(timing.errorGraceMs, limits.errorGraceMinMs);
  // If the branch has a newer commit, the Job may have cloned it, and it may have caused the error. The next poll shows whether
  // it did.
  const isCommitUncertain =
    memory.confirmedMs === Infinity && memory.branchHead !== null && memory.branchHead.sha !== memory.key?.commit;
  return timing.isErrorGraceChosen === true || isCommitUncertain ? endMs : Math.min(endMs, permanentMs + limits.errorGraceMinMs);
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

/**
 * True if no response from the agent is expected. A deleted Cluster counts as offline until its BundleDeployments are deleted
 * too.
 * With `maxOffline`, the result decides which clusters a success excludes. Otherwise it only describes a wait: a joining cluster
 * is then not shown as offline, and a cluster with missed check-ins is (fleet/checkins.ts).
 */
function isOffline({ cluster, scope }: VerdictInput, { isUnproven }: { isUnproven: boolean }, timer: WakeTimer): boolean {
  if (cluster === null || cluster.deleting === true) return true;
  const isOnlyForDisplay = isUnproven && scope.maxOffline === undefined;
  const hasNeverCheckedIn = cluster.lastSeenMs === 0;
  if (hasNeverCheckedIn) return !isOnlyForDisplay || timer.hasPassed(cluster.creationMs + offlineMinMs);
  return timer.hasPassed(cluster.lastSeenMs + (isOnlyForDisplay ? getMissedCheckinsMs(cluster) : getOfflineAfterMs(cluster)));
}
