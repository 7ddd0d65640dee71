import type { Visit } from "../../git/visits.ts";
import type { CommitResult } from "../../message/message.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { looksSettled } from "./event-meaning.ts";
import { attemptOf } from "./receiver-position.ts";
import type { LastRun } from "./last-run.ts";

/**
 * The commits that Fleet was seen to deploy (the **turns**), and the state that the receiver shows for each.
 * reports/commits/results.ts derives the final states of replaced commits from the journal.
 */
export interface Journal {
  /** Oldest first, each commit once: a commit that returns moves to the end. The last is Fleet's current commit. */
  readonly turns: readonly SeenCommit[];
  /** The commit that was last seen ready; "" if none was since the GitRepo was created. */
  readonly runs: string;
  /** The attempt (`attemptOf`) that was ready. If it fails later, a receiver that knows it as ready sees a degradation. */
  readonly attempt: string;
  /** The time when that attempt was first seen ready; 0 if it was already ready at first sight. */
  readonly readyMs: number;
  /** The start of the first rollout since the last outcome. A newer commit does not end a wait. Absent after an outcome. */
  readonly openSinceMs?: number | undefined;
  /** The order of commits that git does not order (reports/commits/with-visits.ts). Absent in an earlier version's data. */
  readonly visits?: readonly Visit[] | undefined;
  /** Absent in an earlier version's data. */
  readonly lastRun?: LastRun | undefined;
}

export interface SeenCommit {
  readonly commit: string;
  /** The observed result. ill: the commit ran, and has failed since. */
  readonly outcome: "open" | "ran" | "ill" | "failed";
  /**
   * What the receiver shows for the commit. "": no message was ever intended · unknown: a message may have arrived · ended: the
   * commit's own outcome.
   */
  readonly shows: "" | "unknown" | "pending" | "ended" | CommitResult["result"];
  /** Whether the commit changed the GitRepo. Absent if that was never seen: its changes then show with the next commit. */
  readonly change?: "some" | "none" | undefined;
  /** See `Rollout.mayHaveComeEarlier`. */
  readonly mayHaveComeEarlier?: true | undefined;
  /** Set if a bundle had trouble that began with this commit (`BundleTrouble`). Cleared when the commit runs. */
  readonly hadTrouble?: true | undefined;
  /** Set if the commit's success ended a failure of this commit or of an earlier commit. */
  readonly isRecovery?: true | undefined;
  /** Set if the rule did not ask for the commit's outcome. The stream goes on as if it had been sent. */
  readonly isLeftOut?: true | undefined;
  /** Set on one commit at most, from which no earlier turn descends (reports/commits/tip.ts). Cleared if the commit returns. */
  readonly isTip?: true | undefined;
}

/** Commits remembered by a stream that marks commits, waiting ones included. */
export const seenCommitsMax = 100;
/** Commits remembered by a stream that marks no commits. They are few, because a webhook's queue may fill most of a Delivery. */
export const unmarkedSeenCommitsMax = 8;

export const emptyJournal: Journal = { turns: [], runs: "", attempt: "", readyMs: 0 };

const outcomes = { deploying: "open", ready: "ran", failed: "failed" } as const;

interface Observing {
  readonly seenCommitsMax: number;
  /** `Ledger.commit`. It lags behind while the git host gives no answer. */
  readonly ledgerCommit?: string;
  readonly now: number;
}

/** Adds the rollout's current state to the journal. Needs no git relations, so it works while the host is unavailable. */
export function observe(journal: Journal, rollout: Rollout, { seenCommitsMax, ledgerCommit = "", now }: Observing): Journal {
  const { phase, key, former } = rollout;
  const { turns, ...running } = former?.hasSettled === true ? stillRunning(journal, former.commit, now) : journal;
  const { commit } = key;
  const before = turns.find((it) => it.commit === commit);
  const isSame = before !== undefined && before === turns.at(-1);
  const turn = turnAfter(withTrouble(isSame ? before : begunTurn(rollout, turns), rollout), rollout, turns);
  const isAnother = phase === "ready" && attemptOf(key) !== journal.attempt;
  if (turn === before && !isAnother && turns === journal.turns) return journal;
  const runs = isAnother ? { runs: commit, attempt: attemptOf(key), readyMs: now } : running;
  const openSinceMs = turn.outcome === "open" ? (journal.openSinceMs ?? rollout.startedMs) : undefined;
  const others = turns.filter((it) => it !== before);
  return {
    ...runs,
    openSinceMs,
    turns: newest([...others, turn], { kept: [runs.runs, ledgerCommit], commitsMax: seenCommitsMax }),
  };
}

