import type { CommitResult, OwnStatus, OwnStatuses } from "../../message/message.ts";
import { buildEntryStatus } from "../../message/status/own-status.ts";
import { prepareStatus } from "../../message/public/prepared-status.ts";
import { hasAppScope } from "../../notification/rule.ts";
import { mayAffectGitRepo } from "../../pull-requests/folders.ts";
import { isPartlyApplied } from "../../verdict/bundles/target-bundles.ts";
import { isCommitOpen, type SeenCommit } from "../../delivery/stream/journal.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import {
  changesNoBundle,
  getCherryPickName,
  isEntryAbsent,
  isRollbackPending,
  isEntryReportable,
  isEntryOpen,
  mayHaveChanged,
  formatEntryName,
  filterOrAll,
  isEntrySuccessful,
} from "../../pull-requests/ledger.ts";
import { getEntryVerdict } from "../changes/entry-cause.ts";
import { isEntryWanted, getNumberPrefix } from "../changes/pull-request-rules.ts";
import type { MessageParams } from "../context.ts";
import { verdictTexts } from "../../message/sentences/verdict-labels.ts";

// With `scope: apps`, a stream still follows the whole GitRepo, which determines the order and the messages. But the status of a
// commit comes from the commit's ledger entry. Only a commit that is not in the ledger gets the whole GitRepo's outcome.
// For example, if A breaks `shop` and B then updates `cart`, B gets a success although the GitRepo still fails.

type Sources = Pick<MessageParams, "rule" | "rollout" | "journal" | "ledger">;

/** A commit's status from its own apps; undefined if it gets the outcome of the whole GitRepo. */
function getCommitStatus(commit: string, sources: Sources): OwnStatus | undefined {
  const { rule, rollout, journal } = sources;
  const entries = listCommitEntries(commit, sources);
  const isUnapplied = commit === rollout.key.commit && rollout.failure !== null && !rollout.applied && !isPartlyApplied(rollout);
  const isUnrelated = entries.length > 0 && entries.every((it) => it.state.status === "unchanged");
  // Fleet has applied nothing of the commit. It gets the GitRepo's failure, unless the ledger has a more specific status.
  if (isUnapplied && !isUnrelated && entries.every((it) => it.state.jobError === undefined)) return undefined;
  if (entries.some(isRollbackPending)) return undefined;
  const seenCommit = journal.commits.find((it) => it.commit === commit);
  const changing = excludeUndone(entries, getNumberPrefix(rule)).filter((it) => !isNoOp(it));
  const isChangeMissingFromLedger = entries.length === 0 && seenCommit?.change === "some";
  if (changing.length === 0) return isChangeMissingFromLedger ? undefined : getNoOpStatus(commit, sources);
  // A release that contains the change which broke Fleet's Job shows that failure, and not "Blocked".
  const statuses = filterOrAll(changing, ({ state }) => state.status === "failed" && state.jobError !== undefined).map((it) =>
    getEntryStatus(it, { isCurrent: commit === rollout.key.commit }, sources),
  );
  return worstFirst.flatMap((state) => statuses.findLast((it) => it.state === state) ?? [])[0];
}

/** The entries that decide a commit's status. A pinned commit is a release, so it also has the landings that it added. */
function listCommitEntries(commit: string, { rollout, ledger }: Sources): readonly Entry[] {
  const isPinned = rollout.gitRepo.revision !== "";
  const isInRelease = (it: Entry) => it.introducedBy === commit && (!isEntryAbsent(it) || it.lastPresentIn === commit);
  const belongsToCommit = (it: Entry) => it.commit === commit || (isPinned && isInRelease(it));
  return ledger.entries.filter((it) => belongsToCommit(it) && getCherryPickName(it) === undefined);
}

const worstFirst = ["failure", "error", "pending", "success"] as const;

/**
 * Excludes the landings of a commit whose lines another of its landings undid. That commit was never meant to deploy those lines.
 */
function excludeUndone(entries: readonly Entry[], numberPrefix: string): readonly Entry[] {
  const names = new Set(entries.map((it) => formatEntryName(it, numberPrefix)));
  return filterOrAll(entries, (it) => !(hasEndedWithoutSuccess(it) && it.state.by?.some((name) => names.has(name)) === true));
}

/** True for a landing that was reverted, for example. */
function hasEndedWithoutSuccess({ state }: Entry): boolean {
  return !isEntryOpen(state) && !isEntrySuccessful(state);
}

