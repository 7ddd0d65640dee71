import type { ReflogEntry } from "../../git/reflog.ts";
import type { CommitResult } from "../../message/message.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { isAlreadySettled } from "./event-meaning.ts";
import { toAttemptId } from "./receiver-position.ts";
import type { LastRun } from "./last-run.ts";

/**
 * The commits that Fleet was seen to deploy, and the state that the receiver shows for each. reports/commits/commit-results.ts
 * derives the final states of replaced commits from the journal.
 */
export interface Journal {
  /** Oldest first, each commit once: a commit that returns moves to the end. The last is Fleet's current commit. */
  readonly commits: readonly SeenCommit[];
  /** The commit that was last seen ready; "" if none was since the GitRepo was created. */
  readonly runs: string;
  /** The attempt (`toAttemptId`) that was ready. If it fails later, a receiver that shows it as ready gets a degradation. */
  readonly attempt: string;
  /** The time when that attempt was first seen ready; 0 if it was already ready at first sight. */
  readonly readyMs: number;
  /** The start of the first rollout since the last outcome. A newer commit does not end a wait. Absent after an outcome. */
  readonly openSinceMs?: number | undefined;
  /** The order of commits that git does not order (reports/commits/journal-reflog.ts). Absent in an earlier version's data. */
  readonly reflog?: readonly ReflogEntry[] | undefined;
  /** Absent in an earlier version's data. */
  readonly lastRun?: LastRun | undefined;
}

export interface SeenCommit {
  readonly commit: string;
  /** The observed result. "degraded": the commit ran, and has failed since. */
  readonly outcome: "open" | "ran" | "degraded" | "failed";
  /**
   * What the receiver shows for the commit. "": no message was ever intended · unknown: a message may have arrived · ended: the
   * commit's own outcome.
   */
  readonly shows: "" | "unknown" | "pending" | "ended" | CommitResult["result"];
  /** Whether the commit changed the GitRepo. Absent if that was never seen: its changes then show with the next commit. */
  readonly change?: "some" | "none" | undefined;
  /** See `Rollout.mayHaveComeEarlier`. */
  readonly mayHaveComeEarlier?: true | undefined;
  /** Set if a bundle had a problem that began with this commit (`BundleProblem`). Cleared when the commit runs. */
  readonly hadProblem?: true | undefined;
  /** Set if the commit's success ended a failure of this commit or of an earlier commit. */
  readonly isRecovery?: true | undefined;
  /** Set if the rule does not report the commit's outcome. The stream continues as if it had been sent. */
  readonly isSkipped?: true | undefined;
  /**
   * Set on at most one commit, from which no earlier commit in the journal descends (reports/commits/tip.ts). Cleared if the
   * commit returns.
   */
  readonly isTip?: true | undefined;
}

/** The most commits in the journal of a stream that marks commits, including waiting ones. */
export const seenCommitsMax = 100;
/** The same limit for a stream that marks no commits. It is low, because a webhook's queue may fill most of a Delivery. */
export const unmarkedSeenCommitsMax = 8;

export const emptyJournal: Journal = { commits: [], runs: "", attempt: "", readyMs: 0 };

const outcomes = { deploying: "open", ready: "ran", failed: "failed" } as const;

interface ObserveOptions {
  readonly seenCommitsMax: number;
  /** `Ledger.commit`. It lags behind while the git host does not respond. */
  readonly ledgerCommit?: string;
  readonly now: number;
}

/** Adds the rollout's current state to the journal. Needs no git relations, so it works while the host is unavailable. */
export function observeRollout(
  journal: Journal,
  rollout: Rollout,
  { seenCommitsMax, ledgerCommit = "", now }: ObserveOptions,
): Journal {
  const { phase, key, previous } = rollout;
  const { commits, ...running } = previous?.hasSettled === true ? markCommitRunning(journal, previous.commit, now) : journal;
  const { commit } = key;
  const before = commits.find((it) => it.commit === commit);
  const isSame = before !== undefined && before === commits.at(-1);
  const seenCommit = updateSeenCommit(
    applyBundleProblems(isSame ? before : createSeenCommit(rollout, commits), rollout),
    rollout,
    commits,
  );
  const isNewReadyAttempt = phase === "ready" && toAttemptId(key) !== journal.attempt;
  if (seenCommit === before && !isNewReadyAttempt && commits === journal.commits) return journal;
  const runs = isNewReadyAttempt ? { runs: commit, attempt: toAttemptId(key), readyMs: now } : running;
  const openSinceMs = seenCommit.outcome === "open" ? (journal.openSinceMs ?? rollout.startedMs) : undefined;
  const others = commits.filter((it) => it !== before);
  return {
    ...runs,
    openSinceMs,
    commits: trimCommits([...others, seenCommit], { kept: [runs.runs, ledgerCommit], commitsMax: seenCommitsMax }),
  };
}

/**
 * Creates the record for the rollout's commit. A commit that returns keeps `shows`, and also `change` if no outcome was reported
 * since.
 */
