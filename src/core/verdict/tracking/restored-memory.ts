import type { RestoredAssignment } from "./assignment.ts";
import type { StoredHealth } from "./health.ts";

/** What an earlier process stored about the objects. */
export interface RestoredMemory {
  /** By `computeAssignmentKey`. */
  readonly assignments: ReadonlyMap<string, RestoredAssignment>;
  readonly errorKeys: ReadonlySet<string>;
  /** By `computeRedactionKey`. */
  readonly redactionKeys: ReadonlySet<string>;
  /** `assignments` in the format of 0.1.0, by the first eight characters of the uid. */
  readonly legacyProblems: ReadonlyMap<string, StoredHealth>;
}

export const nothingRestored: RestoredMemory = {
  assignments: new Map(),
  errorKeys: new Set(),
  redactionKeys: new Set(),
  legacyProblems: new Map(),
};
