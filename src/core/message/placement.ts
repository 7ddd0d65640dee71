import { hash } from "node:crypto";
import type { ClusterVerdict } from "../rollout/count-clusters.ts";

/** At some 80 bytes each, they leave a history far below etcd's limit. */
const clustersMax = 2_000;

interface Labelled {
  readonly labels?: Readonly<Record<string, string>> | undefined;
}

/** What the labels of a GitRepo say about its place among apps and stages. */
export interface StageLabels {
  readonly app?: string | undefined;
  readonly stage?: string | undefined;
  /** A stage with a lower number gets a change first. */
  readonly order?: number | undefined;
}

export interface PlacedCluster {
  /** The name shown to people. */
  readonly name: string;
  /** NAMESPACE/NAME of Fleet's Cluster. Absent if that is `name` in the GitRepo's namespace. */
  readonly key?: string | undefined;
  /** Set if it did not run the current commit well when this was written. */
  readonly isBehind?: true | undefined;
}

/** undefined if it has none of the labels. An order that is no whole number is ignored. */
export function stageLabelsOf({ labels = {} }: Labelled): StageLabels | undefined {
  const [app, stage, order = ""] = ["app", "stage", "stage-order"].map((it) => labels[`signalman.dev/${it}`]);
  const found = { ...(app && { app }), ...(stage && { stage }), ...(/^\d{1,9}$/.test(order) && { order: Number(order) }) };
  return Object.keys(found).length === 0 ? undefined : found;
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

/** One short text each for the labels, for the names of the clusters, and for those that are behind. */
export function placementTexts(gitRepo: Labelled, clusters: readonly PlacedCluster[] = []): string[] {
  const parts = [stageLabelsOf(gitRepo) ?? {}, clusters.map((it) => [it.name, it.key]), clusters.filter((it) => it.isBehind)];
  return parts.map((it) => hash("sha1", JSON.stringify(it), "base64url").slice(0, 8));
}
