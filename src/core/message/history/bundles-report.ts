import type { AppName } from "../../fleet/record.ts";
import type { Version } from "../../fleet/version.ts";
import type { PullRequest } from "../../git/relation.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import type { PlacedCluster } from "./placement.ts";

/** What a history is told of a target's bundles. It is not stored with a waiting message, because it would fill its Delivery. */
export interface BundlesReport {
  /** Differs between two reports if the second is worth a message. Absent if this one is not. */
  readonly text: string | undefined;
  /** The GitRepo's bundles on all targets. Absent until Fleet has written those of the commit. */
  readonly count: number | undefined;
  /** See `Ledger.isDivided`. */
  readonly isDivided?: true | undefined;
  /** See `TargetBundles.isSettled`. */
  readonly isSettled: boolean;
  /** True if clusters read different files of a bundle, so that new ids prove no change. */
  readonly hasVariants: boolean;
  readonly whole: Content;
  readonly each: readonly BundleReport[];
  readonly leaving: ReadonlySet<string>;
  /** The landings that are open or have a new word, oldest first. A push has the number 0. */
  readonly landings: readonly (PullRequest &
    Pick<Entry, "impact" | "state" | "bundles" | "isShared"> & { readonly copiedAs?: string | undefined })[];
  readonly edits: readonly Edit[];
}

/** What the clusters of a target are to run of one bundle, or of all. */
export interface Content {
  /** `BundleFacts.revision`, a colon, and the digest. Absent while Fleet has not shown it. */
  readonly stamp?: string | undefined;
  /** Set if Helm values from git differ between clusters, and so may hide a version. */
  readonly hasOwnValues?: true | undefined;
  readonly groups?: readonly VersionGroup[] | undefined;
}

/** Clusters of a target that have other versions than the rest. The largest group is last, and names no clusters. */
export interface VersionGroup {
  readonly versions: readonly Version[];
  readonly clusters?: readonly string[] | undefined;
}

export interface BundleNames {
  /** The Bundle's name. */
  readonly name: string;
  /** The same without the GitRepo and the folder that all its bundles share. */
  readonly shortName: string;
  /** See `BundleRecord.releaseName`. */
  readonly releaseName?: string | undefined;
  readonly releaseNamespace?: string | undefined;
  /** See `BundleRecord.isConfiguration`. */
  readonly isConfiguration?: true | undefined;
  /** See `AppsOn.partOf`. Absent if an earlier version wrote the history. */
  readonly app?: AppName | undefined;
}

export type FailureVerdict = Pick<Rollout, "failure" | "clusters">;

export interface BundleReport extends Content {
  readonly names: BundleNames;
  readonly versions: readonly Version[] | undefined;
  /** The verdict on this bundle alone. */
  readonly rollout: Pick<Rollout, "phase" | "failure" | "clusters" | "waitingFor">;
  readonly error: string;
  /** Set if it fails during another commit than its own (`Failed.during`). */
  readonly failed?: { readonly verdict: FailureVerdict; readonly error: string } | undefined;
  /** See `TargetBundle.isSkipped`. */
  readonly isSkipped?: boolean;
  /** See `TargetBundle.runsWellMeanwhile`. */
  readonly runsWellMeanwhile?: boolean;
  /** See `BundleFacts.revision`. */
  readonly revision?: string;
  /** True if it shows a problem that is no failure yet. */
  readonly isUnready: boolean;
  /** Absent if it is on all clusters of the target, and none of them is behind. */
  readonly clusters: readonly PlacedCluster[] | undefined;
}

/** What has become of the lines of a landing that ran. */
export interface Edit {
  /** See `idOf`. */
  readonly id: string;
  /** The landing that changed them; "" if they are whole. */
  readonly by: string;
  /** Set if that came before the landing was seen running. */
  readonly isSuperseded?: true | undefined;
}
