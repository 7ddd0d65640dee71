import { limits } from "../limits.ts";
import type { WakeTimer } from "../verdict/wake-timer.ts";
import type { BundleOnCluster } from "../verdict/bundle-on-cluster.ts";
import type { Rollout, TargetBundle } from "../verdict/rollout.ts";
import type { EvaluationTiming } from "../verdict/scope.ts";
import { type Alert, hasFailedOn } from "./alert.ts";
import { isOnlyEdited } from "./health.ts";

// Decides whether a failure has become worse while its alert is open, for both the app events and the gauge of failing apps.
// For example, an app is reported as failing on 2 clusters: that is its extent. If a third fails, `hasFailureWorsened` is true.
// If one recovers instead, `shrinkExtent` lowers the extent to 1, so that the next failure of a second cluster is reported again.

/** The known size of a failure. Both fields are absent in records that an earlier release stored. */
export interface FailureExtent {
  /** The number of clusters that were last counted, without those that have recovered since. */
  readonly clusterCount?: number | undefined;
  /** Whether a workload is known to be unavailable. */
  readonly hasOutage?: boolean | undefined;
}

/** A failing app. `due` is the alert that should be open for it. */
interface OpenFailure {
  readonly bundle: TargetBundle;
  readonly due: Alert;
  readonly timing: EvaluationTiming;
  readonly timer: WakeTimer;
}

/**
 * The extent of a failure that is reported now. It includes the clusters that are about to fail in the same way: those that `verdict`
 * counts, and those that are between two rounds of a crash loop.
 */
export function computeExtent({ bundle, due, timer }: Omit<OpenFailure, "timing">, verdict: Rollout): FailureExtent {
  const clusters = bundle.clusters();
  const ignoredEdits = due.harm === "edited" ? 0 : clusters.filter(isOnlyEdited).length;
  const offline = clusters.filter((it) => isOfflineAfterFailure(it, due)).length;
  const failedInVerdict = verdict.clusters.failed - ignoredEdits + offline;
  const failedOrLooping = clusters
    .filter((it) => it.status === "failed" || it.crashLoopEndMs > timer.now)
    .filter((it) => !isOnlyEdited(it));
  // These three counts overlap, so the greatest is used.
  const count = Math.max(failedInVerdict, failedOrLooping.length, countFailedClusters(bundle, due));
  // A failure that names no cluster counts for all clusters of the bundle.
  return { clusterCount: count || bundle.clusterCount, hasOutage: clusters.some(showsOutage) };
}

export function hasFailureWorsened(known: FailureExtent, failing: OpenFailure): boolean {
  const { bundle, due } = failing;
  return hasSpread(known, bundle, countFailedClusters(bundle, due)) || hasNewOutage(known, failing);
}

/** The maximum number of additional pages for an outage that keeps getting worse. */
export const escalationsMax = 3;

/** The alert's number of additional pages after the outage has become worse again. */
export function incrementEscalations(escalations = 0): number {
  return Math.min(escalations + 1, escalationsMax);
}

/** Up to this number, each additional failed cluster is reported. */
const fewClusters = 4;

/** Beyond a few clusters, their number must double or reach all. So a spread over 1,000 clusters costs a dozen messages. */
export function hasSpread({ clusterCount: before }: FailureExtent, bundle: TargetBundle, count: number): boolean {
  if (before === undefined) return false;
  return count > before && (before < fewClusters || count >= 2 * before || count === bundle.clusterCount);
}

/** An outage gets the error grace period, so that a Pod restart is not reported. */
function hasNewOutage({ hasOutage }: FailureExtent, { bundle, due, timing, timer }: OpenFailure): boolean {
  // `hasOutage` is undefined in a record of an earlier release. An outage is then not known to be new.
  if (hasOutage !== false || due.harm !== "down") return false;
  const graceMs = Math.max(timing.errorGraceMs, limits.errorGraceMinMs);
  return bundle.clusters().some((it) => showsOutage(it) && timer.hasPassed(it.outage.sinceMs + graceMs));
}

/** Removes from the known extent what has been healthy for a while, so that a new failure there is reported. */
export function shrinkExtent(
  { clusterCount = Infinity, hasOutage }: FailureExtent,
  { bundle, due, timing, timer }: OpenFailure,
): FailureExtent {
  const clusters = bundle.clusters();
  const isHealthy = (it: BundleOnCluster) =>
    timer.hasPassed(Math.max((due.harm === "edited" ? it.okMs : it.runningSinceMs) + timing.settleMs, it.crashLoopEndMs));
  // A crashing Pod is available between its crashes, so an outage is over only after `steadyMaxMs` without one.
  const isOutageOver = ({ outage }: BundleOnCluster) => !outage.isOn && timer.hasPassed(outage.sinceMs + limits.steadyMaxMs);
  const unhealthyCount = clusters.filter((it) => !isHealthy(it)).length;
  // The alert can be open although every cluster is healthy, as after an error of the Bundle itself. The known count then stays.
  const remainingCount = unhealthyCount === 0 ? clusterCount : Math.min(clusterCount, unhealthyCount);
  return {
    clusterCount: Math.min(remainingCount, bundle.clusterCount),
    // A record of an earlier release starts from the current state. Otherwise the flag can only be cleared here.
    hasOutage: hasOutage === undefined ? clusters.some(showsOutage) : hasOutage && !clusters.every(isOutageOver),
  };
}

function showsOutage({ outage, symptom }: BundleOnCluster): boolean {
  return outage.isOn && symptom !== undefined;
}

/** Clusters that are only edited do not count for an outage. */
function countFailedClusters(bundle: TargetBundle, due: Alert): number {
  const hasFailed = (it: BundleOnCluster) => it.status === "failed" && (due.harm === "edited" || !isOnlyEdited(it));
  return bundle.clusters().filter((it) => hasFailed(it) || isOfflineAfterFailure(it, due)).length;
}

/** A cluster that goes offline has not recovered. */
function isOfflineAfterFailure(cluster: BundleOnCluster, due: Alert): boolean {
  return cluster.status === "offline" && (due.clusters === undefined ? cluster.outage.isOn : hasFailedOn(cluster, due));
}
