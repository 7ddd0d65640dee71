import { type Landing, type LandingsDelta, flattenLandings } from "../git/landing.ts";
import { addLanding } from "./add-landing.ts";
import { applyLandingDiff } from "./apply-diff.ts";
import type { TargetSnapshot } from "./entry-state.ts";
import type { Entry } from "./entry.ts";
import { getLandingDiff, locateLanding } from "./landing-trace.ts";
import {
  type LedgerEditor,
  type LedgerMoveContext,
  createLedgerEditor,
  createOpenEntry,
  findLandingEntry,
  putEntry,
} from "./ledger-editor.ts";
import { type Ledger, isEntryOpen } from "./ledger.ts";
import { dropTraceHashes, markTraceUnknown } from "./trace.ts";

// Runs when Fleet moves to another commit. If Fleet moves from the merge of #5 back to the merge of #3, then #4 and #5 are
// "lost": their entries are marked as absent, and their diffs are applied in reverse to the traces of the older entries. If it
// moves on to the merge of #6 instead, #6 is "gained": its diff is applied to all traces, and it gets an entry.

export interface LedgerMove extends LandingsDelta {
  readonly to: TargetSnapshot;
}

/**
 * Moves the ledger to another commit of Fleet. New landings get an open entry. The other entries get updated traces, and keep
 * their states. A merge only gains landings, a rollback only loses some, and a force-push or a switch of branches can do both.
 */
export function advanceLedger(ledger: Ledger, move: LedgerMove, context: LedgerMoveContext): Ledger {
  const editor = createLedgerEditor(ledger, move.to, context);
  markLostLandingsAbsent(editor, move.lost);
  rollBackDiffs(editor, move);
  markAbsentEntriesUndone(editor);
  if (!move.isExact) markAllTracesUnknown(editor);
  for (const landing of move.gained) addLanding(editor, landing);
  // A gained landing has just got a new trace. Without one, as in a rollback, the new commit may be that of an older entry.
  if (move.gained.length === 0) markHeadLandingWhole(editor);
  return { ...ledger, commit: move.to.commit, version: ledger.version + 1, entries: [...editor.entries.values()] };
}

/** Sets `lastPresentIn` for each landing that the new commit does not contain. */
function markLostLandingsAbsent(editor: LedgerEditor, lost: readonly Landing[]): void {
  // A promotion or a backport carries landings from another branch. A carried commit without a pull request has no entry.
  const landings = flattenLandings(lost).filter((it) => it.isPartOfCarrier !== true);
  // A landing that is older than the ledger has no entry yet. It gets one if it has files in the GitRepo's folders ("inside"). If
  // no lost landing has such files, those with files that any app may share ("unclear") get one instead.
  const hasOwnFiles = landings.some((it) => locateLanding(it, editor.locate) === "inside");
  const relevantLocation = hasOwnFiles ? "inside" : "unclear";
  for (const landing of landings) {
    const isRelevant = locateLanding(landing, editor.locate) === relevantLocation;
    const entry = findLandingEntry(editor, landing) ?? (isRelevant ? createPreexistingEntry(editor, landing) : undefined);
    if (entry !== undefined) putEntry(editor, { ...entry, lastPresentIn: editor.from.commit });
  }
}

/** The entry of a landing that ran before the ledger began. It exists so that the landing's rollback can be reported. */
function createPreexistingEntry(editor: LedgerEditor, landing: Landing): Entry {
  // The line numbers of this old diff do not refer to Fleet's commit. `isCarried` has the trace store them as not exact.
  const entry = createOpenEntry(editor, landing, { isCarried: true });
  // Neither the commit with which Fleet deployed the landing, nor the time, is known.
  const unknownArrival = { introducedBy: "", firstSuccess: { version: 0, ms: 0 } };
  // Only a version above the acknowledged one is sent, so 0 never is. `isFilteredOut` hides its row in comments.
  const neverReported = { version: 0, isFilteredOut: true } as const;
  return { ...entry, impact: "own", ...unknownArrival, state: { ...editor.to, status: "deployed" }, ...neverReported };
}

/**
 * Takes the traces to the commit on which the gained landings are based, by reversing the lost diffs, newest first. If the lost
 * landings are based on another commit, `between` is the move from that base to this one, and its diffs are applied too.
 */
function rollBackDiffs(editor: LedgerEditor, { lost, between }: LandingsDelta): void {
  const name = `the rollback to ${editor.to.commit.slice(0, 7)}`;
  const apply = (landing: Landing, direction: 1 | -1) =>
    applyLandingDiff(editor, landing, { diff: getLandingDiff(landing), direction, name, isNextCommit: false });
  for (const landing of lost.toReversed()) apply(landing, -1);
  if (between === undefined) return;
  rollBackDiffs(editor, between);
  for (const landing of between.gained) apply(landing, 1);
}

/**
 * Marks the entries that this move has lost as "undone". The line counts are not enough: if #4 adds a line and #5 removes it, the
 * line is still gone after a rollback of both, so #5 would look "whole".
 */
function markAbsentEntriesUndone(editor: LedgerEditor): void {
  for (const entry of editor.entries.values())
    if (entry.lastPresentIn === editor.from.commit) putEntry(editor, { ...entry, content: "undone" });
}

/** The host's lists have a gap, and the missing landings may have changed any line. */
function markAllTracesUnknown(editor: LedgerEditor): void {
  for (const entry of editor.entries.values()) putEntry(editor, { ...entry, ...markTraceUnknown(entry, "diffUnavailable") });
}

/** If Fleet has moved to the very commit of an open landing, all its lines are there, even if the diffs were inconclusive. */
function markHeadLandingWhole(editor: LedgerEditor): void {
  for (const entry of editor.entries.values()) {
    const isHead = entry.commit === editor.to.commit && entry.carrier === undefined;
    if (isHead && entry.content === "unknown" && isEntryOpen(entry.state))
      putEntry(editor, { ...entry, ...dropTraceHashes({ ...entry, content: "whole" }) });
  }
}
