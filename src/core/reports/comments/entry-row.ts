import { overwrittenText } from "../../message/comment/bundle-waits.ts";
import { type CommentRow, type RowDetail, getRowWait, toWaitingDetail } from "../../message/comment/comment-row.ts";
import { getRowGitRepoName } from "../../message/comment/comment-names.ts";
import type { NamedPullRequest } from "../../message/message.ts";
import { formatLandingNames } from "../../message/pull-request-view.ts";
import { findFolderMove } from "../../pull-requests/bundle-folders.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { EntryState, TargetSnapshot } from "../../pull-requests/entry-state.ts";
import {
  type Ledger,
  isEntryAbsent,
  getReportedImpact,
  isBlockedByJob,
  isEntryOpen,
  isReplacedByUnhealthy,
  sharesBundle,
} from "../../pull-requests/ledger.ts";
import type { BundleFacts } from "../../verdict/bundles/facts.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { type Sentence, parseOptionalCause, toWaitSentence } from "../../message/sentences/sentence.ts";
import { stalledText } from "../../message/sentences/failure-sentence.ts";

// A comment has one row for each stream. That row is about the stream's newest commit, and these functions make it show the state
// of one pull request, from its ledger entry. For example, #12 is deployed, then #14 fails: the stream's row shows the failure,
// but the comment on #12 must still show its own success, with its commit and counts.

type ReportedEntry = Pick<NamedPullRequest, "impact"> & { readonly state: EntryState };

/** The row for a pull request's state. null if `latest`, the stream's newest row, does not show the awaited rollout yet. */
export function buildEntryRow(reported: ReportedEntry, latest: CommentRow, deployedRow: CommentRow | null): CommentRow | null {
  const { state } = reported;
  const { status, commit } = state;
  const entryCells = {
    changed: getReportedImpact(reported) === "own",
    sharedWith: formatLandingNames(state.sharedWith),
    by: formatLandingNames(state.by),
  };
  if (latest.state === "removed") return latest;
  // Fleet cannot apply the change: its Job fails for an unrelated cause, or its controller is stalled.
  if (isBlockedByJob(reported) || state.isStalled === true) {
    const causeCells = { failureMessage: state.jobError ?? stalledText, detail: { kind: "heldUp", isByChange: false } } as const;
    return { ...buildBaseRow(state, latest), ...entryCells, state: "failed", ready: 0, ...causeCells };
  }
  if (!isEntryOpen(state) || state.failure !== undefined) {
    // The entry has its own outcome. `owners` and `changes` come from the row about the commit of that outcome, if there is one.
    const { owners, changes } = [latest, deployedRow].find((it) => (it?.rolledBackTo || it?.commit) === commit) ?? {};
    return { ...buildOutcomeRow(state, latest), ...entryCells, owners, changes };
  }
  // From here on, the entry is "open" (no outcome yet), "failed" or "heldUp" (blocked), and depends on the newest rollout.
  if (latest.state === "inProgress") {
    // "overtaken": the entry failed or was blocked at `commit`, and a newer commit is rolling out. If that one fails too, this
    // comment is not edited again, so the label must stay true in that case.
    const overtaken = status === "open" ? undefined : ({ kind: "overtaken", commit } as const);
    return { ...latest, changed: entryCells.changed, detail: latest.detail ?? overtaken };
  }
  if (latest.state !== "failed") return null;
  // Another change is blamed for the failure. Without a row, the comment would show success because of the other stages.
  if (status === "open") return { ...buildBaseRow(state, latest), state: "inProgress", ready: 0, changed: entryCells.changed };
  return {
    ...latest,
    ...entryCells,
    detail: status === "failed" ? undefined : (latest.detail ?? { kind: "heldUp", isByChange: true }),
  };
}

function buildBaseRow({ commit, ready, total, offline, ms: updatedMs }: TargetSnapshot, { gitRepo, target }: CommentRow) {
  const counts = { ready, total, offline: offline?.count ?? 0, failed: 0, failedNames: [] };
  return { gitRepo, target, commit, rolledBackTo: "", ...counts, failureMessage: "", changed: true, updatedMs };
}

