import {
  type ReflogEntry,
  isCommitRunning,
  newReflogEntry,
  updateReflog,
  reflogEntriesMax,
  markCommitRunning,
} from "../../git/reflog.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { parseSubjectSourceName } from "../../delivery/stream/followed-subjects.ts";
import { type Journal, hasCommitRun } from "../../delivery/stream/journal.ts";
import type { ReportContext } from "../context.ts";

/**
 * Adds the rollout to the stream's reflog. `journal` is the stream's next journal; the same object is returned if it is
 * unchanged.
 */
export function updateJournalReflog(journal: Journal, { stream, rollout }: Omit<ReportContext, "rule">): Journal {
  const { commit } = rollout.key;
  const before = stream.journal.reflog ?? buildLegacyReflog(stream);
  // An application's commit comes from an image's tag, whatever branch the GitRepo follows.
  const followsRef = parseSubjectSourceName(stream.identity.subject) === undefined && rollout.isPinned !== true;
  // `updateReflog` marks the rollout's own commit. "" matches no entry, and so marks nothing.
  const otherRunningCommit = journal.runs === commit ? "" : journal.runs;
  const reflog = updateReflog(markCommitRunning(before, otherRunningCommit), {
    commit,
    ref: followsRef ? rollout.gitRepo : null,
    isNew: stream.journal.commits.at(-1)?.commit !== commit,
    isReady: rollout.phase === "ready",
  });
  return reflog === journal.reflog ? journal : { ...journal, reflog };
}

/** Marks a failure as drift if the commit was deployed, and only changed on the clusters since. */
export function markDrift(rollout: Rollout, { reflog }: Journal): Rollout {
  const { failure, key, gitRepos } = rollout;
  // A group shows the failure of one GitRepo, and others may fail for other reasons.
  const isDrift = failure?.isOnlyModified === true && gitRepos === undefined && isCommitRunning(reflog, key.commit);
  return isDrift ? { ...rollout, failure: { ...failure, isDrift } } : rollout;
}

/** An earlier version stored no reflog. Its journal has the order, but no branches and pins. */
function buildLegacyReflog({ journal: { commits, runs }, gate }: ReportContext["stream"]): readonly ReflogEntry[] {
  const reflog = commits.map((it) => {
    const wasReady = hasCommitRun(it) || gate?.passed[it.commit] !== undefined;
    return newReflogEntry(it.commit, wasReady ? "ran" : "seen");
  });
  return markCommitRunning(reflog.slice(-reflogEntriesMax), gate?.deployedCommit ?? runs);
}
