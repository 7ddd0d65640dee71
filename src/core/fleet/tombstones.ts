import { type ErrorText, noError } from "./errors/read-error.ts";
import type { GitRepoRecord } from "./record.ts";
import type { BundleDeploymentRecord, BundleRecord } from "./bundle-record.ts";

// Fleet recreates a manually deleted Bundle only with its next Job, and no object shows that it is still in git. So Signalman
// keeps tombstones: the Bundle as it was, and BundleDeployments whose resources are missing. Every verdict then treats the app
// like one whose workload was deleted.

/** What is stored about a manually deleted Bundle. */
export interface DeletedBundle {
  readonly bundle: BundleTombstone;
  readonly deployments: readonly DeploymentTombstone[];
  readonly deletionMs: number;
}

type DerivedField = "kind" | "namespace" | "gitRepoName" | "shard" | "deleting" | "observedGeneration" | "desiredReady";
export type BundleTombstone = Omit<BundleRecord, DerivedField | "paused" | "heldBack" | "correctsDrift" | "ready">;

export type DeploymentTombstone = Pick<
  BundleDeploymentRecord,
  "uid" | "namespace" | "clusterNamespace" | "clusterName" | "deploymentId" | "variant" | "chartVersion" | "keepsResources"
>;

const remedy = "To restore it, use Force Update or push a commit";
const texts = {
  uninstalled: `its Bundle was deleted, although it is still in git. ${remedy}` as ErrorText,
  kept: `its Bundle was deleted, and Fleet no longer manages its resources. ${remedy}` as ErrorText,
};

const trueCondition = { status: "True", reason: "", message: noError };

/** The records that replace a deleted Bundle and its BundleDeployments. They have the uids of the deleted objects. */
export function buildTombstoneRecords(
  deleted: DeletedBundle,
  gitRepo: GitRepoRecord,
): readonly (BundleRecord | BundleDeploymentRecord)[] {
  const { bundle: tombstone, deployments } = deleted;
  const bundle: BundleRecord = {
    ...tombstone,
    kind: "Bundle",
    namespace: gitRepo.namespace,
    gitRepoName: gitRepo.name,
    shard: gitRepo.shard,
    isTombstone: true,
    deleting: false,
    observedGeneration: tombstone.generation,
    paused: false,
    heldBack: null,
    desiredReady: deployments.length,
    correctsDrift: false,
    ready: null,
  };
  return [bundle, ...deployments.map((it) => buildDeploymentRecord(it, { bundle, reportedMs: deleted.deletionMs }))];
}

function buildDeploymentRecord(
  tombstone: DeploymentTombstone,
  { bundle, reportedMs }: { bundle: BundleRecord; reportedMs: number },
): BundleDeploymentRecord {
  const keepsResources = (tombstone.keepsResources ?? bundle.keepsResources) === true;
  return {
    ...tombstone,
    kind: "BundleDeployment",
    name: bundle.name,
    gitRepoName: bundle.gitRepoName,
    bundleNamespace: bundle.namespace,
    bundleName: bundle.name,
    shard: bundle.shard,
    commit: bundle.commit,
    contentName: "",
    contentIsManifest: false,
    deleting: false,
    stagedDeploymentId: tombstone.deploymentId,
    appliedDeploymentId: tombstone.deploymentId,
    helmRevision: 0,
    paused: false,
    offSchedule: false,
    waitingForValues: false,
    isReady: true,
    nonModified: false,
    deployed: trueCondition,
    installed: trueCondition,
    monitored: trueCondition,
    ready: null,
    reportedMs,
    resourceMessage: keepsResources ? texts.kept : texts.uninstalled,
    resourceError: false,
    ...(!keepsResources && { hasMissingResource: true, hasOutage: true }),
  };
}

/** Keeps only what a tombstone needs. The record's other fields would outlive the errors that they describe. */
export function toDeploymentTombstone(deployment: DeploymentTombstone): DeploymentTombstone {
  const { uid, namespace, clusterNamespace, clusterName, deploymentId, variant, chartVersion, keepsResources } = deployment;
  return {
    uid,
    namespace,
    clusterNamespace,
    clusterName,
    deploymentId,
    ...(variant !== undefined && { variant }),
    ...(chartVersion !== undefined && { chartVersion }),
    ...(keepsResources && { keepsResources }),
  };
}
