import type { CommitResult, Message } from "../../message/message.ts";
import { type Journal, type SeenCommit, isCommitOpen } from "./journal.ts";

// What the receiver shows for each commit of a journal.

/** The results that replace an outcome with another one. */
const overridingResults: ReadonlySet<CommitResult["result"]> = new Set<CommitResult["result"]>([
  "deployed",
  "ran",
  "failed",
  "rolledBack",
]);

/**
 * Sets `shows` to "unknown" for a message's commit, and for each commit whose outcome the message changes. Call it before
 * sending, because only some of the message's marks may arrive. If the message's commit shows "ended", that is reset only if the
 * message may leave the commit pending.
 */
export function markShownStatesUnknown(
  journal: Journal,
  commit: string,
  { commitResults, mayLeavePending }: Pick<Message, "commitResults"> & { readonly mayLeavePending: boolean },
): Journal {
  const overridden = new Set(commitResults.filter(({ result }) => overridingResults.has(result)).map((it) => it.commit));
  const rolledBack = new Set(commitResults.filter(({ result }) => result === "rolledBack").map((it) => it.commit));
  const commits = journal.commits.map((it): SeenCommit => {
    const isFailureRolledBack = it.outcome === "failed" && rolledBack.has(it.commit);
    if (isCommitOpen(it) && !isFailureRolledBack) return it;
    if (it.commit === commit) return mayLeavePending || it.shows !== "ended" ? { ...it, shows: "unknown" } : it;
    if (!overridden.has(it.commit)) return it;
    // The commit's own failure is being replaced, so a failed mark on the commit must no longer be taken for that failure.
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
