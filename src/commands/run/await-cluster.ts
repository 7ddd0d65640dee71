import type { Clock } from "../../clock/clock.ts";
import type { KubernetesClient } from "../../kubernetes/client.ts";
import { pause } from "../../clock/pause.ts";
import { checkKubernetesVersion, checkRequirements } from "../../kubernetes/requirements.ts";
import type { HealthProbes } from "../../telemetry/health.ts";
import type { Log } from "../../telemetry/log.ts";

/** The interval between checks of the cluster's requirements: the first applies if all are met, the second if one is missing. */
export const requirementsCheckMs = 60_000;
export const requirementsRetryMs = 2_000;

interface AwaitClusterOptions {
  readonly client: Pick<KubernetesClient, "get" | "list" | "create">;
  /** The namespace of the Lease. */
  readonly namespace: string;
  readonly clock: Clock;
  readonly health: HealthProbes;
  readonly log: Log;
  readonly signal: AbortSignal;
}

/**
 * Resolves with the cluster's uid once the cluster meets all requirements, or with null if stopped first. Until then the replica
 * does not compete for the Lease, and a rolling update keeps the old Pods.
 *
 * The checks continue afterwards, so a standby that can no longer take over becomes unready. An unreachable API server does not
 * change readiness then.
 */
export function awaitCluster(options: AwaitClusterOptions): Promise<string | null> {
  const { promise, resolve } = Promise.withResolvers<string | null>();
  void keepChecking(options, resolve);
  return promise;
}

async function keepChecking(
  { client, namespace, clock, health, log, signal }: AwaitClusterOptions,
  onReady: (clusterUid: string | null) => void,
): Promise<void> {
  let wasReady = false;
  let lastReason = "";
  while (!signal.aborted) {
    const { unmet, unreachable, clusterUid } = await checkRequirements(client, { namespace, signal });
    if (signal.aborted) break;
    const reason = [...unmet, ...(wasReady ? [] : unreachable)].join(" ");
    if (reason !== "") {
      health.markNotReady("cluster", reason);
      if (reason !== lastReason) log.error({ code: "NotReady" }, reason);
    } else if (unreachable.length === 0) {
      health.markReady("cluster");
      if (lastReason !== "") log.info("the cluster now meets all requirements");
      if (!wasReady) await warnIfOldVersion({ client, log, signal });
      wasReady = true;
      onReady(clusterUid);
    }
    lastReason = reason;
    await pause({ clock, ms: reason === "" ? requirementsCheckMs : requirementsRetryMs, signal });
  }
  onReady(null);
}

async function warnIfOldVersion({ client, log, signal }: Pick<AwaitClusterOptions, "client" | "log" | "signal">): Promise<void> {
  const warning = await checkKubernetesVersion(client, signal);
  if (warning !== "") log.warn({ code: "OldKubernetes" }, warning);
}