/** A new turn for the rollout's commit. A commit that returns keeps `shows`, and `change` if no outcome was reported since. */
function begunTurn({ key: { commit }, mayHaveComeEarlier }: Rollout, turns: readonly SeenCommit[]): SeenCommit {
  const index = turns.findIndex((it) => it.commit === commit);
  const { shows = "", change } = turns[index] ?? {};
  const isUnreported = change === "some" && !turns.slice(index).some((it) => it.outcome !== "open" && isDeliveredOrLeftOut(it));
  return {
    commit,
    outcome: "open",
    shows,
    ...(isUnreported && { change }),
    ...(mayHaveComeEarlier && { mayHaveComeEarlier }),
  };
}

function withTrouble(turn: SeenCommit, { targetBundles }: Rollout): SeenCommit {
  const bundles = turn.outcome === "open" && turn.hadTrouble !== true ? [...(targetBundles?.byName.values() ?? [])] : [];
  return bundles.some((it) => it.isChanged && it.trouble?.isStanding === false) ? { ...turn, hadTrouble: true } : turn;
}

/** Returns `turn` itself if the rollout shows nothing new about it. */
function turnAfter(turn: SeenCommit, rollout: Rollout, turns: readonly SeenCommit[]): SeenCommit {
  const outcome = outcomeAfter(turn.outcome, outcomes[rollout.phase]);
  const change = turn.change === "some" ? "some" : (changeShownBy(rollout, turns) ?? turn.change);
  if (outcome === turn.outcome) return change === turn.change ? turn : { ...turn, change };
  if (outcome !== "ran") return { ...turn, outcome, change };
  const { isRecovery: _isRecovery, isLeftOut: _isLeftOut, hadTrouble: _hadTrouble, ...kept } = turn;
  if (!isFailing(turns)) return { ...kept, outcome, change };
  // A commit that fixes a broken fleet.yaml may change no cluster, but its author waits for the outcome.
  const sinceFailure = turns.slice(turns.findLastIndex((it) => it.outcome !== "open") + 1);
  const isTheFix = turn.outcome === "open" && sinceFailure.every((it) => it.change !== "some");
  return { ...kept, outcome, change: isTheFix ? "some" : change, isRecovery: true };
}

/**
 * Whether the rollout's commit changed the GitRepo; undefined if that is not known yet. `Rollout.changed` alone cannot say,
 * because it is also false while Fleet has not yet handed the commit to the clusters.
 */
function changeShownBy(rollout: Rollout, turns: readonly SeenCommit[]): SeenCommit["change"] {
  // An inherited change belongs to an earlier commit, unless the stream has not seen that commit.
  if (rollout.isChangeInherited === true && turns.some((it) => it.change === "some"))
    return rollout.applied && rollout.waitingFor.every(({ code }) => code !== "BundleCommit" && code !== "BundleNotObserved")
      ? "none"
      : undefined;
  // The author of a repair waits for its outcome in every target, also where an unhealthy app keeps the rollout from succeeding.
  if (rollout.changed || (rollout.applied && rollout.followsFailedJob === true)) return "some";
  return rollout.phase === "ready" || rollout.failure?.kind === "cluster" || looksSettled(rollout) ? "none" : undefined;
}

/** True if the last outcome among `turns` is a failure. */
function isFailing(turns: readonly SeenCommit[]): boolean {
  return (turns.findLast((it) => it.outcome !== "open")?.outcome ?? "ran") !== "ran";
}

/**
 * True if `after` adds only unreported commits that have changed nothing so far. Such a step need not be stored soon: after a
 * crash, the next process treats them as commits that came while it was stopped, and reports nothing either.
 */
export function isQuietStep(before: Journal, after: Journal): boolean {
  const loud = after.turns.findLast((it) => !isQuiet(it));
  if (loud === after.turns.at(-1) || (loud !== undefined && loud.outcome !== "ran")) return false;
  return after.turns.every((it) => isQuiet(it) || before.turns.includes(it));
}

function isQuiet({ shows, change, outcome, isRecovery }: SeenCommit): boolean {
  if (shows !== "" || change === "some" || isRecovery === true) return false;
  return outcome === "open" || (outcome === "ran" && change === "none");
}

/** Records that the rule did not ask for the current commit's outcome. A degradation says nothing about the success before it. */
export function withOutcomeLeftOut(journal: Journal): Journal {
  const turn = journal.turns.at(-1);
  if (turn === undefined || turn.isLeftOut === true || turn.outcome === "ill") return journal;
  return { ...journal, turns: [...journal.turns.slice(0, -1), { ...turn, isLeftOut: true }] };
}

export function isLeftOutSuccess(turn: SeenCommit | undefined): boolean {
  return turn?.isLeftOut === true && hasRun(turn);
}

/** True if the commit's outcome was delivered or left out. */
export function isDeliveredOrLeftOut({ shows, isLeftOut }: SeenCommit): boolean {
  return shows === "ended" || isLeftOut === true;
}

