import type { Clock } from "../../clock/clock.ts";
import type { KubernetesClient } from "../../kubernetes/client.ts";
import { pause } from "../../clock/pause.ts";
import { complainOfVersion, findLacks } from "../../kubernetes/requirements.ts";
import type { Health } from "../../telemetry/health.ts";
import type { Log } from "../../telemetry/log.ts";

/** The pause between two checks of a replica's requirements in the cluster: if all are met, and if one is missing. */
export const requirementsCheckMs = 60_000;
export const requirementsRetryMs = 2_000;

interface AwaitClusterOptions {
  readonly client: Pick<KubernetesClient, "get" | "list" | "create">;
  /** Where the Lease is. */
  readonly namespace: string;
  readonly clock: Clock;
  readonly health: Health;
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
  onFulfilled: (clusterUid: string | null) => void,
): Promise<void> {
  let isFulfilled = false;
  let lastReason = "";
  while (!signal.aborted) {
    const { refused, unreachable, clusterUid } = await findLacks(client, { namespace, signal });
    if (signal.aborted) break;
    const reason = [...refused, ...(isFulfilled ? [] : unreachable)].join(" ");
    if (reason !== "") {
      health.wait("cluster", reason);
      if (reason !== lastReason) log.error({ code: "NotReady" }, reason);
    } else if (unreachable.length === 0) {
      health.done("cluster");
      if (lastReason !== "") log.info("the cluster now meets all requirements");
      if (!isFulfilled) await warnOfVersion({ client, log, signal });
      isFulfilled = true;
      onFulfilled(clusterUid);
    }
    lastReason = reason;
    await pause({ clock, ms: reason === "" ? requirementsCheckMs : requirementsRetryMs, signal });
  }
  onFulfilled(null);
}

async function warnOfVersion({ client, log, signal }: Pick<AwaitClusterOptions, "client" | "log" | "signal">): Promise<void> {
  const complaint = await complainOfVersion(client, signal);
  if (complaint !== "") log.warn({ code: "OldKubernetes" }, complaint);
}
