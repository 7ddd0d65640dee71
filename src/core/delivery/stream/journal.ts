import type { ReflogEntry } from "../../git/reflog.ts";
import type { CommitResult } from "../../message/message.ts";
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
   * What the receiver shows for the commit. "": no message is recorded · unknown: a message may have arrived · ended: the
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

/**
 * True if `after` adds only unreported commits that have changed nothing so far. Such a step need not be stored soon: after a
 * crash, the next process treats them as commits that came while it was stopped, and reports nothing either.
 */
export function isQuietJournalStep(before: Journal, after: Journal): boolean {
  const lastNotQuiet = after.commits.findLast((it) => !isQuiet(it));
  const endsWithQuietCommit = lastNotQuiet !== after.commits.at(-1);
  const followsSuccessOrNothing = lastNotQuiet === undefined || lastNotQuiet.outcome === "ran";
  if (!endsWithQuietCommit || !followsSuccessOrNothing) return false;
  return after.commits.every((it) => isQuiet(it) || before.commits.includes(it));
}

/** True if the journal records no message for the commit, and it has not failed, ended a failure or changed anything so far. */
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

/** True if the receiver may show a state for the commit that is not final. This is independent of the outcome "open". */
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
