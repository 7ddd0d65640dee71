import { conditionOf } from "./condition.ts";
import { deploymentSourceOf } from "./errors/error-source.ts";
import { helmOpNameOf, sourceNameOf } from "./helm-op.ts";
import { modifiedResources } from "./patched-fields.ts";
import { readMetadata } from "./metadata.ts";
import { clusterVersionOf } from "./project-helm-op.ts";
import { type RawObject, flagOf, listOf, nameOf, numberOf, objectOf, timeMsOf } from "./raw-value.ts";
import type { BundleDeploymentRecord } from "./record.ts";
import { variantOf } from "./version.ts";
import { resourceProblems } from "./resource-problems.ts";

/** A BundleDeployment that belongs to a GitRepo or a HelmOp; null for every other one. */
export function projectBundleDeployment(
  object: RawObject,
  { hasSecretValues }: { readonly hasSecretValues: boolean },
): BundleDeploymentRecord | null {
  const metadata = readMetadata(object);
  if (metadata === null) return null;
  const gitRepoName = sourceNameOf(metadata.labels);
  if (gitRepoName === "") return null;
  const isOfHelmOp = helmOpNameOf(gitRepoName) !== null;
  const { labels } = metadata;
  const spec = objectOf(object["spec"]);
  const status = objectOf(object["status"]);
  const nonReady = listOf(status["nonReadyStatus"]).map(objectOf);
  const differing = listOf(status["modifiedStatus"]).map(objectOf);
  const modified = modifiedResources(differing);
  const source = deploymentSourceOf(object, hasSecretValues);
  const resourceCount = numberOf(objectOf(status["resourceCounts"])["desiredReady"]);
  return {
    kind: "BundleDeployment",
    uid: metadata.uid,
    namespace: metadata.namespace,
    name: metadata.name,
    gitRepoName,
    bundleNamespace: nameOf(labels["fleet.cattle.io/bundle-namespace"]),
    bundleName: nameOf(labels["fleet.cattle.io/bundle-name"]),
    clusterNamespace: nameOf(labels["fleet.cattle.io/cluster-namespace"]),
    clusterName: nameOf(labels["fleet.cattle.io/cluster"]),
    // A target may have another version of the chart than its HelmOp.
    commit: isOfHelmOp ? null : nameOf(labels["fleet.cattle.io/commit"]),
    contentName: nameOf(labels["fleet.cattle.io/content-name"]),
    contentIsManifest:
      !isOfHelmOp && !flagOf(spec["ociContents"]) && Object.keys(objectOf(spec["helmChartOptions"])).length === 0,
    deleting: metadata.deleting,
    deploymentId: nameOf(spec["deploymentID"]),
    stagedDeploymentId: nameOf(spec["stagedDeploymentID"]),
    appliedDeploymentId: nameOf(status["appliedDeploymentID"]),
    helmRevision: Number(/:(\d{1,9})$/.exec(nameOf(status["release"]))?.[1] ?? 0),
    paused: flagOf(spec["paused"]),
    offSchedule: flagOf(spec["offSchedule"]),
    waitingForValues: flagOf(spec["waitingForValues"]) || flagOf(status["waitingForValues"]),
    isReady: flagOf(status["ready"]),
    nonModified: flagOf(status["nonModified"]),
    deployed: conditionOf(status, "Deployed", source),
    installed: conditionOf(status, "Installed", source),
    monitored: conditionOf(status, "Monitored", source),
    ready: conditionOf(status, "Ready", source),
    reportedMs: listOf(status["conditions"]).reduce<number>(
      (newest, it) => Math.max(newest, timeMsOf(objectOf(it)["lastUpdateTime"])),
      0,
    ),
    ...resourceProblems({ nonReady, differing, isIncomplete: flagOf(status["incompleteState"]) }, source),
    shard: metadata.shard,
    ...(hasSecretValues && { hasSecretValues }),
    ...(resourceCount > 0 && { resourceCount }),
    ...(modified.length > 0 && { modified }),
    ...(isOfHelmOp ? clusterVersionOf(spec) : stagedVersionOf(spec)),
    ...(flagOf(objectOf(spec["options"])["keepResources"]) && { keepsResources: true }),
  };
}

/** The version that the cluster is to run. A paused cluster still runs the former version, so the staged options come first. */
function stagedVersionOf(spec: RawObject): Pick<BundleDeploymentRecord, "chartVersion" | "variant"> {
  const options = objectOf(spec["stagedOptions"] ?? spec["options"]);
  const [chartVersion, variant] = [nameOf(objectOf(options["helm"])["version"]), variantOf(options)];
  return { ...(chartVersion !== "" && { chartVersion }), ...(variant !== "" && { variant }) };
}