function createSeenCommit({ key: { commit }, mayHaveComeEarlier }: Rollout, commits: readonly SeenCommit[]): SeenCommit {
  const index = commits.findIndex((it) => it.commit === commit);
  const { shows = "", change } = commits[index] ?? {};
  const isUnreported = change === "some" && !commits.slice(index).some((it) => it.outcome !== "open" && isDeliveredOrSkipped(it));
  return {
    commit,
    outcome: "open",
    shows,
    ...(isUnreported && { change }),
    ...(mayHaveComeEarlier && { mayHaveComeEarlier }),
  };
}

function applyBundleProblems(seenCommit: SeenCommit, { targetBundles }: Rollout): SeenCommit {
  const bundles =
    seenCommit.outcome === "open" && seenCommit.hadProblem !== true ? [...(targetBundles?.byName.values() ?? [])] : [];
  return bundles.some((it) => it.isChanged && it.problem?.isPreexisting === false)
    ? { ...seenCommit, hadProblem: true }
    : seenCommit;
}

/** Returns `seenCommit` itself if the rollout shows nothing new about it. */
function updateSeenCommit(seenCommit: SeenCommit, rollout: Rollout, commits: readonly SeenCommit[]): SeenCommit {
  const outcome = mergeOutcome(seenCommit.outcome, outcomes[rollout.phase]);
  const change = seenCommit.change === "some" ? "some" : (detectChange(rollout, commits) ?? seenCommit.change);
  if (outcome === seenCommit.outcome) return change === seenCommit.change ? seenCommit : { ...seenCommit, change };
  if (outcome !== "ran") return { ...seenCommit, outcome, change };
  const { isRecovery: _isRecovery, isSkipped: _isLeftOut, hadProblem: _hadTrouble, ...kept } = seenCommit;
  if (!isFailing(commits)) return { ...kept, outcome, change };
  // A commit that fixes a broken fleet.yaml may change no cluster, but its author waits for the outcome.
  const sinceFailure = commits.slice(commits.findLastIndex((it) => it.outcome !== "open") + 1);
  const isTheFix = seenCommit.outcome === "open" && sinceFailure.every((it) => it.change !== "some");
  return { ...kept, outcome, change: isTheFix ? "some" : change, isRecovery: true };
}

/**
 * Whether the rollout's commit changed the GitRepo; undefined if that is not known yet. `Rollout.changed` alone is not enough,
 * because it is also false while Fleet has not yet passed the commit to the clusters.
 */
function detectChange(rollout: Rollout, commits: readonly SeenCommit[]): SeenCommit["change"] {
  // An inherited change belongs to an earlier commit, unless the stream has not seen that commit.
  if (rollout.isChangeInherited === true && commits.some((it) => it.change === "some"))
    return rollout.applied && rollout.waitingFor.every(({ code }) => code !== "BundleCommit" && code !== "BundleNotObserved")
      ? "none"
      : undefined;
  // The author of a fix waits for its outcome in every target, even where an unhealthy app keeps the rollout from succeeding.
  if (rollout.changed || (rollout.applied && rollout.followsFailedJob === true)) return "some";
  return rollout.phase === "ready" || rollout.failure?.kind === "cluster" || isAlreadySettled(rollout) ? "none" : undefined;
}

/** True if the last outcome among the commits is a failure. */
function isFailing(commits: readonly SeenCommit[]): boolean {
  return (commits.findLast((it) => it.outcome !== "open")?.outcome ?? "ran") !== "ran";
}

/**
 * True if `after` adds only unreported commits that have changed nothing so far. Such a step need not be stored soon: after a
 * crash, the next process treats them as commits that came while it was stopped, and reports nothing either.
 */
export function isQuietJournalStep(before: Journal, after: Journal): boolean {
  const lastNotQuiet = after.commits.findLast((it) => !isQuiet(it));
  if (lastNotQuiet === after.commits.at(-1) || (lastNotQuiet !== undefined && lastNotQuiet.outcome !== "ran")) return false;
  return after.commits.every((it) => isQuiet(it) || before.commits.includes(it));
}

function isQuiet({ shows, change, outcome, isRecovery }: SeenCommit): boolean {
  if (shows !== "" || change === "some" || isRecovery === true) return false;
  return outcome === "open" || (outcome === "ran" && change === "none");
}

/**
 * Records that the rule does not report the current commit's outcome. A skipped degradation is not recorded, because the success
 * before it may have been reported.
 */
export function markOutcomeSkipped(journal: Journal): Journal {
  const seenCommit = journal.commits.at(-1);
  if (seenCommit === undefined || seenCommit.isSkipped === true || seenCommit.outcome === "degraded") return journal;
  return { ...journal, commits: [...journal.commits.slice(0, -1), { ...seenCommit, isSkipped: true }] };
}

export function isSkippedSuccess(seenCommit: SeenCommit | undefined): boolean {
  return seenCommit?.isSkipped === true && hasCommitRun(seenCommit);
}

export function isDeliveredOrSkipped({ shows, isSkipped }: SeenCommit): boolean {
  return shows === "ended" || isSkipped === true;
}

