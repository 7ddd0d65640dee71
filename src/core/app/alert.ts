import { toShortHash } from "../fleet/short-hash.ts";
import { limits } from "../limits.ts";
import type { WakeTimer } from "../verdict/wake-timer.ts";
import type { BundleOnCluster } from "../verdict/bundle-on-cluster.ts";
import type { Rollout, TargetBundle } from "../verdict/rollout.ts";
import { mayBeOnTarget } from "../verdict/bundles/target-bundles.ts";
import { type AppHealth, type Severity, getBlockingFailure } from "./health.ts";

// Decides which alerts should be open, for both the app events and the gauge of failing apps. An alert opens when its app fails.
// It is resolved only when the app was observed healthy or has left the target. A fix that is still rolling out, or an offline
// cluster, does not resolve it.

export interface Alert {
  readonly harm: Severity;
  /** Hashes of the clusters on which the app has failed. Absent if the failure counts for all clusters. */
  readonly clusters?: readonly string[] | undefined;
}

interface AlertInputs {
  readonly bundle: TargetBundle;
  readonly health: AppHealth;
  readonly settleMs: number;
  readonly timer: WakeTimer;
}

/** The alert that should be open for an app on its target. `open` is the currently open alert. */
export function computeDesiredAlert(open: Alert | undefined, inputs: AlertInputs): Alert | undefined {
  const { bundle, health } = inputs;
  if (health.kind !== "failed") return open === undefined || isSeenHealthy(open, inputs) ? undefined : open;
  // An outage is downgraded to an edit only after the app has run for the settle time on the clusters where it failed.
  const staysDown = open?.harm === "down" && health.harm === "edited" && !isSeenRunning(open, inputs);
  // `before` is undefined if the open alert already counts for all clusters.
  const before = open === undefined ? [] : open.clusters;
  const failedNow = bundle.clusters().flatMap((it) => (it.status === "failed" ? toShortHash(it.key) : []));
  const clusters = [...new Set([...(before ?? []), ...failedNow])];
  // A failure that names no cluster, or very many, counts for all clusters.
  const appliesToAll = before === undefined || failedNow.length === 0 || clusters.length > limits.listedClustersMax;
  return { harm: staysDown ? "down" : health.harm, ...(!appliesToAll && { clusters }) };
}

/** True once the app is healthy on the clusters where it failed, even if other clusters still wait for the fix. */
function isSeenHealthy(open: Alert, { bundle, health, settleMs, timer }: AlertInputs): boolean {
  const clusters = bundle.clusters();
  // Under `maxOffline`, an app can be ready while the cluster that failed is offline. That is not a recovery.
  if (health.kind === "ready")
    return open.clusters === undefined || clusters.every((it) => it.status !== "offline" || !hasFailedOn(it, open));
  if (!bundle.isOnTarget) return false;
  // An alert for all clusters cannot be resolved until Fleet's objects show what each cluster gets of the bundle.
  if (open.clusters === undefined && !bundle.isKnown) return false;
  // The failed clusters must have been healthy for the settle time. The others only must report no problem.
  return clusters.every((it) => (hasFailedOn(it, open) ? timer.hasPassed(it.okMs + settleMs) : it.symptom === undefined));
}

function isSeenRunning(open: Alert, { bundle, settleMs, timer }: AlertInputs): boolean {
  return bundle.clusters().every((it) => !hasFailedOn(it, open) || timer.hasPassed(it.runningSinceMs + settleMs));
}

/** True if the alert lists the cluster, or has no list and so counts for all clusters. */
export function hasFailedOn({ key }: BundleOnCluster, { clusters }: Alert): boolean {
  return clusters?.includes(toShortHash(key)) !== false;
}

/**
 * True if the alert of the whole GitRepo should be open. It is resolved once Fleet has written a commit's Bundles and its
 * controller has processed them.
 */
export function isBlocked(rollout: Rollout, wasBlocked: boolean): boolean {
  const { isWritten = false, awaitsController = false } = rollout.targetBundles ?? {};
  return getBlockingFailure(rollout) !== null || (wasBlocked && (!isWritten || awaitsController));
}

/** True if the bundle is no longer on the target, and Fleet has finished removing it. */
export function hasLeftTarget(name: string, { targetBundles, phase }: Rollout): boolean {
  if (targetBundles === undefined) return false;
  const { byName, leaving, isWritten } = targetBundles;
  const bundle = byName.get(name);
  return (bundle === undefined || !mayBeOnTarget(bundle)) && !leaving.has(name) && (isWritten || phase === "failed");
}
