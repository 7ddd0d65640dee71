import { type Visit, isRunning, visitOf, visitsAfter, visitsMax, withRunning } from "../../git/visits.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { sourceNameIn } from "../../delivery/stream/followed.ts";
import { type Journal, hasRun } from "../../delivery/stream/journal.ts";
import type { Pass } from "../pass.ts";

/** Adds the rollout to the stream's visits. `journal` is the stream's next journal; it is returned itself if it needs no change. */
export function withVisits(journal: Journal, { stream, rollout }: Omit<Pass, "rule">): Journal {
  const { commit } = rollout.key;
  const before = stream.journal.visits ?? visitsFromTurns(stream);
  // An application's commit comes from an image's tag, whatever branch the GitRepo follows.
  const isOfRef = sourceNameIn(stream.identity.subject) === undefined && rollout.isPinned !== true;
  const visits = visitsAfter(withRunning(before, journal.runs === commit ? "" : journal.runs), {
    commit,
    ref: isOfRef ? rollout.gitRepo : null,
    isNew: stream.journal.turns.at(-1)?.commit !== commit,
    isReady: rollout.phase === "ready",
  });
  return visits === journal.visits ? journal : { ...journal, visits };
}

/** Marks a failure as drift if the commit was deployed, and only changed on the clusters since. */
export function withDrift(rollout: Rollout, { visits }: Journal): Rollout {
  const { failure, key, gitRepos } = rollout;
  // A group shows the failure of one GitRepo, and others may fail for other reasons.
  const isDrift = failure?.isOnlyModified === true && gitRepos === undefined && isRunning(visits, key.commit);
  return isDrift ? { ...rollout, failure: { ...failure, isDrift } } : rollout;
}

/** An earlier version stored no visits. Its journal has the order, but no branches and pins. */
function visitsFromTurns({ journal: { turns, runs }, gate }: Pass["stream"]): readonly Visit[] {
  const visits = turns.map((it) => {
    const wasReady = hasRun(it) || gate?.passed[it.commit] !== undefined;
    return visitOf(it.commit, wasReady ? "ran" : "seen");
  });
  return withRunning(visits.slice(-visitsMax), gate?.deployedCommit ?? runs);
}
