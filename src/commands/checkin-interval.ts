import { chooseCheckinInterval } from "../core/fleet/fleet-config.ts";
import { limits } from "../core/limits.ts";
import type { KubernetesClient } from "../kubernetes/client.ts";
import { readFleetCheckinInterval } from "../kubernetes/read-fleet-interval.ts";
import { listRolloutHistories } from "../kubernetes/rollout-histories.ts";
import { checkHistoryWriters } from "./history-writers.ts";

/**
 * The check-in interval for a GitRepo of this namespace: `given` if it differs from the default, and otherwise the one that `run`
 * uses. A longer one in Fleet's ConfigMap takes precedence. Never rejects.
 */
export async function resolveCheckinInterval(
  client: KubernetesClient,
  { namespace, given, now }: { readonly namespace: string; readonly given: number; readonly now: number },
  signal: AbortSignal,
): Promise<number> {
  const [fleetMs, histories] = await Promise.all([
    readFleetCheckinInterval(client, signal),
    // Only a history names the Lease. Before the install there is none.
    listRolloutHistories(client, { namespace }, signal).catch(() => []),
  ]);
  const { checkinIntervalMs: runMs = given } = await checkHistoryWriters(histories, { client, now, signal });
  return chooseCheckinInterval({ ownMs: given === limits.checkinIntervalDefaultMs ? runMs : given, fleetMs });
}