/** An outcome keeps the commit, the counts and the time at which it happened. */
function buildOutcomeRow(state: EntryState, latest: CommentRow): CommentRow {
  const { status, commit, isRevertPending, rollback, failure, isSuperseded, changedSince, otherFailingApps, crash } = state;
  const { count: offline = 0, names: offlineNames = [] } = state.offline ?? {};
  const row = buildBaseRow(state, latest);
  if (failure !== undefined)
    return { ...row, state: "failed", ...failure, ...(status === "heldUp" && { detail: { kind: "standing", change: "open" } }) };
  if (rollback !== undefined) {
    const rolledBack = { ...row, commit: rollback.from, rolledBackTo: commit };
    if (rollback.how === "rollback") return { ...rolledBack, state: "rolledBack" };
    return { ...rolledBack, state: "rewritten", ...(rollback.how === "switch" && { isSwitched: true }) };
  }
  if (status === "reverted") return { ...row, state: status, isUnderWay: isRevertPending };
  if (status === "unconfirmed") return { ...row, state: status, unconfirmedReason: state.reason };
  if (crash !== undefined)
    return { ...row, state: "inProgress", ready: 0, podFault: crash.fault, detail: toCauseDetail(crash.text), hasRun: true };
  if (status === "changed") return { ...row, state: "replaced", notes: { isSuperseded } };
  return {
    ...row,
    state: "deployed",
    notes: { changedSince, otherFailingApps },
    ...(offline > 0 && { detail: { kind: "offline", names: offlineNames } }),
  };
}

/** The detail of a row that shows only its cause, which is a text from `serializeCause`. */
function toCauseDetail(cause: string): RowDetail {
  return toWaitingDetail({ prefix: "", cause: parseOptionalCause(cause) });
}

/**
 * Replaces the row's wait, cause and apps with those of the pull request. It gets `changes` and `needsAnnouncement` only if it is
 * in `owners`, that is, if the row's outcome is the outcome of its own change.
 */
export function narrowRowToPullRequest(whole: CommentRow, stream: StreamState, number: number): CommentRow {
  const { rule, ledger } = stream;
  const entry = ledger.entries.find((it) => it.number === number);
  const withWait = applyEntryWait(addAppNames(whole, stream), stream, entry);
  const withCause = applyEntryCause(withWait, entry);
  const { changes, ...row } = applyEntryBundles(withCause, ledger, number);
  const { state, isDrift, owners = [] } = row;
  if (!owners.includes(number) || entry?.state.status === "heldUp") return row;
  const isAnnounced = rule !== null && "announceFailures" in rule.config && rule.config.announceFailures === true;
  const isFailure = state === "rolledBack" || (state === "failed" && isDrift !== true);
  const needsAnnouncement = isAnnounced && isFailure && !isFailureDelivered(row, stream, entry);
  const showsChanges = state === "deployed" || state === "inProgress" || state === "failed";
  return applyFolderMoves(
    { ...row, ...(changes && showsChanges && { changes }), ...(needsAnnouncement && { needsAnnouncement }) },
    entry,
  );
}

/**
 * True if an earlier message has put this failure into the comment. It was announced then, or announcements were off, and
 * turning them on must not announce it late. Drift is never announced, so a failure that follows it is new.
 */
function isFailureDelivered(
  row: CommentRow,
  { row: delivered, reportedVersion }: StreamState,
  entry: Entry | undefined,
): boolean {
  if (delivered === null || delivered.isDrift === true) return false;
  // A preview has no entry.
  if (entry === undefined) return delivered.state === row.state && delivered.commit === row.commit;
  return entry.state.status === row.state && entry.version <= reportedVersion;
}

/** Adds the app names for the Bundles in the row's texts. The stream also has the name of an app that was removed. */
function addAppNames(row: CommentRow, { app, ledger, journal }: StreamState): CommentRow {
  const findName = (known: readonly BundleFacts[] | undefined, bundle: string) =>
    known?.find((it) => it.name === bundle)?.app?.name;
  const findNameInEntries = (bundle: string) =>
    ledger.entries.flatMap((it) => it.details.apps?.listed ?? []).find((it) => it.bundle === bundle)?.name;
  return {
    ...row,
    gitRepoApp: app,
    getAppName: (bundle) =>
      findName(ledger.bundles, bundle) ?? findName(journal.lastRun?.bundles, bundle) ?? findNameInEntries(bundle),
  };
}

/**
 * Shows what the entry itself waits for. The stream's row may be about another app, or about a change that replaced the entry.
 */
