import type { CommitResult } from "../../message/message.ts";
import { toCommitResult } from "../../message/pull-request-view.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { type Ledger, getCherryPickName, isEntrySuccessful, isEntryOpen } from "../../pull-requests/ledger.ts";
import { showsNotDeployed } from "../../delivery/stream/journal.ts";
import type { MessageParams } from "../context.ts";

// The results of commits that only the ledger can provide. commits/commit-results.ts has those that come from the journal.

/**
 * Corrects the successes among the results. In git, a later commit contains an earlier one even after a revert, so only the
 * earlier commit's lines show whether it shares the success.
 */
export function correctResultsByLedger(commitResults: readonly CommitResult[], { entries }: Ledger): readonly CommitResult[] {
  return commitResults.map((result) => {
    if (result.result !== "deployed" && result.result !== "ran") return result;
    const unproven = entries.find((it) => it.commit === result.commit && getCherryPickName(it) === undefined && isUnproven(it));
    if (unproven === undefined) return result;
    return {
      ...result,
      ...(isEntryOpen(unproven.state) ? { result: "unconfirmed", reason: "notSeenRunning" } : toCommitResult(unproven.state)),
    };
  });
}

/** True for an open change that has never run, and for an outcome that is neither a success nor a rollback. */
function isUnproven({ state, firstSuccess, impact }: Entry): boolean {
  return isEntryOpen(state)
    ? firstSuccess === undefined && impact !== "none"
    : !isEntrySuccessful(state) && state.status !== "rolledBack";
}

/** The results of merge commits that Fleet never deployed on their own, because they came between two of its polls. */
export function listSkippedMergeResults(entries: readonly Entry[], { stream, rollout }: MessageParams): readonly CommitResult[] {
  const shown = new Map(stream.journal.commits.map((it) => [it.commit, it]));
  return entries.flatMap(({ number, commit, state }): readonly CommitResult[] => {
    const seenCommit = shown.get(commit);
    // A push (number 0) needs a result only if it failed and was replaced. The `wait` command gives a push without a status the
    // success of a later commit, and would miss that failure.
    const needsResult = number !== 0 || (state.status === "changed" && !isEntrySuccessful(state));
    // The journal provides the results of its own commits, but does not record that a change was restored.
    const isNew = seenCommit === undefined ? needsResult : showsNotDeployed(seenCommit) && isEntrySuccessful(state);
    const result = toCommitResult(state, rollout);
    return isNew && result !== undefined ? [{ commit, ...result, isRevised: true }] : [];
  });
}
