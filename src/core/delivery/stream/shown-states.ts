import type { CommitResult, Message } from "../../message/message.ts";
import { type Journal, type SeenCommit, isCommitOpen } from "./journal.ts";

// Updates `SeenCommit.shows`, what the receiver shows for each commit of a journal. One message can write several marks: "c is
// ready" also marks the replaced commit b as deployed. A commit is **open** while its mark may still need a final state.

/** The results that replace an outcome with another one. */
const overridingResults: ReadonlySet<CommitResult["result"]> = new Set<CommitResult["result"]>([
  "deployed",
  "ran",
  "failed",
  "rolledBack",
]);

/** Opens each commit whose mark the message may change. Call it before sending, because only some of the marks may arrive. */
export function markShownStatesUnknown(
  journal: Journal,
  commit: string,
  { commitResults, mayLeavePending }: Pick<Message, "commitResults"> & { readonly mayLeavePending: boolean },
): Journal {
  const overridden = new Set(commitResults.filter(({ result }) => overridingResults.has(result)).map((it) => it.commit));
  const rolledBack = new Set(commitResults.filter(({ result }) => result === "rolledBack").map((it) => it.commit));
  const commits = journal.commits.map((it): SeenCommit => {
    const isFailureRolledBack = it.outcome === "failed" && rolledBack.has(it.commit);
    // An open commit needs no change, unless its outcome must be reset (the last case).
    if (isCommitOpen(it) && !isFailureRolledBack) return it;
    if (it.commit === commit) {
      // The commit already shows its own outcome, and will show an outcome whether or not the message arrives.
      const staysEnded = it.shows === "ended" && !mayLeavePending;
      return staysEnded ? it : { ...it, shows: "unknown" };
    }
    if (!overridden.has(it.commit)) return it;
    // The message overwrites this other commit's mark. If that showed the commit's own failure, the outcome is reset, so that a
    // failed mark on the commit is no longer taken for that failure.
    return { ...it, shows: "unknown", outcome: it.outcome === "failed" ? "open" : it.outcome };
  });
  return commits.some((it, index) => it !== journal.commits[index]) ? { ...journal, commits } : journal;
}

/** Records the state that the receiver now shows for each commit in `states`. */
export function setShownStates(journal: Journal, states: ReadonlyMap<string, SeenCommit["shows"]>): Journal {
  return { ...journal, commits: journal.commits.map((it) => ({ ...it, shows: states.get(it.commit) ?? it.shows })) };
}

/** Use this when the marks no longer apply, or a cleanup stream closes them. */
export function clearShownStates(journal: Journal): Journal {
  return { ...journal, commits: journal.commits.map((it) => ({ ...it, shows: "" })) };
}
