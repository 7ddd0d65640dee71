import { readCondition } from "./condition.ts";
import { newDeploymentErrorSource, takesValuesFromSecret } from "./errors/error-source.ts";
import { readErrors } from "./errors/unredacted-errors.ts";
import { hasHelmValues } from "./helm-values.ts";
import { getHelmOpName, readSourceName } from "./helm-op.ts";
import { readModifiedResources } from "./patched-fields.ts";
import { readMetadata } from "./metadata.ts";
import { readClusterChartVersion } from "./project-helm-op.ts";
import { type RawObject, isTrue, toArray, toName, toNumber, toObject, parseTimeMs } from "./raw-value.ts";
import type { BundleDeploymentRecord } from "./bundle-record.ts";
import { computeVariant } from "./version.ts";
import { readResourceProblems } from "./resource-problems.ts";

/** A BundleDeployment that belongs to a GitRepo or a HelmOp; null for every other one. */
export function projectBundleDeployment(object: RawObject): BundleDeploymentRecord | null {
  const metadata = readMetadata(object);
  if (metadata === null) return null;
  const gitRepoName = readSourceName(metadata.labels);
  if (gitRepoName === "") return null;
  const isHelmOp = getHelmOpName(gitRepoName) !== null;
  const { labels } = metadata;
  const spec = toObject(object["spec"]);
  const status = toObject(object["status"]);
  const nonReady = toArray(status["nonReadyStatus"]).map(toObject);
  const differing = toArray(status["modifiedStatus"]).map(toObject);
  const modified = readModifiedResources(differing);
  const resources = { nonReady, differing, isIncomplete: isTrue(status["incompleteState"]) };
  const resourceCount = toNumber(toObject(status["resourceCounts"])["desiredReady"]);
  return {
    kind: "BundleDeployment",
    uid: metadata.uid,
    namespace: metadata.namespace,
    name: metadata.name,
    gitRepoName,
    bundleNamespace: toName(labels["fleet.cattle.io/bundle-namespace"]),
    bundleName: toName(labels["fleet.cattle.io/bundle-name"]),
    clusterNamespace: toName(labels["fleet.cattle.io/cluster-namespace"]),
    clusterName: toName(labels["fleet.cattle.io/cluster"]),
    // A target may have another version of the chart than its HelmOp.
    commit: isHelmOp ? null : toName(labels["fleet.cattle.io/commit"]),
    contentName: toName(labels["fleet.cattle.io/content-name"]),
    contentIsManifest: !isHelmOp && !isTrue(spec["ociContents"]) && Object.keys(toObject(spec["helmChartOptions"])).length === 0,
    deleting: metadata.deleting,
    deploymentId: toName(spec["deploymentID"]),
    stagedDeploymentId: toName(spec["stagedDeploymentID"]),
    appliedDeploymentId: toName(status["appliedDeploymentID"]),
    helmRevision: Number(/:(\d{1,9})$/.exec(toName(status["release"]))?.[1] ?? 0),
    paused: isTrue(spec["paused"]),
    offSchedule: isTrue(spec["offSchedule"]),
    waitingForValues: isTrue(spec["waitingForValues"]) || isTrue(status["waitingForValues"]),
    isReady: isTrue(status["ready"]),
    nonModified: isTrue(status["nonModified"]),
    ...readErrors((mayQuoteSecret) => {
      const source = newDeploymentErrorSource(object, mayQuoteSecret);
      return {
        deployed: readCondition(status, "Deployed", source),
        installed: readCondition(status, "Installed", source),
        monitored: readCondition(status, "Monitored", source),
        ready: readCondition(status, "Ready", source),
        ...readResourceProblems(resources, source),
      };
    }),
    reportedMs: toArray(status["conditions"]).reduce<number>(
      (newest, it) => Math.max(newest, parseTimeMs(toObject(it)["lastUpdateTime"])),
      0,
    ),
    shard: metadata.shard,
    ...(takesValuesFromSecret(spec) && { hasSecretValues: true }),
    ...(hasDeploymentValues(spec) && { hasHelmValues: true }),
    ...(resourceCount > 0 && { resourceCount }),
    ...(modified.length > 0 && { modified }),
    ...(isHelmOp ? readClusterChartVersion(spec) : readStagedVersion(spec)),
    ...(isTrue(toObject(spec["options"])["keepResources"]) && { keepsResources: true }),
  };
}

/** True if a BundleDeployment's spec gives its chart values, even if only in staged options. */
export function hasDeploymentValues({ valuesHash, options, stagedOptions }: RawObject): boolean {
  return hasHelmValues({ valuesHash, targets: [options, stagedOptions] });
}

/** The cluster's desired version. A paused cluster still runs the previous version, so the staged options take precedence. */
function readStagedVersion(spec: RawObject): Pick<BundleDeploymentRecord, "chartVersion" | "variant"> {
  const options = toObject(spec["stagedOptions"] ?? spec["options"]);
  const chartVersion = toName(toObject(options["helm"])["version"]);
  const variant = computeVariant(options);
  return { ...(chartVersion !== "" && { chartVersion }), ...(variant !== "" && { variant }) };
}
