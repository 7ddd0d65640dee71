import type { CommitResult, OwnStatus, OwnStatuses } from "../../message/message.ts";
import { ownStatusOf } from "../../message/status/own-status.ts";
import { marksByApp } from "../../notification/rule.ts";
import { mayConcern } from "../../pull-requests/folders.ts";
import { isPartlyApplied } from "../../verdict/bundles/target-bundles.ts";
import { isOpen as isOpenTurn, type SeenCommit } from "../../delivery/stream/journal.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import {
  changesNoBundle,
  copiedAs,
  hasLeft,
  isLeaving,
  hasWord,
  isOpen,
  mayHaveChanged,
  nameOf,
  narrowed,
  isGreen,
} from "../../pull-requests/ledger.ts";
import { verdictOn } from "../changes/own-cause.ts";
import { isAskedFor, numberPrefixOf } from "../changes/pull-request-news.ts";
import type { Draft } from "../pass.ts";
import { verdictWords } from "../../message/sentences/verdict-words.ts";
// With `scope: apps`, a stream still follows the whole GitRepo, which gives the order and the messages. But the status of a
// commit comes from the commit's entry in the ledger. Only a commit that the ledger does not know gets the whole GitRepo's
// outcome.

type Sources = Pick<Draft, "rule" | "rollout" | "journal" | "ledger">;

/** What a commit shows of its own apps; undefined if it gets the outcome of the whole GitRepo. */
function statusOn(commit: string, sources: Sources): OwnStatus | undefined {
  const { rule, rollout, journal, ledger } = sources;
  // A pinned commit is a release, so its status covers all landings that came with it, but none that it took away.
  const isReleased = (it: Entry) => it.cameWith === commit && (!hasLeft(it) || it.leftWith === commit);
  const isOfIt = (it: Entry) => it.commit === commit || (rollout.gitRepo.revision !== "" && isReleased(it));
  const entries = ledger.entries.filter((it) => isOfIt(it) && copiedAs(it) === undefined);
  const isUnapplied = commit === rollout.key.commit && rollout.failure !== null && !rollout.applied && !isPartlyApplied(rollout);
  const isBystander = entries.length > 0 && entries.every((it) => it.state.word === "unchanged");
  if (isUnapplied && !isBystander && entries.every((it) => it.state.jobError === undefined)) return undefined;
  if (entries.some(isLeaving)) return undefined;
  const turn = journal.turns.find((it) => it.commit === commit);
  const changing = withoutUndone(entries, numberPrefixOf(rule)).filter((it) => !isIdle(it));
  if (changing.length === 0) return entries.length === 0 && turn?.change === "some" ? undefined : idleStatus(commit, sources);
  // A release that contains the change which broke Fleet's Job shows that failure, and not "Blocked".
  const statuses = narrowed(changing, ({ state }) => state.word === "failed" && state.jobError !== undefined).map((it) =>
    entryStatus(it, { isCurrent: commit === rollout.key.commit }, sources),
  );
  return worstFirst.flatMap((state) => statuses.findLast((it) => it.state === state) ?? [])[0];
}

const worstFirst = ["failure", "error", "pending", "success"] as const;

/** Leaves out the landings of a commit that lost their lines to another of them. That commit never asked for these lines to run. */
function withoutUndone(entries: readonly Entry[], numberPrefix: string): readonly Entry[] {
  const names = new Set(entries.map((it) => nameOf(it, numberPrefix)));
  return narrowed(entries, (it) => !(isLost(it) && it.state.by?.some((name) => names.has(name)) === true));
}

/** True if the landing has ended without a success, as by a revert. */
function isLost({ state }: Entry): boolean {
  return !isOpen(state) && !isGreen(state);
}

/** Under `unchanged: skip`, a landing that has left the target as it was only corrects a status that its commit already has. */
function entryStatus(entry: Entry, { isCurrent }: { isCurrent: boolean }, { rule, rollout }: Sources): OwnStatus {
  const status = ownStatusOf(entry, { verdict: verdictOn(entry, rollout), isCurrent });
  if (rule.unchanged !== "skip" || !showsNoChange(entry)) return status;
  return { ...status, over: status.state === "pending" ? "pending" : "unsuccessful" };
}

/**
 * True if the landing is no change for the target. A change and its inverse in one rollout also leave Fleet's ids as they were.
 * The first never runs, and the second only if its app does. So these wait for their word from the ledger.
 */
function isIdle(entry: Entry): boolean {
  const mayBeHidden = entry.isJudgedInGroup === true && entry.place === "inside";
  return mayBeHidden ? entry.state.word === "unchanged" : showsNoChange(entry) && !isLost(entry);
}

/** True if no app of the target has changed with the landing, or its files say that none will. */
function showsNoChange(entry: Entry): boolean {
  if (entry.state.word === "rolledBack") return false;
  return entry.state.word === "unchanged" || !mayHaveChanged(entry) || changesNoBundle(entry);
}

