import type { AppName } from "../../fleet/record.ts";
import type { ClusterCounts } from "../rollout.ts";

/** The apps that a first line names. All texts are untrusted. */
export interface NamedApps {
  /** The versions are those of this commit. */
  readonly commit: string;
  /** The first few. Never empty. */
  readonly listed: readonly NamedApp[];
  /** The number of further apps. */
  readonly more?: number | undefined;
  /** The stage of their GitRepo, if it names one. */
  readonly stage?: string | undefined;
  /** Set if they are on one cluster. */
  readonly cluster?: string | undefined;
  /** Set if they are on a few more. */
  readonly clusters?: readonly string[] | undefined;
  /** Only in a message about some of several bundles, whose rollout counts the clusters of all. */
  readonly counts?: (Pick<ClusterCounts, "ready" | "total"> & { readonly failed?: number | undefined }) | undefined;
  /** Only in a message about the failure of some of several bundles: the message's landings that changed them. 0 is its commit. */
  readonly landings?: readonly number[] | undefined;
  /** Only in a message: set if Fleet's ids have changed, but no file that the target's clusters read. */
  readonly isUnchanged?: true | undefined;
}

/** It has a `stage` only if that is not its GitRepo's. */
export interface NamedApp extends AppName {
  /** The Bundle's name; "" if it stands for several. Absent if an earlier version stored it, whose names still have their stage. */
  readonly bundle?: string | undefined;
  /** Absent if none is known, or none stands for the app. */
  readonly version?: string | undefined;
  /** Set if the rollout has replaced another version. */
  readonly before?: string | undefined;
  /** See `AppVersion.of`. */
  readonly of?: string | undefined;
  /** See `Version.isSetInValues`. */
  readonly isSetInValues?: true | undefined;
  readonly isRemoved?: true | undefined;
}
