import { offlineAfterMs, offlineMinMs, provenCheckinMs, silentAfterMs } from "../../fleet/checkins.ts";
import type { ClusterRecord } from "../../fleet/record.ts";
import { limits } from "../../limits.ts";
import type { Alarm } from "../alarm.ts";
import { type Scope, bundleAssignment } from "../scope.ts";
import { type Health, relapseDueMs, runsSinceMs, steadySinceMs } from "../tracking/health.ts";
import { reasonCodes, isMissingDependency } from "../reasons/reason-codes.ts";
import { agentWorkMs } from "../tracking/track-answers.ts";
import { startMaxMs } from "./new-cluster.ts";

/** The verdict on one bundle on one cluster, in one scope. */
export interface Verdict {
  readonly status: "ready" | "updating" | "paused" | "offline" | "failed";
  /** Since when the bundle is ready; Infinity if it is not. */
  readonly okMs: number;
  /** The deadline has passed, and Fleet reports no error. */
  readonly isOverdue: boolean;
  /** The wait is not a failure, however long it lasts. */
  readonly isExcused: boolean;
  /** True if the agent reports an error, even within the grace. If it is offline: the bundle had failed, or was about to. */
  readonly showsError: boolean;
  /** When the bundle failed; Infinity if it has not. */
  readonly failedMs: number;
  /** Set if the agent reports a problem that is no sign of a failure: too few Pods, or a first start on a new cluster. */
  readonly isHarmless?: true;
}

export const updating: Verdict = {
  status: "updating",
  okMs: Infinity,
  isOverdue: false,
  isExcused: false,
  showsError: false,
  failedMs: Infinity,
};
interface Deployed {
  readonly health: Health;
  readonly bundleName: string;
  readonly cluster: ClusterRecord | null;
  readonly scope: Scope;
  /** Since when the bundle has been starting on a new cluster (new-cluster.ts); Infinity if it is not. */
  readonly startingMs?: number;
}

const waiting: Verdict = { ...updating, isExcused: true };
const paused: Verdict = { ...waiting, status: "paused" };
const harmless: Verdict = { ...waiting, isHarmless: true };

/**
 * Judges one BundleDeployment in one scope. The agent's work has a deadline for each cluster. The work of Fleet's controllers
 * (`OutOfSync` and the like) is judged for the whole rollout, in find-failure.ts.
 */
export function verdictOf(deployed: Deployed, alarm: Alarm): Verdict {
  const { health, scope } = deployed;
  const { code } = health;
  if (code === null) return readySince(steadySinceMs(health, scope.timing));
  if (scope.modified === "ignore" && runsSinceMs(health) !== Infinity)
    return readySince(steadySinceMs(health, scope.timing, runsSinceMs(health)));
  if (code === "Paused") return paused;
  if (isMissingDependency(health)) return withoutDependency(deployed, alarm);
  const { work, deadline } = reasonCodes[code];
  if (work === "settings") return waiting;
  if (deadline !== "grace" && deadline !== "cluster") return updating;
  return verdictOnReport(deployed, { isError: deadline === "grace" || hasApplyOrResourceError(health) }, alarm);
}

/** Judges a problem that is the agent's to solve, or that the agent reports. */
function verdictOnReport(deployed: Deployed, { isError }: { isError: boolean }, alarm: Alarm): Verdict {
  const { health, cluster, scope, startingMs = Infinity } = deployed;
  const { code } = health;
  // Without an error the status says only "not done". If the agent has gone offline, the resources may be ready by now.
  const isUnproven = !isError && mayHaveGoneOffline(deployed);
  if (isOffline(deployed, { isUnproven }, alarm))
    return { ...waiting, status: "offline", showsError: !isUnproven && !health.isReduced };
  // Sets a wake time, because no object changes when `agentWorkMs` is over (track-answers.ts).
  if (code === "AwaitingAgent") alarm.passed(health.brokenMs + agentWorkMs);
  if (health.isReduced) return harmless;
  // This wait needs no wake time, because the agent's next check-in causes a new verdict.
  if (isUnproven) return waiting;
  if (startingMs !== Infinity && !alarm.passed(startingMs + startMaxMs)) return harmless;
  const ownMs = isError ? errorDueMs(health, scope) : workDueMs(health, cluster, scope);
  const atMs = code === "NotReady" ? Math.min(ownMs, relapseDueMs(health, scope.timing.notReadyDeadlineMs)) : ownMs;
  if (!alarm.passed(atMs)) return isError ? { ...updating, showsError: true } : updating;
  return { ...updating, status: "failed", isOverdue: !isError && code !== "NotReady", showsError: isError, failedMs: atMs };
}

