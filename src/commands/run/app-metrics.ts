import type { FailingApps } from "../../core/reconcile/failing-apps.ts";
import type { Metrics } from "../../telemetry/metrics.ts";

/** Prometheus gives every series the label `namespace` of Signalman's Pod, so the namespaces here have longer names. */
export function setAppMetrics(set: Metrics["set"], { apps, isComplete }: FailingApps, shard: string): void {
  for (const { name: app, stage, isProduction, namespace, harm, gitRepo, target, bundle } of apps) {
    const place = { gitrepo_namespace: gitRepo.namespace, gitrepo: gitRepo.name, target, bundle, shard };
    set(
      "signalman_app_failing",
      { app, stage, production: String(isProduction ?? ""), app_namespace: namespace, harm, ...place },
      1,
    );
  }
  if (isComplete) set("signalman_apps_known", { shard }, 1);
}