function applyEntryWait(row: CommentRow, { bundleWaits, ledger }: StreamState, entry: Entry | undefined): CommentRow {
  if (entry === undefined || row.state !== "inProgress") return row;
  const { bundles, introducedBy } = entry;
  const { wait, status, ready, total } = entry.state;
  const withSentence = (sentence: Sentence) => ({ ...row, detail: toWaitingDetail(sentence), workloadUrl: undefined });
  if (getRowWait(row) !== undefined) {
    // The rollout waits for an unhealthy change that has replaced the entry.
    if (status === "open" && isReplacedByUnhealthy(entry, ledger)) return withSentence({ prefix: overwrittenText });
    // The stream has the wait of one of the entry's own bundles.
    const bundleWait = bundleWaits?.find((it) => bundles?.includes(it.bundle));
    const counts = wait && bundles && { ready, total };
    if (bundleWait !== undefined) return { ...row, ...counts, detail: bundleWait.detail, workloadUrl: bundleWait.workloadUrl };
    // The row's wait applies to the entry if the entry is not matched to bundles, or came with the row's commit.
    if (bundles === undefined || row.commit === introducedBy) return row;
  }
  // Otherwise the wait that is stored in the entry is shown, if there is one.
  return wait === undefined ? row : { ...withSentence(toWaitSentence(wait)), ready, total };
}

/** Shows what was wrong with the entry's own change. The stream's row may be about a later commit, or about another bundle. */
function applyEntryCause(row: CommentRow, entry: Entry | undefined): CommentRow {
  if (entry?.details.cause === undefined) return row;
  const { text, podFault } = entry.details.cause;
  const { status, commit, ready, total, jobError } = entry.state;
  if (row.state === "inProgress") return podFault === undefined ? row : { ...row, podFault, detail: toCauseDetail(text) };
  if (row.state !== "failed") return { ...row, previousCause: text };
  // The entry has failed on clusters, but the row is about another commit that has failed on none, as when Fleet's Job fails.
  const showsUnappliedCommit = status === "failed" && jobError === undefined && row.failed === 0 && row.commit !== commit;
  return showsUnappliedCommit ? { ...row, commit, ready, total, failed: total - ready, failureMessage: text } : row;
}

/** In a GitRepo of several bundles, shows only what happened to the pull request's own bundles. */
function applyEntryBundles(whole: CommentRow, { entries }: Ledger, number: number): CommentRow {
  const entry = entries.find((it) => it.number === number);
  const remedies = whole.remedies?.filter((it) => entry?.bundles?.includes(it.bundle) !== false);
  const row = { ...whole, ...(entry?.details.apps && { apps: entry.details.apps }), ...(remedies && { remedies }) };
  if (entry?.bundles === undefined || isEntryAbsent(entry)) return row;
  const showsStreamFailure = row.state === "failed" && entry.state.failure === undefined;
  if (entry.state.status === "heldUp" || showsStreamFailure) return { ...row, changes: undefined };
  const together = entries.filter(
    (it) => it === entry || (it.introducedBy === entry.introducedBy && it.impact === "own" && sharesBundle(it, entry)),
  );
  // The entry's versions may never have run, if the entry ran only together with a later change of its bundles.
  const isLaterChange = (it: Entry) => it.introducedBy !== entry.introducedBy && it.impact === "own" && sharesBundle(it, entry);
  const isOvertaken = entries
    .slice(entries.indexOf(entry))
    .some((it) => it.state.commit === entry.state.commit && isLaterChange(it));
  return { ...row, owners: together.map((it) => it.number), changes: isOvertaken ? undefined : entry.details.changes };
}

/** A move out of `paths` looks harmless in a diff. Instead of a success, the row shows that the move has uninstalled the app. */
function applyFolderMoves(row: CommentRow, entry: Entry | undefined): CommentRow {
  const { removed = [], added = [] } = entry?.details.changes ?? {};
  if (entry?.details.movedOut === undefined || row.state !== "deployed") return row;
  const gitRepo = getRowGitRepoName(row);
  const gone = removed.flatMap(({ name: bundle, app = { name: bundle }, keepsResources }) => {
    const move = findFolderMove(entry, { gitRepo, bundle });
    const keepsRunning = keepsResources === true || added.some((it) => it.app?.name === app.name);
    return move === undefined || keepsRunning ? [] : { app: { ...app, bundle }, move };
  });
  if (gone[0] === undefined) return row;
  const apps = { ...row.apps, commit: row.commit, listed: gone.map((it) => it.app), more: undefined };
  return { ...row, state: "removed", apps, moves: gone.map((it) => it.move) };
}
