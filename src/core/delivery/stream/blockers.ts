import { type Change, changeStream } from "./change.ts";

/** Why a stream does not report. Each blocker is detected again whenever the stream is evaluated. */
export interface ReportBlockers {
  /** The error from the last evaluation of the rule's `when`, or "". */
  readonly conditionError: string;
  /** The commit that is not admitted because it is behind a reported commit or diverged from it, or "". */
  readonly staleCommit: string;
  /** When the stream began to wait for the order of commits; Infinity if it does not wait. A webhook waits at most `maxHold`. */
  readonly awaitsGitSinceMs: number;
  /**
   * The comparison of commits for which a webhook last stopped waiting. Until it has a result, the git host is assumed to be
   * still down, and later commits wait only briefly (reports/git-deadline.ts).
   */
  readonly guessed?: { readonly base: string; readonly head: string } | undefined;
  /** When the stream began to wait for pull requests or other details; Infinity if it does not. A new commit keeps the time. */
  readonly awaitsDetailsSinceMs: number;
  /** Set while a report is overdue (core/active-rules/stuck-reports.ts). It is stored, so that `explain` can show it. */
  readonly stuck: { readonly cause: string; readonly reason: string; readonly sinceMs: number } | undefined;
}

const change: Change<ReportBlockers> = changeStream;

/**
 * Records that the stream waits for git history. An existing wait keeps its start time, or its deadline would never be reached.
 */
export function startWaitingForGit(stream: ReportBlockers, now: number): void {
  change(stream, { awaitsGitSinceMs: Math.min(stream.awaitsGitSinceMs, now) });
}

export function stopWaitingForGit(stream: ReportBlockers): void {
  change(stream, { awaitsGitSinceMs: Infinity });
}

export function setGuessedComparison(stream: ReportBlockers, guessed: ReportBlockers["guessed"]): void {
  if (stream.guessed !== guessed) change(stream, { guessed });
}

export function startWaitingForDetails(stream: ReportBlockers, now: number): void {
  change(stream, { awaitsDetailsSinceMs: Math.min(stream.awaitsDetailsSinceMs, now) });
}

export function stopWaitingForDetails(stream: ReportBlockers): void {
  change(stream, { awaitsDetailsSinceMs: Infinity });
}

/** Ends every wait for the git host. A wait that is still needed starts again with the next verdict. */
export function stopWaitingForHost(stream: ReportBlockers): void {
  change(stream, { awaitsGitSinceMs: Infinity, awaitsDetailsSinceMs: Infinity });
}

/** True while the stream waits for any response from the git host. */
export function isWaitingForHost({ awaitsGitSinceMs, awaitsDetailsSinceMs }: ReportBlockers): boolean {
  return awaitsGitSinceMs !== Infinity || awaitsDetailsSinceMs !== Infinity;
}

export function setConditionError(stream: ReportBlockers, conditionError: string): void {
  change(stream, { conditionError });
}

export function setStaleCommit(stream: ReportBlockers, staleCommit: string): void {
  change(stream, { staleCommit });
}

export function setStuckReport(stream: ReportBlockers, stuck: ReportBlockers["stuck"]): void {
  change(stream, { stuck });
}
