import { hash } from "node:crypto";
import { type Labelled, stageLabelsOf } from "../../app/labels.ts";
import type { AppName } from "../../fleet/record.ts";
import type { ClusterVerdict } from "../../verdict/clusters/count-clusters.ts";

/** At some 80 bytes each, they leave a history far below etcd's limit. */
const clustersMax = 2_000;

export interface PlacedCluster {
  /** The name shown to people. */
  readonly name: string;
  /** NAMESPACE/NAME of Fleet's Cluster. Absent if that is `name` in the GitRepo's namespace. */
  readonly key?: string | undefined;
  /** Set if it did not run the current commit well when this was written. */
  readonly isBehind?: true | undefined;
}

/** The clusters of a target, sorted by name. */
export function placedClusters(
  verdicts: readonly Omit<ClusterVerdict, "reasons">[],
  namespace: string,
): readonly PlacedCluster[] {
  return verdicts
    .toSorted((one, other) => ((one.name === other.name ? one.key < other.key : one.name < other.name) ? -1 : 1))
    .slice(0, clustersMax)
    .map(({ name, key, status }) => ({
      name,
      ...(key !== "" && key !== `${namespace}/${name}` && { key }),
      ...(status !== "ready" && { isBehind: true }),
    }));
}

/** One short text each for the labels and the app, for the names of the clusters, and for those that are behind. */
export function placementTexts(
  gitRepo: Labelled & { readonly app?: AppName | undefined },
  clusters: readonly PlacedCluster[] = [],
): string[] {
  const parts = [
    [stageLabelsOf(gitRepo), gitRepo.app],
    clusters.map((it) => [it.name, it.key]),
    clusters.filter((it) => it.isBehind),
  ];
  return parts.map((it) => hash("sha1", JSON.stringify(it), "base64url").slice(0, 8));
}
