import type { ConditionRecord } from "./condition.ts";
import type { ErrorText } from "./errors/read-error.ts";
import type { GitValuesScope } from "./helm-values.ts";
import type { LabelSelector } from "./label-selector.ts";
import type { ModifiedResource } from "./patched-fields.ts";
import type { BundleVersions, TaggedImage } from "./version.ts";
import type { HeldBackClusters } from "./held-back.ts";

// The records of Bundles and BundleDeployments. record.ts explains records, and has the other kinds.

/** One of Fleet's targets whose name, or whose ClusterGroup, clearly names a stage. */
export interface StageTarget {
  readonly stage: string;
  /** True for an entry of `targetCustomizations` in a fleet.yaml, and false for a target of the GitRepo. */
  readonly isCustomization: boolean;
  readonly clusterName?: string;
  readonly clusterGroup?: string;
  readonly clusterSelector?: LabelSelector;
}

/**
 * Whether a Bundle's templates can read a Secret. `possible`: they call `lookup`, or cannot be inspected. `throughValues`: they
 * render values with `tpl`, so values from outside the chart could call `lookup`.
 */
export const secretAccesses = ["none", "throughValues", "possible"] as const;
export type SecretAccess = (typeof secretAccesses)[number];

export interface BundleRecord {
  readonly kind: "Bundle";
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  /** Label `fleet.cattle.io/repo-name`: the GitRepo of the same namespace. For a HelmOp see `helm-op.ts`. */
  readonly gitRepoName: string;
  /**
   * Label `fleet.cattle.io/commit`, or the chart's version. null if a HelmOp's Bundle names no exact version; the Bundle then
   * matches any version that the HelmOp shows.
   */
  readonly commit: string | null;
  /** Set if a HelmOp's Bundle has a range instead of a version. */
  readonly awaitsVersion?: true;
  /** The users' labels, from its fleet.yaml or its GitRepo. Absent if there are none. Untrusted. */
  readonly labels?: Readonly<Record<string, string>>;
  /** The labels that name the commits of applications which the Bundle deploys (`source-labels.ts`). */
  readonly sourceLabels?: Readonly<Record<string, string>>;
  /** Absent if the Bundle's files show no version, or were not read (`ProjectOptions.readContent`). */
  readonly versions?: BundleVersions;
  /** For each variant (`computeVariant`), a hash of the files that its clusters read. Absent if all clusters read all files. */
  readonly digests?: Readonly<Record<string, string>>;
  /** Set only if `gitValues` is set. */
  readonly taggedImage?: TaggedImage;
  /** Set if the Bundle's files show that it has only CRDs and configuration. */
  readonly isConfiguration?: true;
  /** The names that Bundles of this Bundle's subfolders would have. Fleet puts their files into this Bundle too. */
  readonly below?: readonly string[];
  /** A hash of the files outside the folders of `below`, if there is any such folder. "" if no file at all can be deployed. */
  readonly ownFiles?: string | undefined;
  /** The names of the images that only Jobs and CronJobs have. */
  readonly jobImages?: readonly string[];
  /** Absent if the Bundle's files were not read. */
  readonly secretAccess?: SecretAccess;
  /** The name of these files in deployment ids. Absent until Fleet has processed them, and if they are not in the Bundle. */
  readonly contentId?: string;
  /** `helm.releaseName`, and the namespace that fleet.yaml names. Each is absent if it is not set, or is a template. */
  readonly releaseName?: string;
  readonly releaseNamespace?: string;
  /** Absent if none of the Bundle's targets names a stage. */
  readonly stageTargets?: readonly StageTarget[];
  /** Set if the Bundle has Helm values that its spec does not show, and all of them are from git (`readGitValuesScope`). */
  readonly gitValues?: GitValuesScope;
  /** `spec.keepResources`: the agents leave its resources on the clusters when it is removed. */
  readonly keepsResources?: true;
  readonly deleting: boolean;
  /** `metadata.deletionTimestamp`, in whole seconds. Set only while `deleting`. */
  readonly deletionMs?: number;
  /** Set if the Bundle was deleted manually, and this record replaces it (tombstones.ts). */
  readonly isTombstone?: true;
  /** The GitRepo's `forceSyncGeneration` when a Job last wrote the Bundle. Absent if it is 0. */
  readonly forceSyncGeneration?: number;
  readonly generation: number;
  readonly observedGeneration: number;
  readonly paused: boolean;
  /** null if the rollout strategy delays the change for no cluster. */
  readonly heldBack: HeldBackClusters | null;
  readonly desiredReady: number;
  /** `spec.correctDrift.enabled`. */
  readonly correctsDrift: boolean;
  readonly ready: ConditionRecord | null;
  /** As for a BundleDeployment. */
  readonly unredacted?: Partial<Pick<BundleRecord, "ready">>;
  readonly hasSecretValues?: true;
  readonly shard: string;
}

