import { type FileLocation, isLocationRuledOut, pickNearestLocation } from "./folders.ts";
import type { Entry } from "./entry.ts";
import { type Ledger, isEntryAbsent, isRollbackPending, isEntryOpen, isEntryUndone, mapEntries } from "./ledger.ts";

export interface ObservedChange {
  readonly commit: string;
  /** Whether Fleet's deployment ids show that the commit changed the target. */
  readonly change: "some" | "none";
  /** The earlier commits whose Jobs may have cloned `commit` instead. The ids do not distinguish the changes of these commits. */
  readonly mixedWith: readonly string[];
}

/**
 * Sets `impact` on the new entries. Fleet's deployment ids only show the combined effect of all landings of a rollout. A
 * landing's files rule it out only if another landing explains the change, because a symbolic link can point into any folder.
 */
export function assignImpacts(before: Ledger, { commit, change, mixedWith }: ObservedChange): Ledger {
  // An open entry of a commit in `mixedWith` is evaluated again, because the change that it was credited with may be this
  // commit's.
  const isNew = (it: Entry) => it.impact === undefined || (it.state.status === "open" && mixedWith.includes(it.introducedBy));
  const ledger = markEvaluatedInGroup(
    before,
    before.entries.filter((it) => isNew(it) || it.introducedBy === commit),
  );
  if (change === "none") return mapEntries(ledger, (it) => (it.impact ? it : { ...it, impact: "none" }));
  const suspects = ledger.entries.filter((it) => isNew(it) || (it.impact === "own" && isUnsettled(it)));
  const closest = pickNearestLocation(suspects.map((it) => it.location));
  const updated = mapEntries(ledger, (it) =>
    isNew(it) ? { ...it, impact: isLocationRuledOut(it.location, closest) ? "none" : "own", introducedBy: commit } : it,
  );
  return updated.lastChange === commit ? updated : { ...updated, lastChange: commit };
}

/** Flags the entries that are evaluated together, if one of them is already undone. */
function markEvaluatedInGroup(ledger: Ledger, group: readonly Entry[]): Ledger {
  if (!group.some((it) => isEntryUndone(it) && !isEntryAbsent(it))) return ledger;
  return mapEntries(ledger, (it) =>
    group.includes(it) && it.isEvaluatedInGroup !== true ? { ...it, isEvaluatedInGroup: true } : it,
  );
}

/**
 * Counts each new landing with files in one of these locations as a change. Used while Fleet cannot show what a commit changes.
 */
export function assignImpactsByFiles(ledger: Ledger, locations: readonly FileLocation[]): Ledger {
  return mapEntries(ledger, (it) => (it.impact === undefined && locations.includes(it.location) ? { ...it, impact: "own" } : it));
}

/** True if the entry's change, or its rollback, is not deployed yet. */
function isUnsettled(entry: Entry): boolean {
  return isEntryOpen(entry.state) || isRollbackPending(entry);
}
