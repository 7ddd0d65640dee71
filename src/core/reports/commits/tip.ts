import { isRollbackInReflog } from "../../git/reflog.ts";
import { type Journal, type SeenCommit, hasCommitRun, showsSuccess } from "../../delivery/stream/journal.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";

// Only a rollback changes the mark of a commit that has its outcome. The journal's tip is a commit from which no earlier commit
// of the journal descends. While Fleet's commits contain the tip, none of those can be rolled back, so one comparison covers them
// all.

/**
 * Moves the tip to the running commit, once no earlier commit of the journal can descend from it. Returns the same journal if the
 * tip stays.
 */
export function advanceJournalTip(journal: Journal, graph: Pick<CommitGraph, "relation">): Journal {
  const { commits, runs } = journal;
  const runningIndex = commits.findLastIndex((it) => it.commit === runs);
  const tipIndex = commits.findLastIndex((it) => it.isTip === true);
  if (runningIndex <= tipIndex) return journal;
  const relateToRunning = (seenCommit: SeenCommit) => graph.relation(seenCommit.commit, runs);
  const fromTip = commits[tipIndex] && relateToRunning(commits[tipIndex]);
  if (fromTip === "unknownYet") return journal;
  // If the running commit descends from the tip, the commits up to the tip need no check. The others are compared
  // newest first and one at a time, because each response may resolve the older ones.
  const unchecked = commits.slice(fromTip === "ahead" ? tipIndex + 1 : 0, runningIndex).reverse();
  if (!unchecked.every((it) => ["ahead", "diverged"].includes(relateToRunning(it)))) return journal;
  const updated = commits.map((it, index): SeenCommit => {
    if (index === runningIndex) return { ...it, isTip: true };
    if (it.isTip !== true) return it;
    const { isTip: _isTip, ...rest } = it;
    return rest;
  });
  return { ...journal, commits: updated };
}

/**
 * The replaced commits whose marks may have to change. Finished commits before the tip are excluded, even while the tip's
 * relation to Fleet's commit is not known yet.
 */
export function listUnsettledCommits(
  { commits, runs, reflog }: Journal,
  relation: CommitGraph["relation"],
): readonly SeenCommit[] {
  const others = commits.slice(0, -1);
  const tip = commits.findLast((it) => it.isTip === true);
  const current = commits.at(-1);
  if (tip === undefined || current === undefined || runs === "") return others;
  const mayOmitTip = (commit: string) => !["same", "ahead", "unknownYet"].includes(relation(tip.commit, commit));
  if ([current.commit, runs].some(mayOmitTip)) return others;
  // The commits that arrived with the running commit share its failure, so they are listed even if they are before the tip.
  const isRunningUnhealthy = current.commit === runs && current.outcome !== "ran";
  const firstArrivedIndex = isRunningUnhealthy ? others.findLastIndex(hasCommitRun) + 1 : Infinity;
  const end = Math.min(commits.indexOf(tip), firstArrivedIndex);
  return others.filter((it, index) => index >= end || !isMarkFinal(it) || isRollbackInReflog(reflog, it.commit, runs));
}

/** True if a later success leaves the commit's mark as it is. */
function isMarkFinal(seenCommit: SeenCommit): boolean {
  return seenCommit.shows === "" || showsSuccess(seenCommit) || (seenCommit.shows === "ended" && seenCommit.outcome === "failed");
}
