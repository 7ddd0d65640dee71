import { provenCheckinMs } from "../fleet/checkins.ts";
import { hash } from "node:crypto";
import type { GitRepoView } from "../fleet/inventory.ts";
import { clusterKeyOf } from "../fleet/record-key.ts";
import type { JudgedDeployment } from "../verdict/clusters/judged.ts";
import type { Judgement } from "../verdict/judge.ts";
import type { Reason } from "../verdict/rollout.ts";
import type { JudgingSettings } from "../verdict/scope.ts";

/** The time span in which the watches have delivered every change, without a break. */
export interface WatchedSpan {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** What a gate sees of its target's clusters, whichever commit they name. */
export interface Observation {
  /** A hash of which cluster was given which content and options. Helm's revision shows a change that came and went unseen. */
  readonly content: string;
  /** A hash of the times of the agents' last reports. It reveals a fault that began and ended between two checks of the gate. */
  readonly reports: string;
  readonly areResourcesReady: boolean;
  /** Since when this process sees every bundle run well; Infinity if one does not. */
  readonly healthySinceMs: number;
  /** When the agents reported that resources are not ready, if nothing else is wrong; otherwise Infinity. */
  readonly unreadySinceMs: number;
  /** Why bundles do not run well, sorted by cluster. */
  readonly troubles: readonly Reason[];
  /** Since when one of the clusters may lack a BundleDeployment; Infinity if none does. */
  readonly missingSinceMs: number;
  /** The oldest of the clusters' last check-ins. An agent that has died since still looks healthy. */
  readonly checkedInMs: number;
  /** The longest time that a cluster may take for its next check-in. */
  readonly checkinMaxMs: number;
  /** When the first cluster will have missed its next check-in. */
  readonly silentFromMs: number;
  /** The clusters that have missed a check-in, sorted. */
  readonly silentNames: readonly string[];
  /** Set while an agent does not watch a bundle's resources, so its last report stays whatever happens (fleet-facts §2.5). */
  readonly blind?: { readonly cause: "paused" | "offSchedule"; readonly names: readonly string[] } | undefined;
  readonly watched: WatchedSpan;
}

/** An agent that restarts just before its check-in is this much late. */
const checkinSlackMs = 120_000;

export function observationOf(
  { judged, rollout }: Judgement,
  { view, modified }: { view: GitRepoView } & Pick<JudgingSettings, "modified">,
  watched: WatchedSpan,
): Observation {
  // `maxOffline` does not apply: a gate needs every cluster to be healthy.
  const lacksCluster = new Set(judged.map((it) => clusterKeyOf(it.deployment))).size < rollout.clusters.total;
  const isComplete = judged.length > 0 && rollout.clusters.offline === 0 && !lacksCluster;
  const troubled = judged.filter((it) => it.verdict.status !== "ready");
  const isDip = isComplete && troubled.every((it) => isOnlyUnready(it, modified));
  let healthySinceMs = isComplete ? 0 : Infinity;
  let checkinMaxMs = 0;
  let checkedInMs = Infinity;
  let silentFromMs = Infinity;
  const silent = new Set(rollout.clusters.offlineNames);
  for (const { deployment, verdict, cluster } of judged) {
    const record = view.clusterOf(deployment);
    const [lastSeenMs, checkinIntervalMs] = [provenCheckinMs(record), record?.checkinIntervalMs ?? 0];
    const missedMs = lastSeenMs + checkinIntervalMs + checkinSlackMs;
    healthySinceMs = Math.max(healthySinceMs, verdict.okMs);
    checkedInMs = Math.min(checkedInMs, lastSeenMs);
    checkinMaxMs = Math.max(checkinMaxMs, checkinIntervalMs + checkinSlackMs);
    silentFromMs = Math.min(silentFromMs, missedMs);
    if (missedMs <= watched.untilMs) silent.add(cluster);
  }
  return {
    content: digestOf(judged.map(({ deployment }) => `${deployment.uid} ${deployment.deploymentId} ${deployment.helmRevision}`)),
    reports: digestOf(judged.map(({ deployment }) => `${deployment.uid} ${deployment.reportedMs}`)),
    areResourcesReady: judged.every(({ deployment }) => deployment.isReady),
    healthySinceMs,
    unreadySinceMs: isDip ? troubled.reduce((ms, it) => Math.min(ms, it.deployment.reportedMs), Infinity) : Infinity,
    troubles: troubled.flatMap((it) => it.reason ?? []).sort((one, other) => one.cluster.localeCompare(other.cluster, "en")),
    missingSinceMs: rollout.waitingFor.find((it) => it.code === "ClusterMissing")?.sinceMs ?? Infinity,
    checkedInMs,
    checkinMaxMs,
    silentFromMs,
    silentNames: [...silent].sort(),
    blind: blindBy("paused", judged) ?? blindBy("offSchedule", judged),
    watched,
  };
}

function blindBy(cause: NonNullable<Observation["blind"]>["cause"], judged: readonly JudgedDeployment[]): Observation["blind"] {
  const names = new Set(judged.filter((it) => it.deployment[cause]).map((it) => it.cluster));
  return names.size === 0 ? undefined : { cause, names: [...names].sort() };
}

/**
 * True if resources are not ready and nothing else is wrong. The code "NotReady" names only the first broken clause
 * (is-deployed-on-cluster.ts), so later clauses are checked here.
 */
function isOnlyUnready({ deployment, assignment, verdict }: JudgedDeployment, modified: JudgingSettings["modified"]): boolean {
  const { resourceError, nonModified, lacksResource, deployed, monitored } = deployment;
  const hasError = resourceError || deployed?.status !== "True" || monitored?.status !== "True";
  const isWhole = nonModified || (modified === "ignore" && lacksResource !== true);
  return assignment.health.code === "NotReady" && verdict.status === "updating" && !hasError && isWhole;
}

function digestOf(lines: readonly string[]): string {
  return hash("sha256", lines.toSorted().join("\n"), "base64url").slice(0, 16);
}
