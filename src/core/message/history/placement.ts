import { hash } from "node:crypto";
import { type Labelled, readStageLabels } from "../../app/labels.ts";
import type { AppName } from "../../fleet/record.ts";
import type { ClusterVerdict } from "../../verdict/clusters/count-clusters.ts";

/** A cluster takes about 80 bytes, so this many keep a history far below etcd's size limit. */
const clustersMax = 2_000;

export interface HistoryCluster {
  /** The name shown to people. */
  readonly name: string;
  /** NAMESPACE/NAME of Fleet's Cluster. Absent if that is `name` in the GitRepo's namespace. */
  readonly key?: string | undefined;
  /** Set if the cluster was not ready with the current commit when the history was written. */
  readonly isBehind?: true | undefined;
}

/** The clusters of a target, sorted by name. */
export function listHistoryClusters(
  verdicts: readonly Omit<ClusterVerdict, "reasons">[],
  namespace: string,
): readonly HistoryCluster[] {
  return verdicts
    .toSorted((one, other) => ((one.name === other.name ? one.key < other.key : one.name < other.name) ? -1 : 1))
    .slice(0, clustersMax)
    .map(({ name, key, status }) => ({
      name,
      ...(key !== "" && key !== `${namespace}/${name}` && { key }),
      ...(status !== "ready" && { isBehind: true }),
    }));
}

/**
 * Three short hashes that show whether a history needs an update: of the GitRepo's stage labels and app, of the names of the
 * clusters, and of the clusters that are behind.
 */
export function hashPlacement(
  gitRepo: Labelled & { readonly app?: AppName | undefined },
  clusters: readonly HistoryCluster[] = [],
): string[] {
  const parts = [
    [readStageLabels(gitRepo), gitRepo.app],
    clusters.map((it) => [it.name, it.key]),
    clusters.filter((it) => it.isBehind),
  ];
  return parts.map((it) => hash("sha1", JSON.stringify(it), "base64url").slice(0, 8));
}
