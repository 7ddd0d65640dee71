import { type FilePlace, isCleared, nearest } from "./folders.ts";
import type { Entry } from "./entry.ts";
import { type Ledger, hasLeft, isOpen, isUndone, withEntries } from "./ledger.ts";

export interface ShownChange {
  readonly commit: string;
  /** Whether Fleet's ids show that the commit changed the target. */
  readonly change: "some" | "none";
  /** The commits before it whose Jobs may have cloned this one. The ids do not tell their changes apart. */
  readonly mingledWith: readonly string[];
}

/**
 * Says which of the new landings changed the target. Fleet's ids speak for all that came together. Files clear one only if
 * something else explains the change, because a link can reach into any folder.
 */
export function withImpacts(before: Ledger, { commit, change, mingledWith }: ShownChange): Ledger {
  const isNew = (it: Entry) => it.impact === undefined || (it.state.word === "open" && mingledWith.includes(it.cameWith));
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

/** Fleet cannot show what its commit changes. So each new landing with files in one of these places counts as a change. */
export function withImpactsByFiles(ledger: Ledger, places: readonly FilePlace[]): Ledger {
  return withEntries(ledger, (it) => (it.impact === undefined && places.includes(it.place) ? { ...it, impact: "own" } : it));
}

/** True if the entry is on its way to the clusters, or on its way back. */
function isUnsettled({ state, leftWith }: Entry): boolean {
  return isOpen(state) || (leftWith !== undefined && state.word !== "rolledBack");
}
