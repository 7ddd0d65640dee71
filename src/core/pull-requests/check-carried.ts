import type { Landing } from "../git/landing.ts";
import type { Entry } from "./entry.ts";
import type { HashedDiff } from "./hashed-diff.ts";
import { type LedgerEditor, findLandingEntry, putEntry } from "./ledger-editor.ts";
import { getEntryId } from "./ledger.ts";
import { listTracedLines, markTraceUnknown } from "./trace.ts";

// A carrier, such as a promotion or a backport, brings landings from another branch. Their diffs were made on that branch, so
// each counts only as far as its lines are in the carrier's own diff. If the backport #9 lists #3, but a conflict was resolved by
// dropping one of the lines of #3, then #3 becomes unknown. If #9 has none of its lines, #3 has not arrived.

export interface CarrierDiff {
  readonly diff: HashedDiff;
  /** `diff` minus the diffs of the carried landings. A line is in it if the carrier and those landings disagree on its count. */
  readonly rest: HashedDiff;
  /** The entries before the carried landings were added, by `getEntryId`. */
  readonly before: ReadonlyMap<string, Entry>;
}

/** Keeps the entry of a carried landing, marks it as unknown, or takes it back, depending on what the carrier really brought. */
export function checkCarriedLanding(editor: LedgerEditor, carried: Landing, { diff, rest, before }: CarrierDiff): void {
  const entry = findLandingEntry(editor, carried);
  if (entry === undefined || entry.state.status === "deployed") return;
  const lines = listTracedLines(entry);
  const hasEqualCounts = lines.every(({ key }) => !rest.lines.has(key));
  // The carried landings explain all the entry's lines, so one of them has undone it, and the carrier itself has not. `changedBy`
  // cannot show that, because a carried push has its carrier's name.
  if (hasEqualCounts && entry.content === "undone") return;

  const hasLineInCarrier = lines.some(({ key }) => diff.lines.has(key));
  // After a squashed promotion, the next merge omits the revert of a promoted change. Such a revert is not deployed.
  const isOmittedRevert = !hasLineInCarrier && revertsWholeEntry(editor, entry, before);
  const isAddedLineMissing = entry.content === "whole" && lines.some(({ key, delta }) => delta > 0 && !diff.lines.has(key));
  const isExactCopy = hasEqualCounts && !isAddedLineMissing && !isOmittedRevert;
  if (isExactCopy) return;

  if (hasLineInCarrier || isOmittedRevert) markCopyDiffers(editor, entry);
  else restorePreviousEntry(editor, getEntryId(entry), before);
}

/** `content` is reset first, because `markTraceUnknown` would keep "undone", or an earlier reason. */
function markCopyDiffers(editor: LedgerEditor, entry: Entry): void {
  putEntry(editor, { ...entry, ...markTraceUnknown({ ...entry, content: "whole" }, "copyDiffers") });
}

/** For a landing of which the carrier brought no line. */
function restorePreviousEntry(editor: LedgerEditor, id: string, before: CarrierDiff["before"]): void {
  const previous = before.get(id);
  if (previous === undefined) editor.entries.delete(id);
  else putEntry(editor, previous);
}

/** True if `entry` reverts a line of an older entry, although that older entry is still "whole". */
function revertsWholeEntry({ entries }: LedgerEditor, entry: Entry, before: CarrierDiff["before"]): boolean {
  // If another carried landing has undone `entry`, its lines are expected to be missing from the carrier's diff.
  const mergedBy = entry.carrier?.isCopy ? undefined : entry.carrier?.name;
  if (entry.content !== "whole" && entry.changedBy !== mergedBy) return false;
  const deltas = new Map(listTracedLines(entry).map((it) => [it.key, it.delta]));
  const hasOppositeLine = (older: Entry) => listTracedLines(older).some((it) => it.delta * (deltas.get(it.key) ?? 0) < 0);
  return [...entries].some(([id, it]) => before.has(id) && it.content === "whole" && hasOppositeLine(it));
}
