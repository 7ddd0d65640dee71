import type { ErrorText } from "./errors/read-error.ts";
import type { GitValuesScope } from "./helm-values.ts";
import type { LabelSelector } from "./label-selector.ts";
import type { ModifiedResource } from "./patched-fields.ts";
import type { BundleVersions, TaggedImage } from "./version.ts";
import type { HeldBackClusters } from "./held-back.ts";

/**
 * Fleet's objects, reduced to the fields that Signalman needs. A raw object is projected to a record at decoding and is never
 * kept whole. Fleet omits false booleans and zero counts (`fleet-facts.md` §1.3); the records hold the explicit value.
 */

/** One entry of `status.conditions`; `status` is "True", "False" or "Unknown" (an absent condition has no entry). */
export interface ConditionRecord {
  readonly status: string;
  readonly reason: string;
  /** Untrusted text. */
  readonly message: ErrorText;
}

export interface GitRepoRecord {
  readonly kind: "GitRepo";
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Only the users' annotations (`getUserAnnotations`). Untrusted. */
  readonly annotations: Readonly<Record<string, string>>;
  /** The annotation `signalman.dev/suspend: "true"`. */
  readonly suspended: boolean;
  readonly creationMs: number;
  readonly deleting: boolean;
  readonly generation: number;
  /** `spec.repo` without a user and a password, because it is sent to every receiver. Untrusted. */
  readonly repo: string;
  /** "" if unset (Fleet then uses "master"). */
  readonly branch: string;
  readonly revision: string;
  /** The folders that the GitRepo reads (`pathsOf`). Absent if it reads the whole repository. */
  readonly paths?: readonly string[];
  /** The Secrets that the spec names, with which Fleet reads git, charts or a registry. Absent if there is none. */
  readonly secretNames?: readonly string[];
  readonly paused: boolean;
  readonly pollingDisabled: boolean;
  /** `spec.pollingInterval`, Fleet's default 15 s if unset. */
  readonly pollingIntervalMs: number;
  readonly forceSyncGeneration: number;
  /** Label `fleet.cattle.io/shard-ref`, "" if absent. */
  readonly shard: string;
  /** True if Fleet counts BundleDeployments for the GitRepo, in any shard (`status.summary.desiredReady`). */
  readonly hasDeployments: boolean;
  /** `status.commit`, "" before the first poll. */
  readonly commit: string;
  readonly observedGeneration: number;
  readonly updateGeneration: number;
  readonly gitJobStatus: string;
  readonly pollingCommit: string;
  readonly webhookCommit: string;
  /** `status.lastPollingTriggered`, seconds precision in Fleet; 0 if absent. */
  readonly lastPollingMs: number;
  /** `status.lastWebhookTime` (Fleet ≥ 0.15); 0 if absent. */
  readonly lastWebhookMs: number;
  readonly accepted: ConditionRecord | null;
  readonly stalled: ConditionRecord | null;
  readonly gitPolling: ConditionRecord | null;
  /** `lastUpdateTime` of `gitPolling`; 0 if absent. */
  readonly gitPollingMs: number;
  readonly ready: ConditionRecord | null;
  /** `app` and `bundleApps` are not from Fleet: core/state/app-names.ts adds them before a verdict. Read them with `appsOn`. */
  readonly app?: AppName | undefined;
  readonly bundleApps?: BundleApps | undefined;
}

/** What people call an app, as core/app/name.ts decides it. Both texts are untrusted. */
export interface AppName {
  readonly name: string;
  /** Set if a label, a name or a folder shows the app's stage. A target or a cluster can also give one (`stageOf`). */
  readonly stage?: string | undefined;
}

/** The apps of a GitRepo's bundles. */
export interface BundleApps {
  /** By the Bundle's name. An app has a `stage` only if it differs from the GitRepo's stage. */
  readonly byName: ReadonlyMap<string, AppName>;
  /** True if the GitRepo has several bundles, or had several earlier. */
  readonly hasSeveralBundles: boolean;
  /** The `Ledger.truncatedFolders` that the names were made with. */
  readonly cutFolders: readonly string[];
}

