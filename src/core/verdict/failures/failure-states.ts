// The fields are flat, because stored messages have them so. A field that a state lacks is `never` there, so that it can be read
// from any failure, but set only where it has a meaning.

/** Whose doing a failure is. A verdict gives `Caused` or `Standing`. Only `adopted` (blame.ts) leads from there to `Adopted`. */
export type Origin = Caused | Standing | Adopted;

/** The commit answers for the failure. */
export interface Caused {
  readonly standingSinceMs?: never;
  readonly causeCommit?: never;
  readonly beganLater?: never;
  readonly hasOpenChange?: never;
  readonly holdsChangeBack?: never;
}

/** Nothing that fails is this commit's doing. The commit left the trouble alone or did not fix it, or else it changed nothing. */
export interface Standing {
  /** When the oldest trouble began. It is set in this state and in no other, so it tells the state. */
  readonly standingSinceMs: number;
  /** The commit that had last changed what fails when the trouble began. Absent if that is not known, and never "". */
  readonly causeCommit?: string;
  /** Set if `standingSinceMs` is not before the arrival of this commit. */
  readonly beganLater?: true;
  /** Set if the commit's own change does not run well: it is in what fails, or still on its way. */
  readonly hasOpenChange?: true;
  /** Set if Fleet keeps the commit's own change from some clusters because of this failure. */
  readonly holdsChangeBack?: true;
}

declare const isAdopted: unique symbol;

/** A failure that is told as a commit's own, whatever the verdict said. The remaining fields still describe that verdict. */
export interface Adopted extends Partial<Omit<Standing, "standingSinceMs">> {
  readonly standingSinceMs?: never;
  /** This exists only in the type, so that no literal can claim the state. */
  readonly [isAdopted]: true;
}

/** What is wrong. A verdict gives `Faulty` or `OnlyModified`. Only a stream knows what ran before, and so finds `Drifted`. */
export type Damage = Faulty | OnlyModified | Drifted;

/** More is wrong than live resources that differ from the commit. */
interface Faulty {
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
  /** Drift is a case of `OnlyModified`, so whoever asks for that finds drift too. */
  readonly isOnlyModified: true;
  /** The commit ran unmodified before (`withDrift`). */
  readonly isDrift: true;
}
