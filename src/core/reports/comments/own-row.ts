import { overwrittenText } from "../../message/comment/bundle-waits.ts";
import { type CommentRow, type RowDetail, waitOf, waitingDetail } from "../../message/comment/comment-row.ts";
import { gitRepoName } from "../../message/comment/comment-words.ts";
import type { NamedPullRequest } from "../../message/message.ts";
import { namesText } from "../../message/pull-request-view.ts";
import { moveOutOf } from "../../pull-requests/bundle-folders.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { EntryState, Moment } from "../../pull-requests/entry-state.ts";
import {
  type Ledger,
  hasLeft,
  impactOf,
  isHeldUpByJob,
  isOpen,
  isReplacedByTroubled,
  sharesBundle,
} from "../../pull-requests/ledger.ts";
import type { BundleFacts } from "../../verdict/rollout.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { type Sentence, causeIn, waitSentenceOf } from "../../message/sentences/sentence.ts";
import { stalledText } from "../../message/sentences/failure-sentence.ts";

// A stream's row is about its newest commit. These functions make it show the state of one pull request.

type Told = Pick<NamedPullRequest, "impact"> & { readonly state: EntryState };

/** The row for a pull request's state. null if `latest`, the stream's newest row, does not show the awaited rollout yet. */
export function rowWithWord(told: Told, latest: CommentRow, deployedRow: CommentRow | null): CommentRow | null {
  const { state } = told;
  const { word, commit } = state;
  const words = { changed: impactOf(told) === "own", sharedWith: namesText(state.sharedWith), by: namesText(state.by) };
  if (latest.state === "removed") return latest;
  if (isHeldUpByJob(told) || state.isStalled === true) {
    const why = { failureMessage: state.jobError ?? stalledText, detail: { kind: "heldUp", isByChange: false } } as const;
    return { ...rowAt(state, latest), ...words, state: "failed", ready: 0, ...why };
  }
  if (!isOpen(state) || state.failure !== undefined) {
    const { owners, changes } = [latest, deployedRow].find((it) => (it?.rolledBackTo || it?.commit) === commit) ?? {};
    return { ...closedRow(state, latest), ...words, owners, changes };
  }
  if (latest.state === "inProgress") {
    // If the newer commit fails too, this comment is not edited again. So the label must stay true in that case.
    const overtaken = word === "open" ? undefined : ({ kind: "overtaken", commit } as const);
    return { ...latest, changed: words.changed, detail: latest.detail ?? overtaken };
  }
  if (latest.state !== "failed") return null;
  // Another change is blamed for the failure. Without a row, the comment would turn green for the other stages.
  if (word === "open") return { ...rowAt(state, latest), state: "inProgress", ready: 0, changed: words.changed };
  return {
    ...latest,
    ...words,
    detail: word === "failed" ? undefined : (latest.detail ?? { kind: "heldUp", isByChange: true }),
  };
}

function rowAt({ commit, ready, total, offline, ms: updatedMs }: Moment, { gitRepo, target }: CommentRow) {
  const counts = { ready, total, offline: offline?.count ?? 0, failed: 0, failedNames: [] };
  return { gitRepo, target, commit, rolledBackTo: "", ...counts, failureMessage: "", changed: true, updatedMs };
}

/** An outcome is a past fact, and keeps the commit, the counts and the time that it had. */
function closedRow(state: EntryState, latest: CommentRow): CommentRow {
  const { word, commit, isUnderWay, departure, failure, isSuperseded, changedSince, failingBeside, crash } = state;
  const { count: offline = 0, names: offlineNames = [] } = state.offline ?? {};
  const row = rowAt(state, latest);
  if (failure !== undefined)
    return { ...row, state: "failed", ...failure, ...(word === "heldUp" && { detail: { kind: "standing", change: "open" } }) };
  if (departure !== undefined) {
    const left = { ...row, commit: departure.from, rolledBackTo: commit };
    if (departure.how === "rollback") return { ...left, state: "rolledBack" };
    return { ...left, state: "rewritten", ...(departure.how === "switch" && { isSwitched: true }) };
  }
  if (word === "reverted") return { ...row, state: word, isUnderWay };
  if (word === "unconfirmed") return { ...row, state: word, unconfirmedReason: state.reason };
  if (crash !== undefined)
    return { ...row, state: "inProgress", ready: 0, podFault: crash.fault, detail: waitingFor(crash.text), hasRun: true };
  if (word === "changed") return { ...row, state: "replaced", remarks: { isSuperseded } };
  return {
    ...row,
    state: "deployed",
    remarks: { changedSince, failingBeside },
    ...(offline > 0 && { detail: { kind: "offline", names: offlineNames } }),
  };
}

/** The detail of a row that says only its cause, which is a text of `storeCause`. */
function waitingFor(cause: string): RowDetail {
  return waitingDetail({ opening: "", cause: causeIn(cause) });
}

/** Narrows a stream's row to one pull request. Only a pull request in `owners` gets `changes` and `isAlarming`. */
export function withOwnChange(whole: CommentRow, stream: StreamState, number: number): CommentRow {
  const { rule, ledger } = stream;
  const entry = ledger.entries.find((it) => it.number === number);
  const { changes, ...row } = withOwnBundles(
    withOwnCause(withOwnWait(withNames(whole, stream), stream, entry), entry),
    ledger,
    number,
  );
  const { state, isDrift, owners = [] } = row;
  if (!owners.includes(number) || entry?.state.word === "heldUp") return row;
  const isAnnounced = rule !== null && "announceFailures" in rule.config && rule.config.announceFailures === true;
  const isAlarming = isAnnounced && (state === "rolledBack" || (state === "failed" && isDrift !== true));
  const isBrought = state === "deployed" || state === "inProgress" || state === "failed";
  return withMovesOut({ ...row, ...(changes && isBrought && { changes }), ...(isAlarming && { isAlarming }) }, entry);
}

