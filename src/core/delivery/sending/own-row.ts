import type { CommentRow } from "../../message/comment-row.ts";
import { waitOf } from "../../message/comment-words.ts";
import type { NamedPullRequest } from "../../message/message.ts";
import { shortSha } from "../../message/names.ts";
import { offlineText } from "../../message/progress.ts";
import { namesText } from "../../message/pull-request-view.ts";
import { type EntryState, type Ledger, hasLeft, impactOf, isOpen, sharesBundle } from "../../pull-requests/ledger.ts";
import type { StreamState } from "../stream/stream.ts";

// A stream's row is about its newest commit. These functions make it say the word of one pull request.

type Told = Pick<NamedPullRequest, "impact"> & { readonly state: EntryState };

/** `latest` is the stream's newest row. null if that has not shown the rollout which the pull request waits for. */
export function rowWithWord(told: Told, latest: CommentRow, deployedRow: CommentRow | null): CommentRow | null {
  const { state } = told;
  const { word, commit } = state;
  const words = { changed: impactOf(told) === "own", sharedWith: namesText(state.sharedWith), by: namesText(state.by) };
  if (latest.state === "removed") return latest;
  if (!isOpen(state) || state.failure !== undefined) {
    const { owners, changes } = [latest, deployedRow].find((it) => (it?.rolledBackTo || it?.commit) === commit) ?? {};
    return { ...closedRow(state, latest), ...words, owners, changes };
  }
  if (latest.state === "inProgress") {
    // If that commit fails too, this pull request is left alone. Its row must stay true then.
    const overtaken = word === "open" ? undefined : `${shortSha(commit)} failed; Fleet went on to another commit`;
    return { ...latest, changed: words.changed, headline: latest.headline ?? overtaken };
  }
  if (latest.state !== "failed" || word === "open") return null;
  return {
    ...latest,
    ...words,
    headline: word === "failed" ? undefined : (latest.headline ?? "Held up by another change's failure"),
  };
}

/** An outcome is a past fact, and keeps the commit, the counts and the time that it had. */
function closedRow(state: EntryState, { gitRepo, target }: CommentRow): CommentRow {
  const { word, commit, ready, total, ms: updatedMs, hasFailed, isUnderWay, departure } = state;
  const { failure, isSuperseded, changedSince, failingBeside } = state;
  const { count: offline = 0, names: offlineNames = [] } = state.offline ?? {};
  const noFailure = { failed: 0, failedNames: [], failureMessage: "" };
  const row = { gitRepo, target, commit, rolledBackTo: "", ready, total, offline, ...noFailure, changed: true, updatedMs };
  if (failure !== undefined)
    return { ...row, state: "failed", ...failure, ...(word === "heldUp" && { headline: "Failing since before this commit" }) };
  if (departure !== undefined) {
    const left = { ...row, commit: departure.from, rolledBackTo: commit };
    if (departure.how === "rollback") return { ...left, state: "rolledBack" };
    return { ...left, state: "rewritten", ...(departure.how === "switch" && { isSwitched: true }) };
  }
  if (word === "reverted" || word === "unconfirmed") return { ...row, state: word, isUnderWay };
  if (word === "changed" && hasFailed === true) return { ...row, state: "replaced" };
  return {
    ...row,
    state: "deployed",
    remarks: { isSuperseded, changedSince, failingBeside },
    ...(word === "changed" && { hasLaterChanges: true }),
    ...(offline > 0 && { headline: `Deployed${offlineText({ clusters: { offline, offlineNames } })}` }),
  };
}

/** Keeps `changes` only for an owner, and sets `isAlarming`. */
export function withOwnChange(whole: CommentRow, stream: StreamState, number: number): CommentRow {
  const { rule, ledger } = stream;
  const { changes, ...row } = withOwnBundles(withOwnWait(whole, stream, number), ledger, number);
  const { state, isDrift, owners = [] } = row;
  if (!owners.includes(number)) return row;
  const isAnnounced = rule !== null && "announceFailures" in rule.config && rule.config.announceFailures === true;
  const isAlarming = isAnnounced && (state === "rolledBack" || (state === "failed" && isDrift !== true));
  const isBrought = state === "deployed" || state === "inProgress" || state === "failed";
  return { ...row, ...(changes && isBrought && { changes }), ...(isAlarming && { isAlarming }) };
}

function withOwnWait(row: CommentRow, { bundleWaits, ledger }: StreamState, number: number): CommentRow {
  if (bundleWaits === undefined || waitOf(row) === undefined) return row;
  const bundles = ledger.entries.find((it) => it.number === number)?.bundles;
  const { headline, workloadUrl } = bundleWaits.find((it) => bundles?.includes(it.bundle)) ?? row;
  return { ...row, headline, workloadUrl };
}

/** Among several bundles, a pull request is shown what happened to its own, and not all that the rollout did. */
function withOwnBundles(whole: CommentRow, { entries }: Ledger, number: number): CommentRow {
  const entry = entries.find((it) => it.number === number);
  const remedies = whole.remedies?.filter((it) => entry?.bundles?.includes(it.bundle) !== false);
  const row = { ...whole, ...(entry?.apps && { apps: entry.apps }), ...(remedies && { remedies }) };
  if (entry?.bundles === undefined || hasLeft(entry)) return row;
  if (entry.state.word === "heldUp" || (row.state === "failed" && entry.state.failure === undefined))
    return { ...row, changes: undefined };
  const together = entries.filter(
    (it) => it === entry || (it.cameWith === entry.cameWith && it.impact === "own" && sharesBundle(it, entry)),
  );
  // The versions with which it came may never have run, if it ran only with a later change of its bundles.
  const isOvertaken = entries
    .slice(entries.indexOf(entry))
    .some(
      (it) =>
        it.cameWith !== entry.cameWith &&
        it.impact === "own" &&
        it.state.commit === entry.state.commit &&
        sharesBundle(it, entry),
    );
  return { ...row, owners: together.map((it) => it.number), changes: isOvertaken ? undefined : entry.changes };
}
