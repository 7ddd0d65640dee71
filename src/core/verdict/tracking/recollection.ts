import type { Recalled } from "./assignment.ts";
import type { StoredHealth } from "./health.ts";

/** What an earlier process stored about the objects. */
export interface Recollection {
  /** By `assignmentKey`. */
  readonly assignments: ReadonlyMap<string, Recalled>;
  readonly errorKeys: ReadonlySet<string>;
  /** `assignments` in the format of 0.1.0, by the first eight characters of the uid. */
  readonly troubles: ReadonlyMap<string, StoredHealth>;
}

export const nothingRecalled: Recollection = { assignments: new Map(), errorKeys: new Set(), troubles: new Map() };