/** Under `unchanged: skip`, a landing that did not change the target only corrects a status that its commit already has. */
function getEntryStatus(entry: Entry, { isCurrent }: { isCurrent: boolean }, { rule, rollout }: Sources): OwnStatus {
  const status = buildEntryStatus(entry, { verdict: getEntryVerdict(entry, rollout), isCurrent });
  if (rule.unchanged !== "skip" || !showsNoChange(entry)) return status;
  return { ...status, overwrites: status.state === "pending" ? "pending" : "unsuccessful" };
}

/**
 * True if the landing does not change the target. A change and its revert in one rollout also leave Fleet's ids unchanged, but
 * they are not no-ops: the change never runs, and the revert runs only if its app does. So a landing that was evaluated together
 * with others is a no-op only once the ledger gives it the status "unchanged".
 */
function isNoOp(entry: Entry): boolean {
  const mayBeCancelledOut = entry.isEvaluatedInGroup === true && entry.location === "inside";
  return mayBeCancelledOut ? entry.state.status === "unchanged" : showsNoChange(entry) && !hasEndedWithoutSuccess(entry);
}

/** True if no app of the target has changed with the landing, or its files show that none will. */
function showsNoChange(entry: Entry): boolean {
  if (entry.state.status === "rolledBack") return false;
  return entry.state.status === "unchanged" || !mayHaveChanged(entry) || changesNoBundle(entry);
}

/** The status of a commit that has changed nothing so far: pending until that is certain, and then a success. */
function getNoOpStatus(commit: string, { rule, rollout, journal, ledger }: Sources): OwnStatus | undefined {
  const seenCommit = journal.commits.find((it) => it.commit === commit);
  const entries = ledger.entries.filter((it) => it.commit === commit);
  const isImpactKnown = (it: Entry) =>
    !isEntryOpen(it.state) || it.impact === "none" || (it.impact === "own" && it.pendingMatch === undefined);
  const isKnown = entries.length === 0 ? seenCommit?.change === "none" : entries.every(isImpactKnown);
  // Until Fleet's commit is confirmed, Fleet's ids may belong to another commit.
  const isSettled = commit !== rollout.key.commit || rollout.targetBundles?.isSettled === true;
  // Even under `unchanged: skip`, a commit gets "No changes" if it shows a result from a later commit, such as "rolledBack".
  const showsReplacedResult =
    seenCommit !== undefined && seenCommit.shows !== "" && seenCommit.shows !== "ended" && !isCommitOpen(seenCommit);
  const isSkipped = rule.unchanged === "skip" && !showsReplacedResult;
  if (isKnown && (isSettled || entries.some((it) => !isEntryOpen(it.state)))) return getNoChangesStatus(isSkipped);
  // Without clusters Fleet shows no effect of a change, and the status of the whole GitRepo explains why.
  if (rollout.applied && rollout.clusters.total === 0) return undefined;
  return {
    ...prepareStatus("pending", { prefix: "Waiting for Fleet to apply this commit" }),
    overwrites: isSkipped ? "pending" : "unlessSuccess",
  };
}

/** Even a skipped commit may have a status: a failed Job blocks a landing before Fleet can show that it changes nothing. */
function getNoChangesStatus(isSkipped: boolean): OwnStatus {
  return {
    ...prepareStatus("success", { prefix: verdictTexts.unchanged.label }),
    overwrites: isSkipped ? "unsuccessful" : "unlessSuccess",
  };
}

/** What the journal records for a commit that got this status. */
export function toShownState({ state, isRolledBack }: OwnStatus): SeenCommit["shows"] {
  if (isRolledBack === true) return "rolledBack";
  return state === "pending" ? "pending" : "ended";
}

/** True if Fleet's commit has an outcome of its own, and does not show it yet. */
export function isAppOutcomeDue(sources: Sources): boolean {
  const { rule, rollout, journal } = sources;
  const seenCommit = journal.commits.at(-1);
  if (!hasAppScope(rule) || rollout.confirming || seenCommit === undefined) return false;
  const needsOutcome = isCommitOpen(seenCommit) || (seenCommit.shows === "" && rule.unchanged !== "skip");
  return needsOutcome && (getCommitStatus(seenCommit.commit, sources)?.state ?? "pending") !== "pending";
}

