import type { AppName } from "../../fleet/record.ts";
import type { Version } from "../../fleet/version.ts";
import type { PullRequest } from "../../git/relation.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import type { HistoryCluster } from "./placement.ts";

/**
 * A target's bundles, as reported to a history. The report is not stored with a queued message, because it would fill the
 * Delivery.
 */
export interface BundlesReport {
  /** A hash of the bundles' state. When it changes, a new message is sent. Absent if this report alone needs no message. */
  readonly text: string | undefined;
  /** The number of the GitRepo's bundles on all targets. Absent until Fleet has written the commit's Bundles. */
  readonly count: number | undefined;
  /** See `Ledger.hasHadSeveralBundles`. */
  readonly isDivided?: true | undefined;
  /** See `TargetBundles.isSettled`. */
  readonly isSettled: boolean;
  /** True if clusters use different files of a bundle, so that new ids do not prove a change. */
  readonly hasVariants: boolean;
  /** The content of all bundles together. */
  readonly whole: DesiredContent;
  readonly bundles: readonly BundleReport[];
  /** The names of the bundles that Fleet is still removing from the target. */
  readonly leaving: ReadonlySet<string>;
  /** The landings that are open or have a new state, oldest first. A push has the number 0. */
  readonly landings: readonly (PullRequest &
    Pick<Entry, "impact" | "state" | "bundles" | "isShared"> & { readonly copiedAs?: string | undefined })[];
  readonly edits: readonly LandingEdit[];
}

/** What the clusters of a target should run, either of one bundle or of all bundles. */
export interface DesiredContent {
  /** `BundleFacts.revision`, a colon, and the digest. Absent until Fleet's objects show it. */
  readonly stamp?: string | undefined;
  /** Set if Helm values from git differ between clusters, and so may hide a version. */
  readonly hasOwnValues?: true | undefined;
  readonly groups?: readonly VersionGroup[] | undefined;
}

/** Clusters of a target that have the same versions. The largest group is last, and names no clusters. */
export interface VersionGroup {
  readonly versions: readonly Version[];
  readonly clusters?: readonly string[] | undefined;
}

export interface BundleNames {
  /** The Bundle's name. */
  readonly name: string;
  /** The Bundle's name without the GitRepo's name, and without the folder that all bundles of the GitRepo share. */
  readonly shortName: string;
  /** See `BundleRecord.releaseName`. */
  readonly releaseName?: string | undefined;
  readonly releaseNamespace?: string | undefined;
  /** See `BundleRecord.isConfiguration`. */
  readonly isConfiguration?: true | undefined;
  /** See `AppResolver.getOwnName`. Absent if an earlier version wrote the history. */
  readonly app?: AppName | undefined;
}

export type FailureVerdict = Pick<Rollout, "failure" | "clusters">;

export interface BundleReport extends DesiredContent {
  readonly names: BundleNames;
  readonly versions: readonly Version[] | undefined;
  /** The verdict on this bundle alone. */
  readonly rollout: Pick<Rollout, "phase" | "failure" | "clusters" | "waitingFor">;
  readonly error: string;
  /**
   * Set if the bundle is failing, but the failure is not a verdict on Fleet's current commit (`FailedHealth.during` in
   * core/app/health.ts).
   */
  readonly failed?: { readonly verdict: FailureVerdict; readonly error: string } | undefined;
  /** Set for the bundle of a parent folder if every landing that changed it has also changed one of its children. */
  readonly followsChild?: true | undefined;
  /** See `TargetBundle.isSkipped`. */
  readonly isSkipped?: boolean;
  /** See `TargetBundle.isStillHealthy`. */
  readonly runsWellMeanwhile?: boolean;
  /** See `BundleFacts.revision`. */
  readonly revision?: string;
  /** True if the bundle shows a problem that is not a failure yet. */
  readonly isUnready: boolean;
  /** The bundle's clusters. Absent if the bundle is on all clusters of the target, and no cluster is behind. */
  readonly clusters: readonly HistoryCluster[] | undefined;
}

/** What later happened to the lines of a landing that was deployed. */
export interface LandingEdit {
  /** Identifies the landing. See `getEntryId` in core/pull-requests/ledger.ts. */
  readonly id: string;
  /** The later landing that changed the lines; "" if all lines are still there. */
  readonly by: string;
  /** Set if the lines were changed before this landing was seen running. */
  readonly isSuperseded?: true | undefined;
}