/** Adds the app names for the Bundles in the row's texts. The stream also knows the name of an app that was removed. */
function withNames(row: CommentRow, { app, ledger, journal }: StreamState): CommentRow {
  const nameIn = (known: readonly BundleFacts[] | undefined, bundle: string) =>
    known?.find((it) => it.name === bundle)?.app?.name;
  const nameInEntries = (bundle: string) =>
    ledger.entries.flatMap((it) => it.details.apps?.listed ?? []).find((it) => it.bundle === bundle)?.name;
  return {
    ...row,
    whole: app,
    appNameOf: (bundle) => nameIn(ledger.bundles, bundle) ?? nameIn(journal.lastRun?.bundles, bundle) ?? nameInEntries(bundle),
  };
}

/**
 * Shows what the entry itself waits for. The stream's row may be about another app, or about a change that replaced the entry.
 */
function withOwnWait(row: CommentRow, { bundleWaits, ledger }: StreamState, entry: Entry | undefined): CommentRow {
  if (entry === undefined || row.state !== "inProgress") return row;
  const { bundles, cameWith } = entry;
  const { wait, word, ready, total } = entry.state;
  const isWaiting = waitOf(row) !== undefined;
  const saying = (sentence: Sentence) => ({ ...row, detail: waitingDetail(sentence), workloadUrl: undefined });
  if (isWaiting && word === "open" && isReplacedByTroubled(entry, ledger)) return saying({ opening: overwrittenText });
  const ofBundle = isWaiting ? bundleWaits?.find((it) => bundles?.includes(it.bundle)) : undefined;
  const counts = wait && bundles && { ready, total };
  if (ofBundle !== undefined) return { ...row, ...counts, detail: ofBundle.detail, workloadUrl: ofBundle.workloadUrl };
  const isOwn = isWaiting && (bundles === undefined || row.commit === cameWith);
  return wait === undefined || isOwn ? row : { ...saying(waitSentenceOf(wait)), ready, total };
}

/** Shows what was wrong with the entry's own change. The stream's row may be about a later commit, or about another bundle. */
function withOwnCause(row: CommentRow, entry: Entry | undefined): CommentRow {
  if (entry?.details.cause === undefined) return row;
  const { text, podFault } = entry.details.cause;
  const { word, commit, ready, total, jobError } = entry.state;
  if (row.state === "inProgress") return podFault === undefined ? row : { ...row, podFault, detail: waitingFor(text) };
  if (row.state !== "failed") return { ...row, formerCause: text };
  const isOfUnappliedCommit = word === "failed" && jobError === undefined && row.failed === 0 && row.commit !== commit;
  return isOfUnappliedCommit ? { ...row, commit, ready, total, failed: total - ready, failureMessage: text } : row;
}

/** In a GitRepo of several bundles, shows only what happened to the pull request's own bundles. */
function withOwnBundles(whole: CommentRow, { entries }: Ledger, number: number): CommentRow {
  const entry = entries.find((it) => it.number === number);
  const remedies = whole.remedies?.filter((it) => entry?.bundles?.includes(it.bundle) !== false);
  const row = { ...whole, ...(entry?.details.apps && { apps: entry.details.apps }), ...(remedies && { remedies }) };
  if (entry?.bundles === undefined || hasLeft(entry)) return row;
  if (entry.state.word === "heldUp" || (row.state === "failed" && entry.state.failure === undefined))
    return { ...row, changes: undefined };
  const together = entries.filter(
    (it) => it === entry || (it.cameWith === entry.cameWith && it.impact === "own" && sharesBundle(it, entry)),
  );
  // The entry's versions may never have run, if the entry ran only together with a later change of its bundles.
  const isOvertaken = entries
    .slice(entries.indexOf(entry))
    .some(
      (it) =>
        it.cameWith !== entry.cameWith &&
        it.impact === "own" &&
        it.state.commit === entry.state.commit &&
        sharesBundle(it, entry),
    );
  return { ...row, owners: together.map((it) => it.number), changes: isOvertaken ? undefined : entry.details.changes };
}

/** A move out of `paths` looks harmless in a diff. The row says that it has uninstalled the app, in place of a success. */
function withMovesOut(row: CommentRow, entry: Entry | undefined): CommentRow {
  const { removed = [], added = [] } = entry?.details.changes ?? {};
  if (entry?.details.movedOut === undefined || row.state !== "deployed") return row;
  const gitRepo = gitRepoName(row);
  const gone = removed.flatMap(({ name: bundle, app = { name: bundle }, keepsResources }) => {
    const move = moveOutOf(entry, { gitRepo, bundle });
    const runsOn = keepsResources === true || added.some((it) => it.app?.name === app.name);
    return move === undefined || runsOn ? [] : { app: { ...app, bundle }, move };
  });
  if (gone[0] === undefined) return row;
  const apps = { ...row.apps, commit: row.commit, listed: gone.map((it) => it.app), more: undefined };
  return { ...row, state: "removed", apps, moves: gone.map((it) => it.move) };
}
