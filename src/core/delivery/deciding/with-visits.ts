import { type Visit, visitOf, visitsAfter, visitsMax, withRunning } from "../../history/visits.ts";
import { sourceNameIn } from "../stream/followed.ts";
import { type Journal, hasRun } from "../stream/journal.ts";
import type { Pass } from "./pass.ts";

/** Adds the rollout to the stream's visits. `journal` is the stream's next journal; it is returned itself if it needs no change. */
export function withVisits(journal: Journal, { stream, rollout }: Omit<Pass, "rule">): Journal {
  const { commit } = rollout.key;
  const before = stream.journal.visits ?? visitsFromTurns(stream);
  const visits = visitsAfter(withRunning(before, journal.runs === commit ? "" : journal.runs), {
    commit,
    // An application's commit comes from an image's tag, whatever branch the GitRepo follows.
    ref: sourceNameIn(stream.identity.subject) === undefined ? rollout.gitRepo : null,
    isNew: stream.journal.turns.at(-1)?.commit !== commit,
    isReady: rollout.phase === "ready",
  });
  return visits === journal.visits ? journal : { ...journal, visits };
}

/** An earlier version stored no visits. Its journal has the order, but no branches and pins. */
function visitsFromTurns({ journal: { turns, runs }, gate }: Pass["stream"]): readonly Visit[] {
  const visits = turns.map((it) => {
    const wasReady = hasRun(it) || gate?.passed[it.commit] !== undefined;
    return visitOf(it.commit, wasReady ? "ran" : "seen");
  });
  return withRunning(visits.slice(-visitsMax), gate?.deployedCommit ?? runs);
}
