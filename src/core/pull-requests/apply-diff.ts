import type { Landing } from "../git/landing.ts";
import type { Entry } from "./entry.ts";
import { mayAffectGitRepo } from "./folders.ts";
import { createPendingMatch, traceLanding } from "./landing-trace.ts";
import { type LedgerEditor, putEntry } from "./ledger-editor.ts";
import { formatEntryName } from "./ledger.ts";
import { isFileTraced } from "./trace.ts";
import { type LaterChange, updateTrace } from "./update-trace.ts";

/** Applies a landing's diff to the trace of every entry. Returns the entries that it makes "whole" again, as they were before. */
export function applyLandingDiff(
  editor: LedgerEditor,
  landing: Landing,
  change: Omit<LaterChange, "mayAffectGitRepo" | "ownTrace">,
): readonly Entry[] {
  const ownTrace = traceLanding(landing, editor.locate);
  const later = { ...change, ownTrace, mayAffectGitRepo: mayAffectGitRepo(ownTrace.location) };
  const restored: Entry[] = [];
  for (const entry of editor.entries.values()) {
    const trace = updateTrace(entry, later);
    if (trace === entry) continue;
    const isRestored = trace.content === "whole" && entry.content !== "whole";
    if (isRestored) restored.push(entry);
    // A change is still present if the new commits bring the same lines, as after a force-push.
    const isPresentAgain = change.direction === 1 && trace.content === "whole" && entry.state.status !== "rolledBack";
    putEntry(editor, {
      ...entry,
      // A trace that is whole again omits these two fields, so the entry's old values must be cleared.
      changedBy: undefined,
      loss: undefined,
      ...trace,
      ...(isRestored && hasChangedNoBundleYet(entry) && restartMatch(editor, entry, landing)),
      ...(isPresentAgain && { lastPresentIn: undefined }),
    });
  }
  markCarriedReverted(editor, change.name);
  return restored;
}

/** True if the entry's match is finished, but the entry was undone before it changed any bundle. */
function hasChangedNoBundleYet({ firstSuccess, impact, pendingMatch, bundles = [] }: Entry): boolean {
  const hasBeenDeployed = firstSuccess !== undefined && impact !== "none";
  return !hasBeenDeployed && pendingMatch === undefined && bundles.length === 0;
}

/** The fields that have the entry matched to bundles again, by those of its files that `restoring` changes. */
function restartMatch(
  { locate }: LedgerEditor,
  entry: Entry,
  restoring: Landing,
): Pick<Entry, "pendingMatch" | "bundles" | "places"> {
  const files = restoring.files?.filter((it) => isFileTraced(entry, it.path)) ?? null;
  return { pendingMatch: createPendingMatch(files, locate), bundles: undefined, places: undefined };
}

/**
 * Reverting a promotion, a stack or a backport also reverts the landings that it had carried. If #5 carried #3 and #4, and #6 is
 * the inverse of #5, then #3 and #4 get the loss "inverse" too, although #6 is not the inverse of either alone.
 */
function markCarriedReverted(editor: LedgerEditor, revertName: string): void {
  const undone = [...editor.entries.values()].filter((it) => it.content === "undone" && it.changedBy === revertName);
  const revertedNames = new Set<string>();
  // Newest first, because a carrier's entry comes after the entries that it carried.
  for (const entry of undone.toReversed()) {
    const isCarrierReverted = entry.carrier !== undefined && revertedNames.has(entry.carrier.name);
    if (entry.loss !== "inverse" && !isCarrierReverted) continue;
    revertedNames.add(formatEntryName(entry, editor.numberPrefix));
    putEntry(editor, { ...entry, loss: "inverse" });
  }
}