function idleStatus(commit: string, { rule, rollout, journal, ledger }: Sources): OwnStatus | undefined {
  const turn = journal.turns.find((it) => it.commit === commit);
  const entries = ledger.entries.filter((it) => it.commit === commit);
  const isKnownOf = (it: Entry) =>
    !isOpen(it.state) || it.impact === "none" || (it.impact === "own" && it.matching === undefined);
  const isKnown = entries.length === 0 ? turn?.change === "none" : entries.every(isKnownOf);
  // Until Fleet's commit is confirmed, Fleet's ids may belong to another commit.
  const isSettled = commit !== rollout.key.commit || rollout.targetBundles?.isSettled === true;
  const showsOutcome = turn !== undefined && turn.shows !== "" && turn.shows !== "ended" && !isOpenTurn(turn);
  const isSkipped = rule.unchanged === "skip" && !showsOutcome;
  if (isKnown && (isSettled || entries.some((it) => !isOpen(it.state)))) return noChanges(isSkipped);
  // Without clusters Fleet shows nothing of a change, and the status of the whole GitRepo says why.
  if (rollout.applied && rollout.clusters.total === 0) return undefined;
  return {
    state: "pending",
    description: "Waiting for Fleet to apply this commit",
    over: isSkipped ? "pending" : "unlessSuccess",
  };
}

/** Even a commit that is skipped may show something: a failed Job holds a change up before Fleet can show that it is none. */
function noChanges(isSkipped: boolean): OwnStatus {
  return { state: "success", description: verdictWords.unchanged.label, over: isSkipped ? "unsuccessful" : "unlessSuccess" };
}

/** What the journal notes of a commit that has got this status. */
export function shownAs({ state, isRolledBack }: OwnStatus): SeenCommit["shows"] {
  return isRolledBack === true ? "rolledBack" : state === "pending" ? "pending" : "ended";
}

/** True if Fleet's commit has an outcome of its own, and does not show it yet. */
export function isOwnOutcomeDue(sources: Sources): boolean {
  const turn = marksByApp(sources.rule) && !sources.rollout.confirming ? sources.journal.turns.at(-1) : undefined;
  if (turn === undefined || !(isOpenTurn(turn) || (turn.shows === "" && sources.rule.unchanged !== "skip"))) return false;
  return (statusOn(turn.commit, sources)?.state ?? "pending") !== "pending";
}

/** With `scope: apps`, keeps only the results of commits whose status needs a write. No commit shares the outcome of other apps. */
export function resultsByApp(commitResults: readonly CommitResult[], sources: Sources): readonly CommitResult[] {
  if (!marksByApp(sources.rule)) return commitResults;
  return commitResults.filter(({ commit, result }) => {
    if (result === "rolledBack") return !sources.ledger.entries.some((it) => it.commit === commit && isRevertedFailure(it));
    const { shows } = sources.journal.turns.find((it) => it.commit === commit) ?? {};
    const own = statusOn(commit, sources);
    // The ledger may have forgotten a commit that has its outcome.
    return own === undefined ? shows !== "ended" : shows !== shownAs(own);
  });
}

/** Its commit is red already, and "Reverted by" stays true during a rollback. */
function isRevertedFailure({ state }: Entry): boolean {
  return state.word === "reverted" && state.hasFailed === true;
}

/** The value of `Message.own`. */
export function ownStatuses(draft: Draft): OwnStatuses | undefined {
  const { rule, rollout, journal, ledger, received, commitResults } = draft;
  if (!marksByApp(rule)) return undefined;
  const isAsked = (it: Entry) => isAskedFor(it, rule) || mayConcern(it.place);
  const news = ledger.entries.filter((it) => it.version > received.toldVersion && it.state.word !== "open" && isAsked(it));
  const waiting = ledger.entries.filter((it) => it.state.word === "open" && !isIdle(it) && !hasLeft(it));
  const slow = new Set(waiting.filter((it) => it.version > received.toldVersion && hasWord(it)).map((it) => it.commit));
  const marked = new Set(journal.turns.filter(isOpenTurn).map((it) => it.commit));
  const due = new Set([
    ...news.map((it) => it.commit),
    ...slow,
    ...waiting.map((it) => it.commit).filter((it) => marked.has(it)),
    ...commitResults.flatMap((it) => (it.result === "rolledBack" ? [] : it.commit)),
    rollout.key.commit,
  ]);
  const order = new Set([...ledger.entries.map((it) => it.commit), ...due]);
  const all = [...order].flatMap((commit) => {
    const status = due.has(commit) || waiting.some((it) => it.commit === commit) ? statusOn(commit, draft) : undefined;
    if (status === undefined) return [];
    // An earlier commit keeps its pending text, unless its own apps have news.
    const keepsText =
      status.state === "pending" && status.over !== "pending" && commit !== rollout.key.commit && !slow.has(commit);
    return [{ ...status, commit, ...(keepsText && { over: "unlessPending" as const }) }];
  });
  // A commit that Fleet skipped needs a pending status only once a later commit has an outcome. Without a status, the `wait`
  // command would take that outcome for the skipped commit's.
  const lastOutcome = all.findLastIndex((it) => it.state !== "pending" && it.over !== "pending" && it.over !== "unsuccessful");
  return { commits: all.filter((it, index) => due.has(it.commit) || index < lastOutcome), heads: headStatuses(news, draft) };
}

function headStatuses(news: readonly Entry[], sources: Sources): OwnStatuses["heads"] {
  const isSkipped = sources.rule.unchanged === "skip";
  // A change that was held up comes with a later commit.
  const mayShowStatus = (it: Entry) => !showsNoChange(it) || (it.impact === "own" && it.cameWith !== it.commit);
  const told = news.filter((it) => it.number !== 0 && (!isSkipped || mayShowStatus(it)));
  return new Map(
    told.map((it) => [it.number, isIdle(it) ? noChanges(isSkipped) : entryStatus(it, { isCurrent: false }, sources)]),
  );
}
