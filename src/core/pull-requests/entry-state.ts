import type { PodFailureKind } from "../verdict/rollout.ts";
import type { Remedy } from "../verdict/failures/failure.ts";
import type { UnconfirmedReason } from "./unconfirmed.ts";

/**
 * The statuses of a ledger entry. Each describes what happened to one change on one target.
 * - open: the change has no outcome yet.
 * - unchanged: the change did not affect this target.
 * - failed: the change is blamed for a failing rollout.
 * - heldUp: the change is blocked. The rollout fails for an older cause, or Fleet's Job fails for an unrelated one.
 * - deployed: the target ran healthy with all lines of the change. Later edits do not revise this status.
 * - changed: the target ran healthy with only some of the lines, or with newer values. All may have run before a rollback.
 * - unconfirmed: there is no evidence that the change runs. `reason` explains why.
 * - reverted: a later landing is the inverse of the change, or the change failed and none of its lines remains.
 * - rolledBack: Fleet has moved to a commit that does not contain the change.
 */
export const entryStatuses = [
  "open",
  "unchanged",
  "failed",
  "heldUp",
  "deployed",
  "changed",
  "unconfirmed",
  "reverted",
  "rolledBack",
] as const;

/** An entry's status, with all the data that is needed to report it. */
export interface EntryState extends TargetSnapshot {
  readonly status: (typeof entryStatuses)[number];
  /**
   * The landings that reverted this change, edited it, block it, or fixed its failure: "#14", or a short SHA. If no change is
   * blamed for a failed Job: the apps that Fleet cannot read.
   */
  readonly by?: readonly string[] | undefined;
  /** The other landings that the change, or the failure, may belong to. */
  readonly sharedWith?: readonly string[] | undefined;
  /** Set from a failure, or from a sign of a failure, until the change runs with all its lines. */
  readonly hasFailed?: true | undefined;
  /** Only with "failed" and "heldUp": the error of Fleet's Job, for as long as it blocks the change. One line, untrusted. */
  readonly jobError?: string | undefined;
  /** Set with "heldUp" while Fleet's controller does not process the change. */
  readonly isStalled?: true | undefined;
  /** Only with "open", in a comment or a per-app status: what the change waits for. Set once that is due to be reported. */
  readonly wait?: EntryWait | undefined;
  /** Set from a rollback or a failure until the entry's next outcome, if the change was deployed before that. */
  readonly wasDeployed?: true | undefined;
  /** Only with "changed": set if none of the lines that the change added remains. */
  readonly isSuperseded?: true | undefined;
  /** The landing that edited the change's lines after they ran. The ledger of a commit status sets this only after a rollback. */
  readonly changedSince?: string | undefined;
  /** Only in a comment: other apps that were failing when the change ran. Data from an earlier release has Bundle names. */
  readonly otherFailingApps?: { readonly count: number; readonly names: readonly string[] } | undefined;
  /** Only in a comment, for a GitRepo of several bundles: the failure of the entry's own bundle. */
  readonly failure?: EntryFailure | undefined;
  /** Only in a comment, with "deployed": set while one of the entry's bundles is in a crash loop that is not yet a failure. */
  readonly crash?: { readonly bundle: string; readonly fault: PodFailureKind; readonly text: string } | undefined;
  /** Only with "unconfirmed". Absent in data from an earlier release. */
  readonly reason?: UnconfirmedReason | undefined;
  /** Only with "reverted": set until the revert is deployed. */
  readonly isRevertPending?: true | undefined;
  /** Only with "rolledBack". */
  readonly rollback?: RollbackInfo | undefined;
}

/** What a change waits for, as the fields of a `Sentence`, and the time at which that was true. The texts are untrusted. */
export interface EntryWait {
  readonly ms: number;
  readonly opening: string;
  readonly names: readonly string[];
  readonly count: number;
  /** See `serializeCause`. */
  readonly reason: string;
}

/** The failure of one bundle. The fields mean the same as in `CommentRow`. */
export interface EntryFailure {
  readonly failed: number;
  readonly failedNames: readonly string[];
  readonly failureMessage: string;
  readonly workloadUrl?: string | undefined;
  readonly remedies?: readonly Remedy[] | undefined;
  readonly isDrift?: true | undefined;
}

/** The target as it was when an entry got its state. */
export interface TargetSnapshot {
  /** Fleet's commit. */
  readonly commit: string;
  readonly ms: number;
  readonly ready: number;
  readonly total: number;
  /** The offline clusters that a success excluded. The names are sorted, and may be fewer than `count`. */
  readonly offline?: { readonly count: number; readonly names: readonly string[] } | undefined;
}

export interface RollbackInfo {
  /** The last commit that contained the entry. */
  readonly from: string;
  /** rewrite: a force-push, or a moved tag. switch: another branch or pin. */
  readonly how: "rollback" | "rewrite" | "switch";
}