/** With `scope: apps`, keeps only the results of commits whose status needs a write. No commit shares the outcome of other apps. */
export function filterResultsByApp(commitResults: readonly CommitResult[], sources: Sources): readonly CommitResult[] {
  if (!hasAppScope(sources.rule)) return commitResults;
  return commitResults.filter(({ commit, result }) => {
    if (result === "rolledBack") return !sources.ledger.entries.some((it) => it.commit === commit && isRevertedFailure(it));
    const { shows } = sources.journal.commits.find((it) => it.commit === commit) ?? {};
    const status = getCommitStatus(commit, sources);
    // The ledger may have dropped a commit that has its outcome.
    return status === undefined ? shows !== "ended" : shows !== toShownState(status);
  });
}

/** True if the landing failed and was reverted. Its commit keeps that status, because "Reverted by" stays true in a rollback. */
function isRevertedFailure({ state }: Entry): boolean {
  return state.status === "reverted" && state.hasFailed === true;
}

/** The statuses that the message writes with `scope: apps` (`Message.own`); undefined for any other rule. */
export function buildAppStatuses(params: MessageParams): OwnStatuses | undefined {
  const { rule, rollout, journal, ledger, received, commitResults } = params;
  if (!hasAppScope(rule)) return undefined;
  const isWanted = (it: Entry) => isEntryWanted(it, rule) || mayAffectGitRepo(it.location);
  const updated = ledger.entries.filter(
    (it) => it.version > received.reportedVersion && it.state.status !== "open" && isWanted(it),
  );
  const waiting = ledger.entries.filter((it) => it.state.status === "open" && !isNoOp(it) && !isEntryAbsent(it));
  const withWaitUpdate = new Set(
    waiting.filter((it) => it.version > received.reportedVersion && isEntryReportable(it)).map((it) => it.commit),
  );
  const openCommits = new Set(journal.commits.filter(isCommitOpen).map((it) => it.commit));
  // These commits get their status in any case. The commit of another waiting entry gets one only before an outcome (below).
  const due = new Set([
    ...updated.map((it) => it.commit),
    ...withWaitUpdate,
    ...waiting.map((it) => it.commit).filter((it) => openCommits.has(it)),
    ...commitResults.flatMap((it) => (it.result === "rolledBack" ? [] : it.commit)),
    rollout.key.commit,
  ]);
  const oldestFirst = [...new Set([...ledger.entries.map((it) => it.commit), ...due])];
  const candidates = oldestFirst.filter((commit) => due.has(commit) || waiting.some((it) => it.commit === commit));
  const statuses = candidates.flatMap((commit) => {
    const status = getCommitStatus(commit, params);
    if (status === undefined) return [];
    const hasNewText = commit === rollout.key.commit || withWaitUpdate.has(commit);
    return { ...(hasNewText ? status : keepPendingText(status)), commit };
  });
  // A commit that Fleet skipped needs a pending status only once a later commit has an outcome. Without a status, the `wait`
  // command would mistake that outcome for the skipped commit's.
  const lastOutcomeIndex = statuses.findLastIndex((it) => it.state !== "pending" && !isOnlyCorrection(it));
  return {
    commits: statuses.filter((it, index) => due.has(it.commit) || index < lastOutcomeIndex),
    heads: buildHeadStatuses(updated, params),
  };
}

/** True if the status is written only over an existing one, as for a commit without changes under `unchanged: skip`. */
function isOnlyCorrection({ overwrites }: OwnStatus): boolean {
  return overwrites === "pending" || overwrites === "unsuccessful";
}

/** Prevents a pending status from replacing the text of a commit that is already pending. */
function keepPendingText(status: OwnStatus): OwnStatus {
  return status.state === "pending" && status.overwrites !== "pending" ? { ...status, overwrites: "unlessPending" } : status;
}

/** The statuses for the head commits of the updated pull requests, by number. A push has the number 0, and gets none. */
function buildHeadStatuses(updated: readonly Entry[], sources: Sources): OwnStatuses["heads"] {
  const isSkipped = sources.rule.unchanged === "skip";
  // A change that was blocked arrives with a later commit.
  const mayShowStatus = (it: Entry) => !showsNoChange(it) || (it.impact === "own" && it.introducedBy !== it.commit);
  const reported = updated.filter((it) => it.number !== 0 && (!isSkipped || mayShowStatus(it)));
  return new Map(
    reported.map((it) => [
      it.number,
      isNoOp(it) ? getNoChangesStatus(isSkipped) : getEntryStatus(it, { isCurrent: false }, sources),
    ]),
  );
}
