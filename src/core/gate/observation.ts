import { getProvenCheckinMs } from "../fleet/checkins.ts";
import { hash } from "node:crypto";
import type { GitRepoView } from "../fleet/git-repo-view.ts";
import { getClusterKey } from "../fleet/record-key.ts";
import type { EvaluatedDeployment } from "../verdict/clusters/evaluate-deployment.ts";
import type { RolloutEvaluation } from "../verdict/evaluate.ts";
import type { Reason } from "../verdict/rollout.ts";
import type { EvaluationSettings } from "../verdict/scope.ts";

/** The interval in which the watches have delivered every change, without interruption. */
export interface WatchedInterval {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** What a gate sees of its target's clusters, whichever commit they name. */
export interface GateObservation {
  /** A hash of which cluster was given which content and options. Helm's revision shows a change that came and went unseen. */
  readonly content: string;
  /**
   * A hash of the times of the agents' last reports. It reveals a failure that began and ended between two checks of the gate.
   */
  readonly reports: string;
  readonly areResourcesReady: boolean;
  /** Since when this process has seen every bundle healthy; Infinity if one is not. */
  readonly healthySinceMs: number;
  /** When the agents reported that resources are not ready, if nothing else is wrong; otherwise Infinity. */
  readonly unreadySinceMs: number;
  /** Why bundles are unhealthy, sorted by cluster. */
  readonly problems: readonly Reason[];
  /** Since when one of the clusters may be missing a BundleDeployment; Infinity if none is. */
  readonly missingSinceMs: number;
  /** The oldest of the clusters' last check-ins. An agent that has died since still looks healthy. */
  readonly checkedInMs: number;
  /** The longest time that a cluster may take for its next check-in. */
  readonly checkinMaxMs: number;
  /** When the first cluster will have missed its next check-in. */
  readonly checkinDeadlineMs: number;
  /** The clusters that have missed a check-in, sorted. */
  readonly missedCheckinNames: readonly string[];
  /** Set while an agent does not watch a bundle's resources, so its last report stays whatever happens (fleet-facts §2.5). */
  readonly unmonitored?: { readonly cause: "paused" | "offSchedule"; readonly names: readonly string[] } | undefined;
  readonly watched: WatchedInterval;
}

/** An agent that restarts just before its check-in is this much late. */
const checkinSlackMs = 120_000;

export function buildGateObservation(
  { evaluated, rollout }: RolloutEvaluation,
  { view, modified }: { view: GitRepoView } & Pick<EvaluationSettings, "modified">,
  watched: WatchedInterval,
): GateObservation {
  // `maxOffline` does not apply: a gate needs every cluster to be healthy.
  const isClusterMissing = new Set(evaluated.map((it) => getClusterKey(it.deployment))).size < rollout.clusters.total;
  const isComplete = evaluated.length > 0 && rollout.clusters.offline === 0 && !isClusterMissing;
  const unhealthy = evaluated.filter((it) => it.verdict.status !== "ready");
  const isUnreadyPeriod = isComplete && unhealthy.every((it) => isOnlyUnready(it, modified));
  let healthySinceMs = isComplete ? 0 : Infinity;
  let checkinMaxMs = 0;
  let checkedInMs = Infinity;
  let checkinDeadlineMs = Infinity;
  const missedCheckin = new Set(rollout.clusters.offlineNames);
  for (const { deployment, verdict, cluster } of evaluated) {
    const record = view.getCluster(deployment);
    const lastSeenMs = getProvenCheckinMs(record);
    const checkinIntervalMs = record?.checkinIntervalMs ?? 0;
    const missedMs = lastSeenMs + checkinIntervalMs + checkinSlackMs;
    healthySinceMs = Math.max(healthySinceMs, verdict.okMs);
    checkedInMs = Math.min(checkedInMs, lastSeenMs);
    checkinMaxMs = Math.max(checkinMaxMs, checkinIntervalMs + checkinSlackMs);
    checkinDeadlineMs = Math.min(checkinDeadlineMs, missedMs);
    if (missedMs <= watched.untilMs) missedCheckin.add(cluster);
  }
  return {
    content: hashLines(
      evaluated.map(({ deployment }) => `${deployment.uid} ${deployment.deploymentId} ${deployment.helmRevision}`),
    ),
    reports: hashLines(evaluated.map(({ deployment }) => `${deployment.uid} ${deployment.reportedMs}`)),
    areResourcesReady: evaluated.every(({ deployment }) => deployment.isReady),
    healthySinceMs,
    unreadySinceMs: isUnreadyPeriod ? unhealthy.reduce((ms, it) => Math.min(ms, it.deployment.reportedMs), Infinity) : Infinity,
    problems: unhealthy.flatMap((it) => it.reason ?? []).sort((one, other) => one.cluster.localeCompare(other.cluster, "en")),
    missingSinceMs: rollout.waitingFor.find((it) => it.code === "ClusterMissing")?.sinceMs ?? Infinity,
    checkedInMs,
    checkinMaxMs,
    checkinDeadlineMs,
    missedCheckinNames: [...missedCheckin].sort(),
    unmonitored: findUnmonitored("paused", evaluated) ?? findUnmonitored("offSchedule", evaluated),
    watched,
  };
}

function findUnmonitored(
  cause: NonNullable<GateObservation["unmonitored"]>["cause"],
  evaluated: readonly EvaluatedDeployment[],
): GateObservation["unmonitored"] {
  const names = new Set(evaluated.filter((it) => it.deployment[cause]).map((it) => it.cluster));
  return names.size === 0 ? undefined : { cause, names: [...names].sort() };
}

/**
 * True if resources are not ready and nothing else is wrong. The code "NotReady" names only the first broken clause
 * (is-deployed-on-cluster.ts), so later clauses are checked here.
 */
function isOnlyUnready(
  { deployment, assignment, verdict }: EvaluatedDeployment,
  modified: EvaluationSettings["modified"],
): boolean {
  const { resourceError, nonModified, hasMissingResource, deployed, monitored } = deployment;
  const hasError = resourceError || deployed?.status !== "True" || monitored?.status !== "True";
  const isIntact = nonModified || (modified === "ignore" && hasMissingResource !== true);
  return assignment.health.code === "NotReady" && verdict.status === "updating" && !hasError && isIntact;
}

function hashLines(lines: readonly string[]): string {
  return hash("sha256", lines.toSorted().join("\n"), "base64url").slice(0, 16);
}