/** The fields by which the streams and the siblings of a GitRepo are found, also after its deletion. */
export type GitRepoReference = Pick<GitRepoRecord, "namespace" | "name" | "repo">;

export interface JobRecord {
  readonly kind: "Job";
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  /** The owner reference of kind GitRepo: a Job without one is not Fleet's and is not projected. */
  readonly gitRepoUid: string;
  readonly gitRepoName: string;
  /** Annotation `commit`. */
  readonly commit: string;
  /** Annotation `generation`. */
  readonly generation: number;
  readonly forceSyncGeneration: number;
  readonly outcome: "unfinished" | "complete" | "failed";
  readonly message: ErrorText;
  /** `status.completionTime`, whole seconds as `lastPollingTriggered`; 0 if it has not completed. */
  readonly completedMs: number;
  readonly shard: string;
}

/** One of Fleet's targets whose name, or whose ClusterGroup, clearly names a stage. */
export interface StageTarget {
  readonly stage: string;
  /** True for an entry of `targetCustomizations` in a fleet.yaml, and false for a target of the GitRepo. */
  readonly isCustomization: boolean;
  readonly clusterName?: string;
  readonly clusterGroup?: string;
  readonly clusterSelector?: LabelSelector;
}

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
  /** Set if the Helm values may come from a Secret, so that errors may quote it (`SecretValueTracker`). */
  readonly hasSecretValues?: true;
  /** The number of resources in the release; absent until the agent has counted some. */
  readonly resourceCount?: number;
  readonly shard: string;
}

/** Where a BundleDeployment is, or was. */
export type DeploymentLocation = Pick<BundleDeploymentRecord, "clusterNamespace" | "clusterName" | "bundleName">;

export interface ClusterRecord {
  readonly kind: "Cluster";
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  /** The name shown to people: label `management.cattle.io/cluster-display-name`, else `name`. */
  readonly displayName: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly paused: boolean;
  readonly creationMs: number;
  /** Set while Fleet unregisters the cluster. */
  readonly deleting?: true;
  /** The last known check-in, which outlasts a redeploy of the agent (checkins.ts); 0 if the cluster never had an agent. */
  readonly lastSeenMs: number;
  /** Set if Fleet has cleared the check-in. `lastSeenMs` is then the time of the redeploy. */
  readonly isLastSeenEstimated?: true;
  /** The time of the agent's first check-in after it counted as offline (checkins.ts); 0 if that was not seen. */
  readonly reconnectedMs: number;
  /** Fleet's `agentCheckinInterval`, from Signalman's settings; Fleet's default 15 min if unset. */
  readonly checkinIntervalMs: number;
  /** `status.namespace`, where its BundleDeployments are. Absent if it is the name that Fleet computes. */
  readonly deploymentNamespace?: string;
  /** `namespace/name` of the Secret with which Fleet administers the cluster. Absent if its agent registered by itself. */
  readonly kubeconfigSecret?: string;
}

export interface ClusterGroupRecord {
  readonly kind: "ClusterGroup";
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  /** `spec.selector` for the Clusters of its namespace; null if absent or invalid, which to Fleet means no clusters. */
  readonly selector: LabelSelector | null;
}

/** The kinds that are watched, with the record that each is projected to. */
export type FleetRecord = GitRepoRecord | JobRecord | BundleRecord | BundleDeploymentRecord | ClusterRecord | ClusterGroupRecord;
export type FleetKind = FleetRecord["kind"];

/** The kinds of object that are read. A HelmOp becomes a GitRepo record (`helm-op.ts`). */
export type FleetObjectKind = FleetKind | "HelmOp";

/** One change from the reflector or a recording. A relist after a gap arrives as single changes too. */
export type RecordChange =
  | { readonly kind: "put"; readonly record: FleetRecord }
  | { readonly kind: "remove"; readonly recordKind: FleetKind; readonly uid: string };

/** elsewhere: the GitRepo exists, but belongs to another shard. */
export type FleetChange = RecordChange | { readonly kind: "elsewhere"; readonly gitRepo: GitRepoRecord };