/** Records that every cluster runs `commit`, although another commit replaced it before it was evaluated as ready. */
function markCommitRunning(journal: Journal, commit: string, now: number): Journal {
  const { commits, runs } = journal;
  const isUnrecorded = runs !== commit && commits.some((it) => it.commit === commit);
  if (!isUnrecorded) return journal;
  const updated = commits.map((it) => (it.commit === commit ? ({ ...it, outcome: "ran" } as const) : it));
  return { commits: updated, runs: commit, attempt: "", readyMs: now };
}

/** A commit keeps its outcome while Fleet tries it again. */
function mergeOutcome(before: SeenCommit["outcome"], seen: "open" | "ran" | "failed"): SeenCommit["outcome"] {
  if (seen === "open") return before;
  return seen === "failed" && (before === "ran" || before === "degraded") ? "degraded" : seen;
}

/**
 * Trims the list to `commitsMax`, oldest first. It drops unreported, unchanged commits that have the same outcome as the next
 * commit, then closed commits, then open ones. The current commit stays, and so do the running commit and the ledger's (`kept`).
 */
function trimCommits(
  commits: readonly SeenCommit[],
  { kept, commitsMax }: { kept: string[]; commitsMax: number },
): readonly SeenCommit[] {
  if (commits.length <= commitsMax) return commits;
  const others = commits.slice(0, -1).filter((it) => !kept.includes(it.commit));
  const isSameResult = (it: SeenCommit, next?: SeenCommit) => it.change === next?.change && it.outcome === next?.outcome;
  const redundant = new Set(
    commits.filter((it, index) => it.shows === "" && it.change !== "some" && isSameResult(it, commits[index + 1])),
  );
  const {
    spare = [],
    ended = [],
    open = [],
  } = Object.groupBy(others, (it) => (redundant.has(it) ? "spare" : isCommitOpen(it) ? "open" : "ended"));
  const dropped = new Set([...spare, ...ended, ...open].slice(0, commits.length - commitsMax));
  // If a dropped commit has a change that has not run yet, or that the ledger has not seen, the next commit inherits the change.
  // Otherwise the success would not be reported to its pull requests.
  const settled = commits.findIndex((it) => kept.includes(it.commit));
  const inherits = (index: number): boolean => {
    const before = commits[index - 1];
    return (
      before !== undefined && index - 1 > settled && dropped.has(before) && (before.change === "some" || inherits(index - 1))
    );
  };
  return commits.flatMap((it, index) => {
    if (dropped.has(it)) return [];
    return index < commits.length - 1 && inherits(index) ? [{ ...it, change: "some" } as const] : [it];
  });
}

/** For a recreated GitRepo: no commit runs, and the last commit must be deployed again. */
export function clearRunningCommit({ commits, reflog }: Journal): Journal {
  const last = commits.slice(-1).map((it) => ({ ...it, outcome: "open" }) as const);
  return { ...emptyJournal, commits: [...commits.slice(0, -1), ...last], reflog: reflog?.map(markStopped) };
}

function markStopped(entry: ReflogEntry): ReflogEntry {
  return entry.state === "runs" ? { ...entry, state: "ran" } : entry;
}

export function listOpenCommits({ commits }: Journal): readonly SeenCommit[] {
  return commits.filter(isCommitOpen);
}

/** The commits whose marks are written again after a crash. A failed commit is excluded, because its failed mark would stay. */
export function listRewritableCommits(journal: Journal): readonly string[] {
  return listOpenCommits(journal).flatMap((it) => (it.outcome === "failed" ? [] : it.commit));
}

export function isCommitOpen({ shows }: SeenCommit): boolean {
  return shows === "unknown" || shows === "pending" || shows === "waiting" || shows === "crowdedOut";
}

export function hasCommitRun({ outcome }: SeenCommit): boolean {
  return outcome === "ran" || outcome === "degraded";
}

export function showsSuccess(seenCommit: SeenCommit): boolean {
  return (
    seenCommit.shows === "deployed" || seenCommit.shows === "ran" || (seenCommit.shows === "ended" && hasCommitRun(seenCommit))
  );
}

/** The running commit, or, if that is `commit` itself, the commit that ran before it; "" if there is none. */
export function findPreviouslyRunCommit({ commits, runs }: Journal, commit: string): string {
  if (runs !== commit) return runs;
  return commits.findLast((it) => it.commit !== commit && hasCommitRun(it))?.commit ?? "";
}

/**
 * True if the commit's mark shows that its change did not run, although later commits contain the commit. Only a new state in the
 * ledger can replace such a mark.
 */
export function showsNotDeployed({ shows }: SeenCommit): boolean {
  return shows === "reverted" || shows === "replaced" || shows === "unconfirmed";
}

/** The commits after the last replaced commit that ran, without the current commit. */
export function listCommitsSinceLastRun(commits: readonly SeenCommit[]): readonly SeenCommit[] {
  const replaced = commits.slice(0, -1);
  return replaced.slice(replaced.findLastIndex(hasCommitRun) + 1);
}
