import { formatTimeAndDay, formatNameList } from "../../message/sentences/names.ts";
import type { RolloutHistory } from "../rollout-history.ts";
import type { LiveStatus } from "./live-status.ts";

/** A cluster whose agent has stopped checking in. Fleet keeps counting it in its last reported state. */
export interface OfflineCluster {
  readonly name: string;
  /** NAMESPACE/NAME. */
  readonly key: string;
  readonly lastSeenMs: number;
}

export function listStageOfflineClusters(
  { namespace, clusters = [] }: Pick<RolloutHistory, "namespace" | "clusters">,
  offlineClusters: LiveStatus["offlineClusters"],
): readonly OfflineCluster[] {
  if (!offlineClusters?.size) return [];
  return clusters.flatMap(({ name, key = `${namespace}/${name}` }) => {
    const lastSeenMs = offlineClusters.get(key);
    return lastSeenMs === undefined ? [] : { name, key, lastSeenMs };
  });
}

/** `offline since 08:37 UTC on 02 Jan: north, south`; "" if none is offline. The time is that of the last one to go offline. */
export function formatOfflineClusters(clusters: readonly Omit<OfflineCluster, "key">[] = []): string {
  if (clusters.length === 0) return "";
  const sinceMs = clusters.reduce((ms, it) => Math.max(ms, it.lastSeenMs), 0);
  return `offline since ${formatTimeAndDay(sinceMs)}: ${formatNameList(clusters.map((it) => it.name).sort(), clusters.length)}`;
}
