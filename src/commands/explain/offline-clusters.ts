import { hasMissedCheckins } from "../../core/fleet/checkins.ts";
import type { GitRepoView } from "../../core/fleet/git-repo-view.ts";
import { toObjectKey } from "../../core/fleet/record-key.ts";
import { type OfflineCluster, formatOfflineClusters } from "../../core/history/queries/offline-clusters.ts";
import { limits } from "../../core/limits.ts";
import type { KubernetesClient } from "../../kubernetes/client.ts";
import { listRolloutHistories } from "../../kubernetes/rollout-histories.ts";
import { checkHistoryWriters } from "../history-writers.ts";

/** Fleet's check-in interval: `given` if it differs from the default, and otherwise the one that `run` uses. */
export async function resolveCheckinInterval(
  client: KubernetesClient,
  { namespace, given, now }: { readonly namespace: string; readonly given: number; readonly now: number },
  signal: AbortSignal,
): Promise<number> {
  if (given !== limits.checkinIntervalDefaultMs) return given;
  // Only a history names the Lease. Before the install there is none.
  const histories = await listRolloutHistories(client, { namespace }, signal).catch(() => []);
  return (await checkHistoryWriters(histories, { client, now, signal })).checkinIntervalMs ?? given;
}

/** The GitRepo's clusters that have missed their check-ins. */
export function findGitRepoOfflineClusters(view: GitRepoView, now: number): readonly OfflineCluster[] {
  const clusters = new Set([...view.bundleDeployments.values()].flatMap((it) => view.getCluster(it) ?? []));
  return [...clusters]
    .filter((it) => hasMissedCheckins(it, now))
    .map(({ displayName, namespace, name, lastSeenMs }) => ({
      name: displayName,
      key: toObjectKey(namespace, name),
      lastSeenMs,
    }));
}

export function formatOfflineNote(clusters: readonly OfflineCluster[]): string {
  return `${formatOfflineClusters(clusters)}. Fleet shows the last reported state of an offline cluster.`;
}