function hasApplyOrResourceError({ code, errorMs, isResourceError }: Health): boolean {
  return errorMs !== Infinity || (code === "NotReady" && isResourceError);
}

/**
 * True if the agent has not checked in since the problem began, so that the problem may be over. In a crash loop the agent reports
 * each round, which shows that it is online. And an outage of an app that ran stands until the agent takes it back, unless the
 * cluster is one of those that are switched off.
 */
function mayHaveGoneOffline({ health, cluster, scope }: Deployed): boolean {
  const { code, hasRelapsed, brokenMs, isEstablished, outage } = health;
  if ((code === "NotReady" && hasRelapsed) || provenCheckinMs(cluster) >= brokenMs) return false;
  const isOutage = code === "NotReady" && isEstablished && outage.isOn;
  return !isOutage || cluster === null || scope.maxOffline !== undefined || scope.mayBeOffline?.(cluster) === true;
}

/**
 * Judges a bundle whose `dependsOn` matches no bundle. A dependency that exists may take any time. A missing dependency has a
 * deadline, because it is more likely misspelt than late.
 */
function withoutDependency(deployed: Deployed, alarm: Alarm): Verdict {
  const { health, scope, bundleName } = deployed;
  // A corrected `dependsOn` changes only the Bundle, and the agent's report stays until its next try.
  const sinceMs = Math.max(health.codeMs, bundleAssignment(scope, bundleName)?.givenOrder ?? 0);
  const dueMs = sinceMs + scope.timing.notReadyDeadlineMs;
  if (isOffline(deployed, { isUnproven: false }, alarm)) return { ...waiting, status: "offline", showsError: true };
  return alarm.passed(dueMs) ? { ...updating, status: "failed", showsError: true, failedMs: dueMs } : waiting;
}

function readySince(okMs: number): Verdict {
  return { status: "ready", okMs, isOverdue: false, isExcused: false, showsError: false, failedMs: Infinity };
}

/** The time at which an error that began at `sinceMs` becomes a failure. */
export function graceEndMs(
  { permanentMs }: Health,
  sinceMs: number,
  { timing, memory }: Pick<Scope, "timing" | "memory">,
): number {
  const endMs = sinceMs + Math.max(timing.errorGraceMs, limits.errorGraceMinMs);
  // If the branch has moved on, the Job may have cloned a newer commit that caused the error. The next poll shows whether it did.
  const isInDoubt = memory.confirmedMs === Infinity && memory.branchHead !== null && memory.branchHead.sha !== memory.key?.commit;
  return timing.isErrorGraceChosen === true || isInDoubt ? endMs : Math.min(endMs, permanentMs + limits.errorGraceMinMs);
}

function errorDueMs(health: Health, scope: Scope): number {
  const { code, codeMs, errorMs } = health;
  // Helm's errors of this kind are not tried again (fleet-facts §2.1).
  if (code === "NotInstalled") return codeMs + limits.errorGraceMinMs;
  // The time in which only ignored fields differed does not shorten the grace for a missing resource.
  if (code === "Modified" && scope.modified === "ignore" && health.lack.isOn)
    return graceEndMs(health, health.lack.sinceMs, scope);
  return graceEndMs(health, errorMs === Infinity ? codeMs : errorMs, scope);
}

/** When the agent's unfinished work becomes a failure. A cluster that was offline gets the full deadline once it is back. */
function workDueMs(health: Health, cluster: ClusterRecord | null, { timing }: Scope): number {
  return Math.max(health.brokenMs, cluster?.backMs ?? 0) + timing.notReadyDeadlineMs;
}

/**
 * True if no answer of the agent is expected. A deleted Cluster counts as offline until its BundleDeployments have gone too.
 *
 * Under `maxOffline`, the word decides what a success leaves out. Elsewhere it only names a wait. So there a cluster that is joining
 * is not called offline, and a silent one is (fleet/checkins.ts).
 */
function isOffline({ cluster, scope }: Deployed, { isUnproven }: { isUnproven: boolean }, alarm: Alarm): boolean {
  if (cluster === null || cluster.deleting === true) return true;
  const isOnlyName = isUnproven && scope.maxOffline === undefined;
  if (cluster.lastSeenMs === 0) return !isOnlyName || alarm.passed(cluster.creationMs + offlineMinMs);
  return alarm.passed(cluster.lastSeenMs + (isOnlyName ? silentAfterMs(cluster) : offlineAfterMs(cluster)));
}
