import { hasMissedCheckins } from "../../core/fleet/checkins.ts";
import type { GitRepoView } from "../../core/fleet/git-repo-view.ts";
import { toObjectKey } from "../../core/fleet/record-key.ts";
import { type OfflineCluster, formatOfflineClusters } from "../../core/history/queries/offline-clusters.ts";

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
