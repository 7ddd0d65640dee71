import type { GitValuesScope } from "../fleet/helm-values.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import type { BundleRecord } from "../fleet/bundle-record.ts";
import type { ReasonCode } from "./reasons/reason-codes.ts";
import type { BundlePart, SelectionsByBundle, TargetStages } from "./stage.ts";
import type { BundleOnCluster } from "./bundle-on-cluster.ts";
import type { BundleFacts } from "./bundles/facts.ts";
import type { Failure, Remedy } from "./failures/failure.ts";

/** One attempt to deploy one commit of a GitRepo to its clusters. */
export interface RolloutKey {
  readonly gitRepoUid: string;
  /** May be `unknownCommit`. */
  readonly commit: string;
  readonly generation: number;
  readonly forceSyncGeneration: number;
}

/**
 * - deploying: in progress, or waiting (see `waitingFor`).
 * - ready: deployed by the rule of fleet-facts §1.3, and healthy for `settle`.
 * - failed: Fleet will not fix the problem by itself, or has not fixed it within the grace period.
 */
export type RolloutPhase = "deploying" | "ready" | "failed";

/** A reason why a rollout is not ready: the clause, its subject, and since when. `core/message` renders the text. */
export interface Reason {
  readonly code: ReasonCode;
  readonly bundle: string;
  /** Display name of the cluster; "" if the reason is about no cluster. */
  readonly cluster: string;
  /** Fleet's message, or "". Truncated and untrusted. */
  readonly message: string;
  readonly sinceMs: number;
  /** Set if the wait is for the agent's next check-in: the time of its last one; 0 if it never checked in. */
  readonly checkinMs?: number | undefined;
}

export interface ClusterCounts {
  readonly total: number;
  readonly ready: number;
  readonly failed: number;
  readonly offline: number;
  readonly paused: number;
  /** Everything else that is not ready. total = ready + failed + offline + paused + updating. */
  readonly updating: number;
  /** Names for texts, sorted, at most `limits.listedClustersMax` each. */
  readonly offlineNames: readonly string[];
  readonly pausedNames: readonly string[];
  readonly failedNames: readonly string[];
  readonly updatingNames: readonly string[];
}

/** How many GitRepos of a group have deployed its commit. */
export interface GitRepoCounts {
  readonly total: number;
  readonly ready: number;
  readonly failed: number;
  /** Names for texts, sorted, at most `limits.listedClustersMax` each. */
  readonly failedNames: readonly string[];
  /** GitRepos that are still deploying, or show another commit. */
  readonly waitingNames: readonly string[];
}

/** The verdict on one rollout in one scope (GitRepo × target). Events, messages and `explain` derive from this value alone. */
export interface Rollout {
  readonly gitRepo: GitRepoRecord;
  /** "" for the unnamed target. */
  readonly target: string;
  readonly key: RolloutKey;
  readonly phase: RolloutPhase;
  /** True if rule A holds (ready-rule.ts): the commit's bundles are in the API. */
  readonly applied: boolean;
  /** True if the whole rule holds and only the settle time is left ("40/40 clusters ready, verifying"). */
  readonly confirming: boolean;
  /** Ordered by importance, at most `limits.reasonsMax`; empty when ready. */
  readonly waitingFor: readonly Reason[];
  /** Set exactly when phase is "failed". */
  readonly failure: Failure | null;
  /** The page in Rancher of the workload that the failure, or else the first reason, is about. */
  readonly workloadUrl?: string;
  /** Identifies the Pod failures that must be reported to the commit's author at once. Changing counts do not change the id. */
  readonly causeId?: string;
  /** Set just after Signalman starts, while a Pod's cause that the previous process has reported may not have been read again. */
  readonly awaitsCause?: true;
  /** Absent if no bundle is Modified. */
  readonly remedies?: readonly Remedy[];
  readonly clusters: ClusterCounts;
  readonly bundles: number;
  /**
   * True if a cluster of the target gets other content or options with this rollout, or Fleet cannot apply the commit. An earlier
   * change that is still on its way counts too.
   */
  readonly changed: boolean;
  /** Set if `changed` is true only because of an earlier change. */
  readonly isChangeInherited?: true;
  /** Set if the previous commit's Job may have cloned this commit. The deployment ids then mix the changes of both commits. */
  readonly mayHaveComeEarlier?: true;
  /** Set if Fleet's Job had failed for the attempt before. */
  readonly followsFailedJob?: true;
  readonly startedMs: number;
  /**
   * True if this is known to be Fleet's desired commit: `spec.revision` pins it, the host reports it as the branch's head, or two
   * later polls still show it (fleet-facts §1.3). Matters if it is older than the reported commit. False: it may come from a late
   * webhook.
   */
  readonly wanted: boolean;
  /** Set only if the rollout failed and every cluster runs another commit. */
  readonly previous?: PreviousCommit;
  /** Absent for a group. */
  readonly targetBundles?: TargetBundles;
  /** core/reconcile adds this to a finished verdict. Absent for a group. */
  readonly stages?: TargetStages<Rollout>;
  /** Set only for a group of GitRepos. */
  readonly gitRepos?: GitRepoCounts;
  /** Set for a group if a member is pinned to the commit. The commit may then not be on the group's branch. */
  readonly isPinned?: true;
}