/** Records that every cluster runs `commit`, although another commit replaced it before it was judged ready. */
function stillRunning(journal: Journal, commit: string, now: number): Journal {
  const { turns, runs } = journal;
  const isNews = runs !== commit && turns.some((it) => it.commit === commit);
  if (!isNews) return journal;
  const seen = turns.map((it) => (it.commit === commit ? ({ ...it, outcome: "ran" } as const) : it));
  return { turns: seen, runs: commit, attempt: "", readyMs: now };
}

/** A commit keeps its outcome while Fleet tries it again. */
function outcomeAfter(before: SeenCommit["outcome"], seen: "open" | "ran" | "failed"): SeenCommit["outcome"] {
  if (seen === "open") return before;
  return seen === "failed" && (before === "ran" || before === "ill") ? "ill" : seen;
}

/**
 * Trims the turns to `commitsMax`, oldest first. It drops unreported, unchanged commits that have the same outcome as the next
 * commit, then closed commits, then open ones. The current commit stays, and so do the running commit and the ledger's (`kept`).
 */
function newest(
  turns: readonly SeenCommit[],
  { kept, commitsMax }: { kept: string[]; commitsMax: number },
): readonly SeenCommit[] {
  if (turns.length <= commitsMax) return turns;
  const others = turns.slice(0, -1).filter((it) => !kept.includes(it.commit));
  const isAlike = (it: SeenCommit, next?: SeenCommit) => it.change === next?.change && it.outcome === next?.outcome;
  const alike = new Set(turns.filter((it, index) => it.shows === "" && it.change !== "some" && isAlike(it, turns[index + 1])));
  const {
    spare = [],
    ended = [],
    open = [],
  } = Object.groupBy(others, (it) => (alike.has(it) ? "spare" : isOpen(it) ? "open" : "ended"));
  const forgotten = new Set([...spare, ...ended, ...open].slice(0, turns.length - commitsMax));
  // If a dropped commit has a change that has not run yet, or that the ledger has not seen, the next commit inherits the change.
  // Otherwise the success would not be reported to its pull requests.
  const settled = turns.findIndex((it) => kept.includes(it.commit));
  const inherits = (index: number): boolean => {
    const before = turns[index - 1];
    return (
      before !== undefined && index - 1 > settled && forgotten.has(before) && (before.change === "some" || inherits(index - 1))
    );
  };
  return turns.flatMap((it, index) => {
    if (forgotten.has(it)) return [];
    return index < turns.length - 1 && inherits(index) ? [{ ...it, change: "some" } as const] : [it];
  });
}

/** For a recreated GitRepo: no commit runs, and the last commit must be deployed again. */
export function withoutRunningCommit({ turns, visits }: Journal): Journal {
  const last = turns.slice(-1).map((it) => ({ ...it, outcome: "open" }) as const);
  return { ...emptyJournal, turns: [...turns.slice(0, -1), ...last], visits: visits?.map(stopped) };
}

function stopped(visit: Visit): Visit {
  return visit.state === "runs" ? { ...visit, state: "ran" } : visit;
}

export function mayBePending({ turns }: Journal): readonly SeenCommit[] {
  return turns.filter(isOpen);
}

/** The commits whose marks are written again after a crash. A failed commit is left out, because its failed mark would stay. */
export function openCommits(journal: Journal): readonly string[] {
  return mayBePending(journal).flatMap((it) => (it.outcome === "failed" ? [] : it.commit));
}

export function isOpen({ shows }: SeenCommit): boolean {
  return shows === "unknown" || shows === "pending" || shows === "waiting" || shows === "crowdedOut";
}

export function hasRun({ outcome }: SeenCommit): boolean {
  return outcome === "ran" || outcome === "ill";
}

export function showsSuccess(turn: SeenCommit): boolean {
  return turn.shows === "deployed" || turn.shows === "ran" || (turn.shows === "ended" && hasRun(turn));
}

/** The running commit, or, if that is `commit` itself, the commit that ran before it; "" if there is none. */
export function ranBefore({ turns, runs }: Journal, commit: string): string {
  if (runs !== commit) return runs;
  return turns.findLast((it) => it.commit !== commit && hasRun(it))?.commit ?? "";
}

/**
 * True if the commit's mark says that its change did not run, although later commits contain the commit. Only a new state in the
 * ledger can replace such a mark.
 */
export function isWithoutSuccess({ shows }: SeenCommit): boolean {
  return shows === "reverted" || shows === "replaced" || shows === "unconfirmed";
}

/** The turns after the last replaced commit that ran, without the current commit. */
export function sinceLastRun(turns: readonly SeenCommit[]): readonly SeenCommit[] {
  const replaced = turns.slice(0, -1);
  return replaced.slice(replaced.findLastIndex(hasRun) + 1);
}
