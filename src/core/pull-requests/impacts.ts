import { type FilePlace, isCleared, nearest } from "./folders.ts";
import type { Entry } from "./entry.ts";
import { type Ledger, hasLeft, isLeaving, isOpen, isUndone, withEntries } from "./ledger.ts";

export interface ShownChange {
  readonly commit: string;
  /** Whether Fleet's deployment ids show that the commit changed the target. */
  readonly change: "some" | "none";
  /** The earlier commits whose Jobs may have cloned `commit` instead. The ids do not tell the changes of these commits apart. */
  readonly mixedWith: readonly string[];
}

/**
 * Sets `impact` on the new entries. Fleet's deployment ids only show what all landings of a rollout did together. A landing's
 * files rule it out only if another landing explains the change, because a symbolic link can reach into any folder.
 */
export function withImpacts(before: Ledger, { commit, change, mixedWith }: ShownChange): Ledger {
  const isNew = (it: Entry) => it.impact === undefined || (it.state.word === "open" && mixedWith.includes(it.cameWith));
  const ledger = withGroupNoted(
    before,
    before.entries.filter((it) => isNew(it) || it.cameWith === commit),
  );
  if (change === "none") return withEntries(ledger, (it) => (it.impact ? it : { ...it, impact: "none" }));
  const suspects = ledger.entries.filter((it) => isNew(it) || (it.impact === "own" && isUnsettled(it)));
  const closest = nearest(suspects.map((it) => it.place));
  const placed = withEntries(ledger, (it) =>
    isNew(it) ? { ...it, impact: isCleared(it.place, closest) ? "none" : "own", cameWith: commit } : it,
  );
  return placed.lastChange === commit ? placed : { ...placed, lastChange: commit };
}

/** Sets `isJudgedInGroup` on the entries that are judged together, if one of them is undone already. */
function withGroupNoted(ledger: Ledger, group: readonly Entry[]): Ledger {
  if (!group.some((it) => isUndone(it) && !hasLeft(it))) return ledger;
  return withEntries(ledger, (it) => (group.includes(it) && it.isJudgedInGroup !== true ? { ...it, isJudgedInGroup: true } : it));
}

/** Counts each new landing with files in one of these places as a change. Used while Fleet cannot show what a commit changes. */
export function withImpactsByFiles(ledger: Ledger, places: readonly FilePlace[]): Ledger {
  return withEntries(ledger, (it) => (it.impact === undefined && places.includes(it.place) ? { ...it, impact: "own" } : it));
}

/** True if the entry's change, or its rollback, is not deployed yet. */
function isUnsettled(entry: Entry): boolean {
  return isOpen(entry.state) || isLeaving(entry);
}
