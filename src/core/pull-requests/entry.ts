import type { PullRequest } from "../git/relation.ts";
import type { RolloutChanges } from "../verdict/bundles/bundle-changes.ts";
import type { NamedApps } from "../verdict/bundles/named-apps.ts";
import type { PodFailureKind } from "../verdict/rollout.ts";
import type { EntryState } from "./entry-state.ts";
import type { FileLocation, MovedFolder } from "./folders.ts";
import type { Trace } from "./trace.ts";
import type { SelectionsByBundle } from "../verdict/stage.ts";

/** What happened to one landing (a merged pull request or a push) on one target. `Trace` records which of its lines remain. */
export interface Entry extends Trace {
  /** The pull request's number; 0 for a push. Invariant: `getEntryId` is unique within a ledger. */
  readonly number: number;
  /** See `Landing.commit`. It is "" only in an entry that was converted from legacy data without a ledger. */
  readonly commit: string;
  /** The title and the author are not stored. After a restart, they are fetched again when the entry has an update. */
  readonly pullRequest?: PullRequest | undefined;
  /** Set if another landing, such as a promotion or a backport, brought this one from another branch. */
  readonly carrier?: Carrier | undefined;
  /** Where the landing's files are, relative to the GitRepo's `paths`. */
  readonly location: FileLocation;

  /** Fleet's commit that brought the change. Entries with the same value arrived in one rollout. */
  readonly introducedBy: string;
  /**
   * Set when Fleet moves to a commit without the landing: the last of Fleet's commits that contained it. It is cleared when the
   * landing returns, or when other landings bring the same lines before the rollback has succeeded.
   */
  readonly lastPresentIn?: string | undefined;

  /**
   * Whether the landing changed the target. Absent until Fleet has shown that; `mayHaveChanged` then uses the files' location.
   */
  readonly impact?: "own" | "none" | undefined;
  /**
   * Set if `impact` was evaluated for a group of landings in which one undid another. Two such landings leave Fleet's ids
   * unchanged, although each is a change. So "unchanged" is then only known for the group, and not for this entry.
   */
  readonly isEvaluatedInGroup?: true | undefined;
  /**
   * Set while `bundles`, `places` and `isShared` are provisional. It is cleared once Fleet's objects fully reflect the commit.
   */
  readonly pendingMatch?: PendingMatch | undefined;
  /**
   * The bundles that the landing changed on the target. Empty means none. Absent means any, as in a single-bundle GitRepo, or
   * "not matched yet" while the match is pending.
   */
  readonly bundles?: readonly string[] | undefined;
  /** For each bundle that the landing changed on only some of its clusters: those clusters. Absent if there is no such bundle. */
  readonly places?: SelectionsByBundle | undefined;
  /** Set if another landing alone may have caused the change of `bundles`. */
  readonly isShared?: true | undefined;

  /** The bundles that were unhealthy with this change. Invariant: it is set only while `isEntryOpen(state)`. */
  readonly unhealthyBundles?: readonly UnhealthyBundle[] | undefined;
  /**
   * The entry's first success. A later failure keeps it, and a success of the target without the change clears it. Invariant: its
   * version is at most the entry's.
   */
  readonly firstSuccess?: { readonly version: number; readonly ms: number } | undefined;
  /**
   * Set while the entry's apps are down together with apps that it did not change (outages.ts). The entry is not blamed for
   * problems that began up to `untilMs`, even if those other apps recover first.
   */
  readonly outage?: { readonly untilMs: number } | undefined;
  readonly state: EntryState;
  /**
   * The ledger version at which the entry got its state; 0 if it must not be reported. The entry is an update for a receiver that
   * has acknowledged a lower version. Invariant: `version <= Ledger.version`.
   */
  readonly version: number;
  /** Set if the receiver is not subscribed to this state. Invariant: `version` is then 0. */
  readonly isFilteredOut?: true | undefined;
  readonly details: EntryDetails;
}

export interface Carrier {
  /** The carrying landing, formatted by `formatEntryName`. */
  readonly name: string;
  /** True if the carrier has a cherry-picked copy of the change, and not the change's own commits. */
  readonly isCopy: boolean;
}

/** What match-bundles.ts needs to find the bundles that a landing has changed. */
export interface PendingMatch {
  /** The folders of the landing's files. */
  readonly folders: readonly string[];
  /** See `listOwnFiles`. Absent if the files are not known. */
  readonly files?: readonly string[] | undefined;
  /** The bundles that already have the change, while a failed Job blocks it for the other bundles. */
  readonly appliedTo?: readonly string[] | undefined;
}

/** What a comment or a status shows about an entry, in addition to its state. Invariant: no detail affects the entry's status. */
export interface EntryDetails {
  /** What happened to `Entry.bundles`, such as a new image tag. Only the ledgers of comments and per-app statuses have this. */
  readonly changes?: RolloutChanges | undefined;
  /** The names and versions of the entry's apps, as they were at its outcome. */
  readonly apps?: NamedApps | undefined;
  /** The last known problem of the change. A success clears it. Only crash-loops.ts sets it on a successful entry. */
  readonly cause?: EntryCause | undefined;
  /** The first few folders that the landing moved out of the GitRepo's `paths`, and where they went. */
  readonly movedOut?: readonly MovedFolder[] | undefined;
}

export interface EntryCause {
  /** One line of untrusted text: see `serializeCause`. */
  readonly text: string;
  /** Set while Pods show this failure. */
  readonly podFault?: PodFailureKind | undefined;
}

/**
 * A bundle as it was while a change made it unhealthy. A later comparison shows whether the change was fixed, or only disabled.
 */
export interface UnhealthyBundle {
  readonly name: string;
  /** The bundle's digest before the change. */
  readonly formerDigest?: string | undefined;
  readonly cluster: string;
  /** The bundle's resources on that cluster; 0 if they are not known, or the problem is older than the change. */
  readonly resourceCount: number;
}
