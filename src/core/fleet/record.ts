import type { ErrorText } from "./errors/read-error.ts";
import type { LabelSelector } from "./label-selector.ts";
import type { BundleDeploymentRecord, BundleRecord } from "./bundle-record.ts";
import type { ConditionRecord } from "./condition.ts";

/**
 * Fleet's objects, reduced to the fields that Signalman needs. A raw object is projected to a record at decoding and is never
 * kept whole. Fleet omits false booleans and zero counts (`fleet-facts.md` §1.3); the records hold the explicit value.
 */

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
  /** The folders that the GitRepo reads (`readGitRepoFolders`), not `spec.paths` itself. Absent for the whole repository. */
  readonly folders?: readonly string[];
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
  /** Not from Fleet: core/state/app-names.ts adds these two before a verdict. Read them with `createAppResolver`. */
  readonly app?: AppName | undefined;
  readonly bundleApps?: BundleApps | undefined;
}

/** What people call an app, as core/app/name.ts decides it. Both texts are untrusted. */
export interface AppName {
  readonly name: string;
  /** Set if a label, a name or a folder shows the app's stage. A target or a cluster can also give one (`resolveStage`). */
  readonly stage?: string | undefined;
}

/** The apps of a GitRepo's bundles. */
export interface BundleApps {
  /** By the Bundle's name. An app has a `stage` only if it differs from the GitRepo's stage. */
  readonly byName: ReadonlyMap<string, AppName>;
  /** True if the GitRepo has several bundles, or had several earlier. */
  readonly hasSeveralBundles: boolean;
  /** The `Ledger.truncatedFolders` that the names were made with. */
  readonly truncatedFolders: readonly string[];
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
  /** Fleet's `agentCheckinInterval` for this cluster's agent (checkin-intervals.ts). */
  readonly checkinIntervalMs: number;
  /** Set if it has `templateValues`, which may be secret. */
  readonly hasTemplateValues?: true;
  /** `status.namespace`, where its BundleDeployments are. Absent if it is the name that Fleet computes. */
  readonly deploymentNamespace?: string;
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
