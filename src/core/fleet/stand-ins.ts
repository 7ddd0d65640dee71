import { type ErrorText, noError } from "./errors/read-error.ts";
import type { BundleDeploymentRecord, BundleRecord, GitRepoRecord } from "./record.ts";

// Fleet brings a Bundle that was deleted by hand back only with its next Job, and no object shows that git still wants it. So
// Signalman keeps stand-ins: the Bundle as it was, and BundleDeployments that lack their resources. Every verdict then treats
// the app like one whose workload was deleted.

/** What is remembered of a Bundle that was deleted by hand. */
export interface DeletedBundle {
  readonly bundle: KeptBundle;
  readonly deployments: readonly KeptDeployment[];
  readonly deletionMs: number;
}

type Derived = "kind" | "namespace" | "gitRepoName" | "shard" | "deleting" | "observedGeneration" | "desiredReady";
export type KeptBundle = Omit<BundleRecord, Derived | "paused" | "heldBack" | "correctsDrift" | "ready">;

export type KeptDeployment = Pick<
  BundleDeploymentRecord,
  "uid" | "namespace" | "clusterNamespace" | "clusterName" | "deploymentId" | "variant" | "chartVersion" | "keepsResources"
>;

const remedy = "To restore it, use Force Update or push a commit";
const texts = {
  uninstalled: `its Bundle was deleted, although it is still in git. ${remedy}` as ErrorText,
  kept: `its Bundle was deleted, and Fleet no longer manages its resources. ${remedy}` as ErrorText,
};

const holds = { status: "True", reason: "", message: noError };

/** The records that stand for a deleted Bundle and its BundleDeployments. They have the uids of the deleted objects. */
export function standInsOf(deleted: DeletedBundle, gitRepo: GitRepoRecord): readonly (BundleRecord | BundleDeploymentRecord)[] {
  const { bundle: kept, deployments } = deleted;
  const bundle: BundleRecord = {
    ...kept,
    kind: "Bundle",
    namespace: gitRepo.namespace,
    gitRepoName: gitRepo.name,
    shard: gitRepo.shard,
    isStandIn: true,
    deleting: false,
    observedGeneration: kept.generation,
    paused: false,
    heldBack: null,
    desiredReady: deployments.length,
    correctsDrift: false,
    ready: null,
  };
  return [bundle, ...deployments.map((it) => standInOn(it, { bundle, reportedMs: deleted.deletionMs }))];
}

function standInOn(
  kept: KeptDeployment,
  { bundle, reportedMs }: { bundle: BundleRecord; reportedMs: number },
): BundleDeploymentRecord {
  const isKept = (kept.keepsResources ?? bundle.keepsResources) === true;
  return {
    ...kept,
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
    stagedDeploymentId: kept.deploymentId,
    appliedDeploymentId: kept.deploymentId,
    helmRevision: 0,
    paused: false,
    offSchedule: false,
    waitingForValues: false,
    isReady: true,
    nonModified: false,
    deployed: holds,
    installed: holds,
    monitored: holds,
    ready: null,
    reportedMs,
    resourceMessage: isKept ? texts.kept : texts.uninstalled,
    resourceError: false,
    ...(!isKept && { lacksResource: true, hasOutage: true }),
  };
}

/** Keeps only what a stand-in needs. The record's other fields would outlive the errors that they describe. */
export function keptOf(deployment: KeptDeployment): KeptDeployment {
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
