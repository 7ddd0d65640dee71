import { limits } from "../../limits.ts";
import type { JudgedDeployment } from "../clusters/judged.ts";
import type { BundleFacts } from "../rollout.ts";
import { type Part, type Stage, type StagedCluster, clusterStageIn } from "../stage.ts";
import { isSameValue } from "../../fleet/same-record.ts";

// The clusters of one bundle can read different overlays and values. Its facts then have a **part** for each content in
// each stage. So a later comparison shows which clusters a change has touched (places.ts).

export function partOf<Some extends Part>(parts: readonly Some[] | undefined, cluster: StagedCluster): Some | undefined {
  const stage = clusterStageIn(cluster.stage);
  return (
    parts?.find((it) => it.clusters?.includes(cluster.name)) ??
    parts?.find((it) => it.stage === stage && it.clusters === undefined) ??
    parts?.find((it) => it.stage === undefined && it.clusters === undefined)
  );
}

/** The facts of a bundle on one cluster. The digest is not known if the bundle was not in that cluster's stage. */
export function factsOn({ stages, ...facts }: BundleFacts, cluster: StagedCluster): BundleFacts {
  const stage = clusterStageIn(cluster.stage);
  const isThere = stage === "" || stages?.includes(stage) !== false;
  if (isThere && facts.parts === undefined) return facts;
  const {
    parts,
    digest: _digest,
    chartVersion: _chart,
    versions: _versions,
    byVariant: _by,
    running: _running,
    ...shared
  } = facts;
  const { stage: _stage, clusters: _clusters, ...own } = (isThere ? partOf(parts, cluster) : undefined) ?? {};
  return { ...shared, ...own };
}

/** True if the two differ at most in `stages`, which the facts on one stage do not have. */
export function areAlikeFacts(one: BundleFacts | undefined, other: BundleFacts | undefined): boolean {
  if (one?.stages === other?.stages) return isSameValue(one, other);
  return isSameValue({ ...one, stages: undefined }, { ...other, stages: undefined });
}

/** Each stream stores the names, so only this many clusters of a stage are listed in the parts of one bundle. */
const listedClustersMax = 200;

type Alike = readonly JudgedDeployment[];

export interface JudgedPart {
  readonly part: Part;
  readonly judged: Alike;
}

/** Divides a bundle's BundleDeployments on one target into parts. Empty if they are all in one part. */
export function partsAmong(judged: Alike, stageOf: (it: JudgedDeployment) => Stage): readonly JudgedPart[] {
  const byStage = [...Map.groupBy(judged, (it) => clusterStageIn(stageOf(it)))].sort(([one], [other]) => (one < other ? -1 : 1));
  const parts = byStage.flatMap(([stage, own]) => byContent(own, stage === "" ? {} : { stage }));
  return parts.length > 1 ? parts : [];
}

/** A template in fleet.yaml can give each of a thousand clusters other options. Only their variants tell them apart then. */
function byContent(judged: Alike, whole: Part): readonly JudgedPart[] {
  const keys: readonly ((it: JudgedDeployment) => string)[] = [
    ({ deployment }) => `${deployment.variant} ${deployment.stagedDeploymentId}`,
    ({ deployment }) => deployment.variant ?? "",
  ];
  for (const keyOf of keys) {
    const groups = [...Map.groupBy(judged, keyOf)];
    const [rest = [], ...others] = groups.length > limits.listedClustersMax ? [] : largestFirst(groups);
    if (rest.length === 0 || judged.length - rest.length > listedClustersMax) continue;
    const listed = others.map((own) => ({ part: { ...whole, clusters: own.map((it) => it.cluster).sort() }, judged: own }));
    return [...listed, { part: whole, judged: rest }];
  }
  return [{ part: whole, judged }];
}

function largestFirst(groups: readonly (readonly [key: string, judged: Alike])[]): readonly Alike[] {
  const sorted = groups.toSorted(([key, one], [otherKey, other]) => other.length - one.length || (key < otherKey ? -1 : 1));
  return sorted.map(([, it]) => it);
}
