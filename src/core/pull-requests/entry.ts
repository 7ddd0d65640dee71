import type { PullRequest } from "../git/relation.ts";
import type { RolloutChanges } from "../verdict/bundles/bundle-changes.ts";
import type { NamedApps } from "../verdict/bundles/named-apps.ts";
import type { PodFailureKind } from "../verdict/rollout.ts";
import type { EntryState } from "./entry-state.ts";
import type { FileLocation, MovedFolder } from "./folders.ts";
import type { Trace } from "./trace.ts";
import type { SelectionsByBundle } from "../verdict/stage.ts";

/** What became of one landing (a merged pull request or a push) on one target. `Trace` says which of its lines are left. */
export interface Entry extends Trace {
  /** The pull request's number; 0 for a push. Invariant: no two entries of a ledger have the same `idOf`. */
  readonly number: number;
  /** See `Landing.commit`. It is "" only in an entry that `buildLegacyLedger` has made from data without a ledger. */
  readonly commit: string;
  /** The title and the author are not stored. After a restart, the host is asked again when the entry has news. */
  readonly pullRequest?: PullRequest | undefined;
  /** Set if another landing, such as a promotion or a backport, brought this one from another branch. */
  readonly carrier?: Carrier | undefined;
  /** Where the landing's files lie, compared with the GitRepo's `paths`. */
  readonly location: FileLocation;

  /** Fleet's commit that brought the change. Entries that have the same value came in one rollout. */
  readonly introducedBy: string;
  /**
   * Set when Fleet moves to a commit that lacks the landing: the last of Fleet's commits that had it. It is removed when the
   * landing is seen to return, or when other landings bring the same lines before the rollback has succeeded.
   */
  readonly lastPresentIn?: string | undefined;

  /** Whether the landing changed the target. Absent until Fleet has shown that; `mayHaveChanged` then goes by `location`. */
  readonly impact?: "own" | "none" | undefined;
  /**
   * Set if `impact` was judged for a group of landings in which one undid another. Two such landings leave Fleet's ids as they were,
   * although each is a change. So "unchanged" is then known only of the group, and not of this entry.
   */
  readonly isEvaluatedInGroup?: true | undefined;
  /** Set while `bundles`, `places` and `isShared` are provisional. It is removed when Fleet has shown all that its commit does. */
  readonly pendingMatch?: PendingMatch | undefined;
  /**
   * The bundles that the landing changed on the target. Empty means none. Absent means any, as in a GitRepo of one bundle, or
   * "not matched yet" while `pendingMatch` is set.
   */
  readonly bundles?: readonly string[] | undefined;
  /** For each bundle that the landing changed on only some of its clusters: those clusters. Absent if there is no such bundle. */
  readonly places?: SelectionsByBundle | undefined;
  /** Set if another landing alone may have caused the change of `bundles`. */
  readonly isShared?: true | undefined;

  /** The bundles that were unhealthy with this change. Invariant: it is set only while `isOpen(state)`. */
  readonly unhealthyBundles?: readonly UnhealthyBundle[] | undefined;
  /**
   * The entry's first success. A later failure keeps it, and a success of the target without the change removes it.
   * Invariant: `ran.version <= version`.
   */
  readonly firstSuccess?: { readonly version: number; readonly ms: number } | undefined;
  /**
   * Set while the entry's apps are down together with apps that it did not touch (outages.ts). Trouble that began until `untilMs`
   * stays excused, even if those other apps recover first.
   */
  readonly outage?: { readonly untilMs: number } | undefined;
  readonly state: EntryState;
  /**
   * The ledger's version at which the entry got its state; 0 if nobody is to be told. The entry is news to a receiver that has
   * acknowledged a smaller version. Invariant: `version <= Ledger.version`.
   */
  readonly version: number;
  /** Set if the receiver did not ask for this state. Invariant: `version` is then 0. */
  readonly isFilteredOut?: true | undefined;
  readonly details: EntryDetails;
}

export interface Carrier {
  /** The carrying landing, as `nameOf` gives it. */
  readonly name: string;
  /** True if the carrier has a cherry-picked copy of the change, and not the change's own commits. */
  readonly isCopy: boolean;
}

/** What match-bundles.ts needs to find the bundles that a landing has changed. */
export interface PendingMatch {
  /** The folders of the landing's files. */
  readonly folders: readonly string[];
  /** See `filesOf`. Absent if the files are not known. */
  readonly files?: readonly string[] | undefined;
  /** The bundles that have the change already, while a failed Job keeps it from the other bundles. */
  readonly appliedTo?: readonly string[] | undefined;
}

/** What a comment or a status says about an entry, beyond its state. Invariant: no detail decides `state.word`. */
export interface EntryDetails {
  /** What happened to `Entry.bundles`, such as a new image tag. Only the ledgers of comments and of statuses by app have this. */
  readonly changes?: RolloutChanges | undefined;
  /** The names and versions of the entry's apps, as they were at its outcome. */
  readonly apps?: NamedApps | undefined;
  /** The last known fault of the change. A success removes it. Only crash-loops.ts sets it on an entry that is green. */
  readonly cause?: EntryCause | undefined;
  /** The first few folders that the landing moved out of the GitRepo's `paths`, and where they went. */
  readonly movedOut?: readonly MovedFolder[] | undefined;
}

export interface EntryCause {
  /** One line of untrusted text: see `serializeCause`. */
  readonly text: string;
  /** Set while Pods show this fault. */
  readonly podFault?: PodFailureKind | undefined;
}

/** A bundle as it was while a change made it unhealthy. A later comparison shows whether the change was fixed, or only switched off. */
export interface UnhealthyBundle {
  readonly name: string;
  /** The bundle's digest before the change. */
  readonly formerDigest?: string | undefined;
  readonly cluster: string;
  /** The bundle's resources on that cluster; 0 if they are not known, or the trouble is older than the change. */
  readonly resourceCount: number;
}