/** The GitRepo's bundles, as one target has them. */
export interface TargetBundles {
  readonly byName: ReadonlyMap<string, TargetBundle>;
  /** True once the objects show all that the commit does. Until then a bundle may be missing, or be the previous commit's. */
  readonly isComplete: boolean;
  /** True once Fleet has written every Bundle of the commit, or some before its Job failed. The clusters may not have them yet. */
  readonly isWritten: boolean;
  /** True while Fleet's controller has propagated the commit to none of the target's clusters. */
  readonly awaitsController: boolean;
  /** The commit of the last attempt before this one that Fleet has applied; "" if none is known. */
  readonly appliedBefore: string;
  /** True once the written commit has also been confirmed for the settle time, so the Job cannot have cloned a later commit. */
  readonly isSettled: boolean;
  /** The bundles that Fleet is still removing from the target. */
  readonly leaving: ReadonlySet<string>;
  /** Counts the clusters that have any of these bundles. Other bundles do not affect a cluster's status here. */
  readonly countClusters: (names: readonly string[], selections?: SelectionsByBundle) => ClusterCounts;
}

/** The Pod failures that waiting does not resolve. */
export const podFailureKinds = ["image", "configuration", "memory", "crash", "scheduling"] as const;
export type PodFailureKind = (typeof podFailureKinds)[number];

/** A sign that a bundle will not run, although its grace or deadline may not be over. */
export interface BundleProblem {
  /** One cluster that shows the problem, as in `BundleOnCluster.key`; "" for an error of the Bundle itself. */
  readonly cluster: string;
  /** True if the problem began before the rollout's commit. */
  readonly isPreexisting: boolean;
  /** Set if the bundle's Pods show a failure. */
  readonly pods?: PodProblem;
}

export interface PodProblem {
  readonly failureKind: PodFailureKind;
  /** The Pods' cause. Untrusted. */
  readonly text: string;
  /** True if a container has ended at least twice within a few minutes. */
  readonly isCrashLoop: boolean;
}

/** One bundle on one target. */
export interface TargetBundle {
  readonly facts: BundleFacts;
  readonly record: BundleRecord;
  readonly isOnTarget: boolean;
  /**
   * True if the Job wrote other Bundles of the commit, and failed without writing this Bundle, whose folder is unreadable or
   * gone.
   */
  readonly isSkipped: boolean;
  /** False while Fleet's objects do not show what each cluster of the target gets of the bundle. */
  readonly isKnown: boolean;
  /** The bundle's phase, whatever the GitRepo's other bundles do. */
  readonly phase: RolloutPhase;
  /**
   * The verdict as if the GitRepo had only this bundle; read it with `computeAppHealth`. Set if the GitRepo has several bundles,
   * and this bundle is not healthy on some cluster.
   */
  readonly alone?: Rollout | undefined;
  /**
   * A verdict with the bundle's own failure, set once the grace period is over. Unlike `alone`, it is also set while Fleet
   * applies another commit, or cannot apply that commit.
   */
  readonly failed?: Rollout | undefined;
  /** True if Fleet cannot apply the commit, but the bundle has been healthy on every cluster for the settle time. */
  readonly isStillHealthy: boolean;
  /** True if, in addition, Fleet's Job has failed, and every cluster has the Bundle as an earlier Job wrote it. */
  readonly isHealthyAfterJobFailure?: boolean;
  /** The commit whose change of the bundle has not run yet, or has run only in this rollout; "" if there is none. */
  readonly changedBy: string;
  readonly problem?: BundleProblem | undefined;
  /** True if the last cluster that lost the bundle did so although the Bundle had not changed. */
  readonly isUntargeted: boolean;
  readonly clusterCount: number;
  /** The list is built lazily, because most evaluations do not need it. */
  readonly clusters: () => readonly BundleOnCluster[];
  /** True if a cluster of the target gets a change of the bundle with this rollout. */
  readonly isChanged: boolean;
  /** True if every cluster of the target has applied the bundle's current content and options. */
  readonly isApplied: boolean;
  /** Set if the bundle has Helm values from git. */
  readonly values?: GitValues | undefined;
}

interface GitValues extends OptionIds, Pick<BundlePart, "stage"> {
  readonly from: GitValuesScope;
  /** The same for each of `BundleFacts.parts`. */
  readonly parts?: readonly (BundlePart & OptionIds)[];
}

interface OptionIds {
  /** The first few hashes of the clusters' options. The options include the values, so other values give other hashes. */
  readonly optionIds: readonly string[];
}

export interface PreviousCommit {
  readonly commit: string;
  /** True once the commit has run for `settle`. Before that it does not count as deployed. */
  readonly hasSettled: boolean;
}
