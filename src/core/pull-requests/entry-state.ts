import type { PodFault, Remedy } from "../verdict/rollout.ts";

/**
 * - open: it has no outcome yet.
 * - unchanged: it changed nothing here.
 * - failed: its rollout fails · heldUp: the rollout fails for an older cause, or for the files of others.
 * - deployed: the target ran healthy with all its lines. That is a past fact, which later edits do not revise.
 * - changed: the target ran healthy with a part of it, or with newer values. It may have run whole before a rollback.
 * - unconfirmed: a later change may have removed it, or switched it off.
 * - reverted: a landing is its inverse, or it failed and none of its lines is left · rolledBack: Fleet has left its commit.
 */
export const words = [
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

/** An entry's word, with all that a text about it needs. */
export interface EntryState extends Moment {
  readonly word: (typeof words)[number];
  /** The landings that reverted it, changed it, hold it up, or fixed its failure: "#14", or a short SHA. */
  readonly by?: readonly string[] | undefined;
  /** The other landings that the change, or the failure, may belong to. */
  readonly sharedWith?: readonly string[] | undefined;
  /** Set from a failure, or from a sign of one, until it runs whole. */
  readonly hasFailed?: true | undefined;
  /** Only with "failed" and "heldUp": the error of Fleet's Job, for as long as that keeps the change back. One line, untrusted. */
  readonly jobError?: string | undefined;
  /** Only with "open", in a comment or a status by app: set once its author is to hear what it waits for. */
  readonly wait?: OwnWait | undefined;
  /** Set from a rollback until its next outcome, if it was deployed before. */
  readonly wasDeployed?: true | undefined;
  /** Only with "changed": set if none of the lines that it added is left. */
  readonly isSuperseded?: true | undefined;
  /** The landing that took lines from it after it ran. A status has it only after a rollback. */
  readonly changedSince?: string | undefined;
  /** Only in a comment: other bundles that were failing when it ran. */
  readonly failingBeside?: { readonly count: number; readonly names: readonly string[] } | undefined;
  /** Only in a comment: the failure of its own bundle, among several. */
  readonly failure?: OwnFailure | undefined;
  /** Only in a comment, with "deployed": set while one of its bundles is in a crash loop that has not become a failure. */
  readonly crash?: { readonly bundle: string; readonly fault: PodFault; readonly text: string } | undefined;
  /** Only with "reverted": set until that has had a success. */
  readonly isUnderWay?: true | undefined;
  /** Only with "rolledBack". */
  readonly departure?: Departure | undefined;
}

/** A `Sentence`, and the time at which it was true. Untrusted. */
export interface OwnWait {
  readonly ms: number;
  readonly opening: string;
  readonly names: readonly string[];
  readonly count: number;
  readonly reason: string;
}

/** As in `CommentRow`. */
export interface OwnFailure {
  readonly failed: number;
  readonly failedNames: readonly string[];
  readonly failureMessage: string;
  readonly workloadUrl?: string | undefined;
  readonly remedies?: readonly Remedy[] | undefined;
  readonly isDrift?: true | undefined;
}

/** The target as it was when a word was given. */
export interface Moment {
  /** Fleet's commit. */
  readonly commit: string;
  readonly ms: number;
  readonly ready: number;
  readonly total: number;
  /** The clusters that a success left out. The names are sorted, and may be fewer than `count`. */
  readonly offline?: { readonly count: number; readonly names: readonly string[] } | undefined;
}

export interface Departure {
  /** The last commit that had the entry. */
  readonly from: string;
  /** rewrite: a force-push, or a moved tag · switch: another branch or pin. */
  readonly how: "rollback" | "rewrite" | "switch";
}
