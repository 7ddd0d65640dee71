import type { FailingApps } from "../../core/reconcile/failing-apps.ts";
import type { Metrics } from "../../telemetry/metrics.ts";
import { toIsoTime } from "../../core/message/event-document.ts";
import type { ClusterGauge } from "../../core/state/cluster-watch.ts";

/** Prometheus gives every series the label `namespace` of Signalman's Pod, so the namespaces here have longer names. */
export function setAppMetrics(set: Metrics["set"], { apps, isComplete }: FailingApps, shard: string): void {
  for (const { name: app, stage, isProduction, namespace, harm, gitRepo, target, bundle, ...rest } of apps) {
    const source = { gitrepo_namespace: gitRepo.namespace, gitrepo: gitRepo.name, target, bundle, shard };
    const labels = { app, stage, production: String(isProduction ?? ""), app_namespace: namespace, harm, ...source };
    const { blockedBy = "", escalations = 0 } = rest;
    set("signalman_app_failing", { ...labels, blocked_by: blockedBy }, 1);
    for (let step = 1; step <= escalations; step += 1) set("signalman_app_worse", { ...labels, step: String(step) }, 1);
  }
  if (isComplete) set("signalman_apps_known", { shard }, 1);
}

/** `cluster` is a label that many Prometheus servers add themselves. */
export function setClusterMetrics(set: Metrics["set"], { series, isComplete }: ClusterGauge): void {
  for (const { cluster, stage, outageMs } of series) {
    const names = { workspace: cluster.namespace, fleet_cluster: cluster.name, display_name: cluster.displayName };
    const outage = outageMs === undefined ? "" : toIsoTime(outageMs);
    const labels = { ...names, stage: stage.name, production: String(stage.isProduction), outage };
    set("signalman_cluster_silent", labels, Number(outageMs !== undefined));
  }
  if (isComplete) set("signalman_clusters_known", {}, 1);
}