export interface BundleDeploymentRecord {
  readonly kind: "BundleDeployment";
  readonly uid: string;
  /** The cluster's own namespace (`cluster.status.namespace`). */
  readonly namespace: string;
  readonly name: string;
  readonly gitRepoName: string;
  /** Labels `fleet.cattle.io/bundle-namespace`, `bundle-name`, `cluster-namespace`, `cluster`. */
  readonly bundleNamespace: string;
  readonly bundleName: string;
  readonly clusterNamespace: string;
  readonly clusterName: string;
  /** See `BundleRecord.commit`. */
  readonly commit: string | null;
  /** `helm.version` for this cluster, which may be a range. A chart in the git repository has none. */
  readonly chartVersion?: string;
  /** The variant (`computeVariant`) of the options that the cluster is to run. Absent if it is "". */
  readonly variant?: string;
  /** `keepResources` for this cluster. A target can set it even if the Bundle does not. */
  readonly keepsResources?: true;
  /** Label `fleet.cattle.io/content-name`; "" on Fleet 0.13. */
  readonly contentName: string;
  /** False for OCI and HelmOps contents. No manifest id names them, so `contentName` cannot be checked (fleet-facts §1.2, W4). */
  readonly contentIsManifest: boolean;
  readonly deleting: boolean;
  readonly deploymentId: string;
  readonly stagedDeploymentId: string;
  readonly appliedDeploymentId: string;
  /** The number in `status.release`, which grows with each upgrade; 0 if there is none. */
  readonly helmRevision: number;
  readonly paused: boolean;
  readonly offSchedule: boolean;
  readonly waitingForValues: boolean;
  readonly isReady: boolean;
  readonly nonModified: boolean;
  readonly deployed: ConditionRecord | null;
  readonly installed: ConditionRecord | null;
  readonly monitored: ConditionRecord | null;
  readonly ready: ConditionRecord | null;
  /** The time of the agent's last change, by its clock: the newest `lastUpdateTime` of the conditions; 0 if there is none. */
  readonly reportedMs: number;
  /** Names the worst resource of `status.nonReadyStatus` or `modifiedStatus`, and its problem; "" if there is none. */
  readonly resourceMessage: ErrorText;
  /** Absent if no field of a live resource is known to differ. */
  readonly modified?: readonly ModifiedResource[];
  /** Set if a resource of its release is missing from the cluster. A Job that has gone, or another owner's resource, does not count. */
  readonly hasMissingResource?: true;
  /** Set if a workload is missing, or has too few available Pods. A rollout whose old Pods still serve does not count. */
  readonly hasOutage?: true;
  /** Set if the only problem is that workloads have too few Pods, and each still has at least half of them available. */
  readonly isHalfAvailable?: true;
  /** True if a `nonReadyStatus[].summary.error` is set: failed, not progressing. */
  readonly resourceError: boolean;
  /** The number of entries in `status.nonReadyStatus` other than the one in `resourceMessage`; absent if there are none. */
  readonly otherUnreadyCount?: number;
  /** The errors that the allowlist changes, without it. `SecretValueFilter` removes this field before the inventory. */
  readonly unredacted?: Partial<DeploymentErrors>;
  /** Set if the spec names a Secret. `SecretValueFilter` also sets it unless the bundle is shown to take nothing from one. */
  readonly hasSecretValues?: true;
  /** Set if it has Helm values from outside the chart. Signalman does not read them. */
  readonly hasHelmValues?: true;
  /** The number of resources in the release; absent until the agent has counted some. */
  readonly resourceCount?: number;
  readonly shard: string;
}

export type DeploymentErrors = Pick<BundleDeploymentRecord, "deployed" | "installed" | "monitored" | "ready" | "resourceMessage">;

/** Where a BundleDeployment is, or was. */
export type DeploymentLocation = Pick<BundleDeploymentRecord, "clusterNamespace" | "clusterName" | "bundleName">;
