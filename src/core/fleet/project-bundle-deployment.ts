import { conditionOf } from "./condition.ts";
import { deploymentSourceOf } from "./errors/error-source.ts";
import { type ErrorSource, type ErrorText, noError, readResourceError } from "./errors/read-error.ts";
import { helmOpNameOf, sourceNameOf } from "./helm-op.ts";
import { modifiedResources, patchedFields } from "./patched-fields.ts";
import { readMetadata } from "./metadata.ts";
import { clusterVersionOf } from "./project-helm-op.ts";
import { type RawObject, flagOf, listOf, nameOf, numberOf, objectOf, timeMsOf } from "./raw-value.ts";
import type { BundleDeploymentRecord } from "./record.ts";
import { variantOf } from "./version.ts";

/** The number of messages that are read of an unready resource. It has one for each of its conditions. */
const detailsMax = 20;

/** A BundleDeployment that belongs to a GitRepo or a HelmOp; null for every other one. */
export function projectBundleDeployment(
  object: RawObject,
  { isFed }: { readonly isFed: boolean },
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
  const source = deploymentSourceOf(object, isFed);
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
    resourceMessage: nonReadyMessage(nonReady, source) || modifiedMessage(differing, source),
    resourceError: nonReady.some(hasFailed),
    shard: metadata.shard,
    ...(isFed && { isFed }),
    ...(resourceCount > 0 && { resourceCount }),
    ...(modified.length > 0 && { modified }),
    ...(differing.some(isMissingResource) && { lacksResource: true }),
    ...(nonReady.length > 1 && { otherUnreadyCount: nonReady.length - 1 }),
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

/** `Deployment shop/web: Replicas: 0/1`. Prefers a failed resource to one that is still progressing. */
function nonReadyMessage(entries: readonly RawObject[], source: ErrorSource): ErrorText {
  const entry = entries.find(hasFailed) ?? entries[0];
  if (entry === undefined) return noError;
  const texts = listOf(objectOf(entry["summary"])["message"]).filter((it) => typeof it === "string" && it !== "");
  const details = texts.length === 0 ? ["not ready"] : texts.slice(0, detailsMax);
  return readResourceError({ kind: entry["kind"], about: resourceOf(entry), details }, source);
}

function hasFailed(entry: RawObject): boolean {
  return flagOf(objectOf(entry["summary"])["error"]);
}

/** `ConfigMap shop/settings differs in data.color`, `… is missing`. Omits the patch's values, which may come from a Secret. */
function modifiedMessage(entries: readonly RawObject[], source: ErrorSource): ErrorText {
  const entry = entries.find(isMissingResource) ?? entries.find((it) => !isMissingJob(it)) ?? entries[0];
  if (entry === undefined) return noError;
  return readResourceError({ kind: entry["kind"], about: `${resourceOf(entry)} ${differenceOf(entry)}` }, source);
}

function differenceOf(entry: RawObject): string {
  // No object shows whether the Job succeeded, failed or was deleted by hand.
  if (isMissingJob(entry)) return "is missing: drop its ttlSecondsAfterFinished, or make it a Helm hook";
  if (flagOf(entry["missing"])) return "is missing";
  if (flagOf(entry["delete"])) return "is not in the commit";
  const fields = patchedFields(entry["patch"]);
  return fields === "" ? "differs" : `differs in ${fields}`;
}

function isMissingResource(entry: RawObject): boolean {
  return flagOf(entry["missing"]) && !isMissingJob(entry);
}

function isMissingJob(entry: RawObject): boolean {
  return entry["kind"] === "Job" && flagOf(entry["missing"]);
}

function resourceOf(entry: RawObject): string {
  const namespace = nameOf(entry["namespace"]);
  return `${nameOf(entry["kind"])} ${namespace === "" ? "" : `${namespace}/`}${nameOf(entry["name"])}`;
}
