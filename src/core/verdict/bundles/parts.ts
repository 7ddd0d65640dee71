import { limits } from "../../limits.ts";
import type { EvaluatedDeployment } from "../clusters/evaluate-deployment.ts";
import type { BundleFacts } from "./facts.ts";
import { type BundlePart, type Stage, type StagedCluster, getClusterStageName } from "../stage.ts";
import { isSameValue } from "../../fleet/same-record.ts";

// The clusters of one bundle can read different overlays and values. Its facts then have a **part** for each content in each
// stage. So a later comparison shows which clusters a change has touched (cluster-selection.ts). For example, if only c7 in prod
// has other values, the parts are `{ stage: "dev" }`, `{ stage: "prod", clusters: ["c7"] }` and `{ stage: "prod" }`. A part that
// lists no clusters is the **default part**: it has all other clusters of its stage.

/** The part that lists the cluster; or else the default part of the cluster's stage; or else the default part without a stage. */
export function findClusterPart<Item extends BundlePart>(
  parts: readonly Item[] | undefined,
  cluster: StagedCluster,
): Item | undefined {
  const stage = getClusterStageName(cluster.stage);
  return (
    parts?.find((it) => it.clusters?.includes(cluster.name)) ??
    parts?.find((it) => it.stage === stage && it.clusters === undefined) ??
    parts?.find((it) => it.stage === undefined && it.clusters === undefined)
  );
}

/** The facts of a bundle on one cluster. The digest is not known if the bundle was not in that cluster's stage. */
export function getClusterFacts({ stages, ...facts }: BundleFacts, cluster: StagedCluster): BundleFacts {
  const stage = getClusterStageName(cluster.stage);
  // A cluster that gives no stage (""), and facts that list no stages, cannot show that the bundle was absent.
  const isInStage = stage === "" || stages?.includes(stage) !== false;
  if (isInStage && facts.parts === undefined) return facts;
  // Drop the facts that describe the whole target, and take them from the cluster's part, if it has one.
  const {
    parts,
    digest: _digest,
    chartVersion: _chart,
    versions: _versions,
    byVariant: _by,
    running: _running,
    ...shared
  } = facts;
  const { stage: _stage, clusters: _clusters, ...own } = (isInStage ? findClusterPart(parts, cluster) : undefined) ?? {};
  return { ...shared, ...own };
}

/** True if the two differ at most in `stages`, which the facts on one stage do not have. */
export function isSameExceptStages(one: BundleFacts | undefined, other: BundleFacts | undefined): boolean {
  if (one?.stages === other?.stages) return isSameValue(one, other);
  return isSameValue({ ...one, stages: undefined }, { ...other, stages: undefined });
}

/** Each stream stores the names, so only this many clusters of a stage are listed in the parts of one bundle. */
const clusterNamesMax = 200;

type DeploymentGroup = readonly EvaluatedDeployment[];

export interface EvaluatedPart {
  readonly part: BundlePart;
  readonly evaluated: DeploymentGroup;
}

/** Splits a bundle's BundleDeployments on one target into parts. Empty if they are all in one part. */
export function splitIntoParts(
  evaluated: DeploymentGroup,
  getStage: (it: EvaluatedDeployment) => Stage,
): readonly EvaluatedPart[] {
  const byStage = [...Map.groupBy(evaluated, (it) => getClusterStageName(getStage(it)))].sort(([one], [other]) =>
    one < other ? -1 : 1,
  );
  const parts = byStage.flatMap(([stage, own]) => splitByContent(own, stage === "" ? {} : { stage }));
  return parts.length > 1 ? parts : [];
}

/**
 * Splits the clusters of one stage by their content and options. That can give too many parts or names, because a template in
 * fleet.yaml can give each of a thousand clusters other options. They are then split only by variant, or else not at all.
 */
function splitByContent(evaluated: DeploymentGroup, whole: BundlePart): readonly EvaluatedPart[] {
  const keys: readonly ((it: EvaluatedDeployment) => string)[] = [
    ({ deployment }) => `${deployment.variant} ${deployment.stagedDeploymentId}`,
    ({ deployment }) => deployment.variant ?? "",
  ];
  for (const getKey of keys) {
    const groups = [...Map.groupBy(evaluated, getKey)];
    if (groups.length > limits.listedClustersMax) continue;
    // The largest group becomes the default part, so that the fewest names are stored.
    const [largest, ...others] = sortLargestFirst(groups);
    if (largest === undefined || evaluated.length - largest.length > clusterNamesMax) continue;
    const listed = others.map((own) => ({ part: { ...whole, clusters: own.map((it) => it.cluster).sort() }, evaluated: own }));
    return [...listed, { part: whole, evaluated: largest }];
  }
  return [{ part: whole, evaluated }];
}

function sortLargestFirst(groups: readonly (readonly [key: string, evaluated: DeploymentGroup])[]): readonly DeploymentGroup[] {
  const sorted = groups.toSorted(([key, one], [otherKey, other]) => other.length - one.length || (key < otherKey ? -1 : 1));
  return sorted.map(([, it]) => it);
}
