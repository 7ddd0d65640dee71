// The fields of a failure are flat, because stored messages have that format. A field that a state does not have has the type
// `never` in that state. So the field can be read from any failure, but set only where it has a meaning.

/**
 * Which commit is blamed for a failure. A verdict gives one of the first two. Only `adoptFailure` (blame.ts) creates the third.
 */
export type FailureOrigin = CausedFailure | PreexistingFailure | AdoptedFailure;

/** The rollout's commit is blamed for the failure. */
export interface CausedFailure {
  readonly standingSinceMs?: never;
  readonly causeCommit?: never;
  readonly beganLater?: never;
  readonly hasOpenChange?: never;
  readonly holdsChangeBack?: never;
}

/**
 * The rollout's commit is not blamed. Either the problem is older and the commit did not fix it, or the problem began later
 * (`beganLater`) and the commit changed nothing.
 */
export interface PreexistingFailure {
  /** When the oldest problem began. Only this state has the field, so code tests it to recognize a pre-existing failure. */
  readonly standingSinceMs: number;
  /** The commit that had last changed the failing object when the problem began. Absent if that is not known, and never "". */
  readonly causeCommit?: string;
  /** Set if `standingSinceMs` is not before the arrival of this commit. */
  readonly beganLater?: true;
  /** Set if the commit's own change is not healthy: it is in a failing bundle, or is still being deployed. */
  readonly hasOpenChange?: true;
  /** Set if Fleet keeps the commit's own change from some clusters because of this failure. */
  readonly holdsChangeBack?: true;
}

declare const isAdopted: unique symbol;

/** A failure that is reported as a commit's own, regardless of the verdict. The remaining fields still describe that verdict. */
export interface AdoptedFailure extends Partial<Omit<PreexistingFailure, "standingSinceMs">> {
  readonly standingSinceMs?: never;
  /** This exists only in the type, so that an object literal cannot have this state. */
  readonly [isAdopted]: true;
}

/**
 * Whether the only problem is that live resources differ from the commit. A verdict gives one of the first two. `Drifted` needs a
 * stream's record of what ran before.
 */
export type DriftState = OtherFailure | OnlyModified | Drifted;

/** Something is wrong other than live resources that differ from the commit. */
interface OtherFailure {
  readonly isOnlyModified?: never;
  readonly isDrift?: never;
}

/** Live resources differ from the commit, which is not known to have run unmodified. */
interface OnlyModified {
  /** Nothing else is wrong with any of the failed clusters. */
  readonly isOnlyModified: true;
  readonly isDrift?: never;
}

/** The commit was deployed, and its live resources were changed afterwards. */
interface Drifted {
  /** Drift is a case of `OnlyModified`, so a test of this field finds drift too. */
  readonly isOnlyModified: true;
  /** The commit ran unmodified before (`markDrift`). */
  readonly isDrift: true;
}
