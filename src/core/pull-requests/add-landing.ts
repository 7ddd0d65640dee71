import { type Landing, flattenLandings } from "../git/landing.ts";
import { applyLandingDiff } from "./apply-diff.ts";
import { checkCarriedLanding } from "./check-carried.ts";
import type { Entry } from "./entry.ts";
import { findFoldersMovedOut } from "./folders.ts";
import { subtractDiffs } from "./hashed-diff.ts";
import { createPendingMatch, dropUnrelatedFiles, getLandingDiff } from "./landing-trace.ts";
import { type LedgerEditor, createOpenEntry, findLandingEntry, getLandingIdentity, putEntry } from "./ledger-editor.ts";
import { formatEntryName, getEntryId, isEntryAbsent } from "./ledger.ts";

/**
 * Applies an arriving landing to the existing entries, and appends its own entry. `carrier` is the name of the landing that
 * brought it from another branch, such as a promotion.
 */
export function addLanding(editor: LedgerEditor, landing: Landing, carrier?: string): void {
  // A carried commit without a pull request gets no entry. Its lines count as those of its carrier.
  const countsAsCarrier = landing.isPartOfCarrier === true && carrier !== undefined;
  const name = countsAsCarrier ? carrier : formatEntryName(getLandingIdentity(landing), editor.numberPrefix);

  // 1. Add the landings that this one carries. Usually there are none.
  const carried = landing.carries.filter((it) => !isAlreadyPresent(findLandingEntry(editor, it)));
  const before = new Map(carried.length === 0 ? [] : editor.entries);
  for (const it of carried) addLanding(editor, it, name);

  // 2. Apply the rest of its diff, so that no line is counted twice.
  const diff = getLandingDiff(landing);
  const carriedDiffs = carried.flatMap((it) => getLandingDiff(it) ?? []);
  const rest = diff && subtractDiffs(diff, carriedDiffs);
  const relevant = dropUnrelatedFiles(landing, editor.locate);
  const restored = applyLandingDiff(editor, relevant, { diff: rest, direction: 1, name, isNextCommit: carrier === undefined });

  // 3. Check that its diff really has the lines of the carried landings.
  if (diff !== null && rest !== null)
    for (const it of flattenLandings(carried)) checkCarriedLanding(editor, it, { diff, rest, before });

  // 4. Append its own entry.
  if (countsAsCarrier) return;
  const restoresFailure = restored.some(({ state }) => state.hasFailed === true && state.status !== "rolledBack");
  appendEntry(editor, createArrivingEntry(editor, relevant, { carrier, restoresFailure }));
}

function isAlreadyPresent(entry: Entry | undefined): boolean {
  return entry !== undefined && !isEntryAbsent(entry) && entry.content !== "undone" && entry.state.status !== "unconfirmed";
}

interface Arrival {
  readonly carrier: string | undefined;
  /** True if the landing restores the lines of a failed change. It then gets `hasFailed` too. */
  readonly restoresFailure: boolean;
}

function createArrivingEntry(editor: LedgerEditor, landing: Landing, { carrier, restoresFailure }: Arrival): Entry {
  const entry = createOpenEntry(editor, landing, { isCarried: carrier !== undefined });
  const movedOut = findFoldersMovedOut(landing.files, editor.locate);
  return {
    ...entry,
    carrier: carrier === undefined ? undefined : { name: carrier, isCopy: landing.pullRequest?.isCopy === true },
    pendingMatch: createPendingMatch(landing.files, editor.locate),
    ...(movedOut && { details: { movedOut } }),
    ...(restoresFailure && { state: { ...entry.state, hasFailed: true } }),
  };
}

/** Makes the entry the newest. A landing that returns, as after a rollback, keeps its state until it is evaluated again. */
function appendEntry(editor: LedgerEditor, entry: Entry): void {
  const previous = editor.entries.get(getEntryId(entry));
  editor.entries.delete(getEntryId(entry));
  // An entry with the commit "" was converted from legacy data. It has only the pull request's number, so nothing is kept.
  if (previous === undefined || previous.commit === "") return putEntry(editor, entry);
  const { impact, firstSuccess, state, version, isFilteredOut } = previous;
  // A reverted landing that returns with its revert is not evaluated again, so nothing else would restore its details.
  const details = state.status === "reverted" ? previous.details : entry.details;
  putEntry(editor, { ...entry, impact, firstSuccess, state, version, isFilteredOut, details });
}
