import { isSameValue } from "../fleet/same-record.ts";
import { toShortHash } from "../fleet/short-hash.ts";
import type { EvaluatedDeployment } from "../verdict/clusters/evaluate-deployment.ts";
import type { TargetBundle } from "../verdict/rollout.ts";
import type { BundleFacts, RunningImages } from "../verdict/bundles/facts.ts";
import { type SamplingContext, compareByCluster, sampleWorkload } from "./sample.ts";

/**
 * The most deployment ids that are read for one bundle on one target. A template in fleet.yaml can give each of a thousand
 * clusters a different id.
 */
const sampledIdsMax = 8;

type SameIdDeployments = readonly [EvaluatedDeployment, ...EvaluatedDeployment[]];

/**
 * The value of `BundleFacts.running`; undefined until every sampled cluster is read. A cluster is read as soon as it is ready, so
 * that the result arrives within the settle time. `stored` has what the target's streams keep of this bundle, also over a
 * restart.
 */
export function sampleRunningImages(
  { bundle, own, stored }: { bundle: TargetBundle; own: readonly EvaluatedDeployment[]; stored: readonly BundleFacts[] },
  context: SamplingContext,
): BundleFacts["running"] {
  const { facts, record, isKnown } = bundle;
  // Images that were stored for the same content are not read again.
  const same = stored.find((it) => (isKnown ? it.digest === facts.digest : it.revision === facts.revision));
  if (same !== undefined) return same.running;
  const hasNothingToRead = record.isConfiguration === true || own.length === 0;
  if (!isKnown || hasNothingToRead) return undefined;
  // An image's name or tag may come from a secret Helm value.
  if (own.some((it) => it.deployment.hasSecretValues)) return undefined;
  const byId = [
    ...Map.groupBy(own.toSorted(compareByCluster), (it) => it.deployment.stagedDeploymentId).values(),
  ] as unknown as SameIdDeployments[];
  const byVariant = [...Map.groupBy(byId, ([it]) => it.deployment.variant).values()];
  if (byVariant.length > sampledIdsMax) return undefined;
  // One id of each variant comes first, so that the limit excludes no variant.
  const ordered = [...byVariant.flatMap((it) => it.slice(0, 1)), ...byVariant.flatMap((it) => it.slice(1))];
  const chosen = ordered.slice(0, sampledIdsMax);
  const read = chosen.flatMap((it) => sampleImages(it, context) ?? []);
  // If the ids that were read have different images, nothing is known about the ids that were not read.
  const haveSameImages = read.every((one) =>
    read.every((other) => one.variant !== other.variant || isSameValue(one.images, other.images)),
  );
  return read.length === chosen.length && (chosen.length === byId.length || haveSameImages) ? read : undefined;
}

function sampleImages(clusters: SameIdDeployments, context: SamplingContext): RunningImages | undefined {
  const { bundleName, stagedDeploymentId, variant = "" } = clusters[0].deployment;
  const id = toShortHash(stagedDeploymentId);
  const canRead = (it: EvaluatedDeployment) => it.verdict.status === "ready";
  const found = sampleWorkload({ purpose: "images", key: `${bundleName} ${id}`, candidates: () => clusters, canRead }, context);
  return found?.images && { cluster: clusters[0].cluster, variant, id, images: found.images };
}
