import type { AppName } from "../../fleet/record.ts";
import type { ClusterCounts } from "../rollout.ts";

/** The apps that the first line of a message names. All texts are untrusted. */
export interface NamedApps {
  /** The commit that the listed versions belong to. */
  readonly commit: string;
  /** The first few apps. Never empty. */
  readonly listed: readonly NamedApp[];
  /** The number of further apps. */
  readonly more?: number | undefined;
  /** How many of the further apps are removed. If any app is removed, `listed` has one. */
  readonly moreRemoved?: number | undefined;
  /** The stage of the apps' GitRepo, if the GitRepo names a stage. */
  readonly stage?: string | undefined;
  /** The stages or clusters that the message is about. Absent if it is about all clusters, and none of them gives a stage. */
  readonly on?: NamedLocation | undefined;
  /** Set if the apps are on exactly one cluster. */
  readonly cluster?: string | undefined;
  /** Set if the apps are on several clusters, and these are few enough to name. */
  readonly clusters?: readonly string[] | undefined;
  /** The cluster counts of these apps. Set only in a message about some of several bundles, whose rollout counts all bundles. */
  readonly counts?: (Pick<ClusterCounts, "ready" | "total"> & { readonly failed?: number | undefined }) | undefined;
  /**
   * The numbers of the pull requests that changed these apps; 0 stands for the message's commit. Set only in a message about the
   * failure of some of several bundles, or about a failed Job that blames nobody.
   */
  readonly landings?: readonly number[] | undefined;
  /** Only in a message: set if Fleet's ids have changed, but no file that the target's clusters read. */
  readonly isUnchanged?: true | undefined;
}

/** One app with its version. `stage` is set only if it differs from the stage of the GitRepo. */
export interface NamedApp extends AppName {
  /**
   * The Bundle's name; "" if the app stands for several Bundles. Absent if an earlier version of Signalman stored the app, and
   * `name` then still includes the stage.
   */
  readonly bundle?: string | undefined;
  /** Absent if no version is known, or none of the known versions stands for the app. */
  readonly version?: string | undefined;
  /** The version that the rollout has replaced, if any. */
  readonly before?: string | undefined;
  /** See `AppVersion.of`. */
  readonly of?: string | undefined;
  /** See `Version.isSetInValues`. */
  readonly isSetInValues?: true | undefined;
  /** Set if the app has changed, but `version` was not seen to change. A text is then about the change, not about the version. */
  readonly keepsVersion?: true | undefined;
  readonly isRemoved?: true | undefined;
  /** Only with `isRemoved`: see `BundleChange.keepsResources`. */
  readonly keepsResources?: true | undefined;
  /** Set if it differs from `NamedApps.on`. */
  readonly on?: NamedLocation | undefined;
  /** Set instead of `version` if the stages have different versions. */
  readonly byStage?: readonly StageVersion[] | undefined;
}

export interface StageVersion extends Pick<NamedApp, "version" | "before" | "of" | "isSetInValues"> {
  readonly stages: readonly string[];
}

/** The stages and clusters that a message applies to. */
export interface NamedLocation {
  /** From development to production. */
  readonly stages: readonly string[];
  /** The number of clusters without a stage, and their names if they are few. */
  readonly count: number;
  readonly clusters: readonly string[];
  /** Those of `stages` in which the message applies to only some of the app's clusters. */
  readonly partly?: readonly PartOfStage[] | undefined;
}

/** `count` of the `total` clusters that an app has in a stage, with their names if they are few. */
export interface PartOfStage extends Pick<NamedLocation, "count" | "clusters"> {
  readonly stage: string;
  readonly total: number;
}
