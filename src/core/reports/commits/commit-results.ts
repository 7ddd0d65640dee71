import type { RelationOf } from "../../git/relation.ts";
import { isOfSameRef, withReturns } from "../../git/visits.ts";
import { limits } from "../../limits.ts";
import type { CommitResult } from "../../message/message.ts";
import type { Knowledge } from "../../state/knowledge.ts";
import { unsettledTurns } from "./tip.ts";
import { type Journal, type SeenCommit, hasRun, isOpen, isWithoutSuccess, showsSuccess } from "../../delivery/stream/journal.ts";

interface Found {
  readonly isReady: boolean;
  readonly revision: number | undefined;
  readonly commitResults: readonly CommitResult[];
}

/** A cache, because every change of an object judges its rollout again. Valid until the journal or the git knowledge changes. */
const found = new WeakMap<Journal, Found>();

/**
 * Returns the changed results of all commits except Fleet's current one. Without `isReady` (the running commit is tried again, or
 * fails for a moment), "deployed" and "rolledBack" have to wait.
 */
export function resultsToReport(
  journal: Journal,
  { isReady }: { readonly isReady: boolean },
  { relation, revision }: Pick<Knowledge, "relation" | "revision">,
): readonly CommitResult[] {
  const known = found.get(journal);
  if (revision !== undefined && known?.isReady === isReady && known.revision === revision) return known.commitResults;
  const others = journal.turns.slice(0, -1);
  const crowded = new Set(others.filter(isOpen).slice(0, -limits.replacedMax));
  const commitResults = unsettledTurns(journal, relation).flatMap((turn): readonly CommitResult[] => {
    if (staysUnmarked(turn)) return [];
    const dueResult = resultOf(turn, journal, relation);
    // A further attempt at the running commit can wait for days. A pending commit then says what it waits for.
    const ownResult = !isReady && dueResult === "deployed" && isOpen(turn) ? "waiting" : dueResult;
    const result = ownResult === "waiting" && crowded.has(turn) ? "crowdedOut" : ownResult;
    // An unknown result is reported later, and does not delay the results of other commits.
    if (result === null || result === "unknownYet") return [];
    const awaitsSuccess = !isReady && (result === "deployed" || result === "rolledBack");
    if (awaitsSuccess || !changesMark(result, turn)) return [];
    const isRevised = mayReplaceOutcome(result, turn, journal);
    // After a crash of Signalman, this mark looks like the commit's own failure, so it may stay for ever.
    const hasFailed = result === "failed" && turn.outcome === "failed";
    return [{ commit: turn.commit, result, ...(isRevised && { isRevised }), ...(hasFailed && { hasFailed }) }];
  });
  found.set(journal, { isReady, revision, commitResults });
  return commitResults;
}

/** True for a commit that has no mark, and that even a rollback gives none: it never ran, or it was left out as unchanged. */
function staysUnmarked(turn: SeenCommit): boolean {
  const isLeftOutAsUnchanged = turn.isLeftOut === true && turn.change === "none";
  return turn.shows === "" && (!hasRun(turn) || isLeftOutAsUnchanged);
}

function isSuccess(result: CommitResult["result"]): boolean {
  return result === "deployed" || result === "ran";
}

/** A commit without a mark gets one only if it is rolled back. A success is not repeated. */
function changesMark(result: CommitResult["result"], turn: SeenCommit): boolean {
  if (turn.shows === "") return result === "rolledBack";
  const repeatsSuccess = isSuccess(result) && showsSuccess(turn);
  return result !== turn.shows && !repeatsSuccess;
}

/**
 * The value of `CommitResult.isRevised`. Even a mark that counts as pending may show another commit's outcome, if only a part of a
 * message arrived. A commit's own failure stays.
 */
function mayReplaceOutcome(result: CommitResult["result"], turn: SeenCommit, { turns }: Journal): boolean {
  if (result === "rolledBack" || turn.shows === "ended") return false;
  const failsAfterRunning = result === "failed" && turns.at(-1)?.outcome === "ill";
  const mayShowOpposite = (isSuccess(result) || failsAfterRunning) && turn.outcome !== "failed";
  return mayShowOpposite || !isOpen(turn);
}

/**
 * The result of a replaced commit. It depends on the running commit and on Fleet's current commit. null: the mark stays as it is.
 * Of two diverged commits, the one that ran before the other came is the older one.
 *
 * | the commit                                                    | its result                           |
 * |---------------------------------------------------------------|------------------------------------|
 * | shows that its lines did not run (`withEvidence`)             | unchanged                          |
 * | shows its own failure, and is in the running commit           | unchanged                          |
 * | is in the running commit, which is also the current one       | deployed with it                   |
 * | came in with the running commit, which has failed since       | failed with it                     |
 * | is in the running commit                                      | deployed before the current commit |
 * | is newer than the running commit, which was deployed after it | rolled back                        |
 * | shows an outcome                                              | unchanged                          |
 * | is pending, ran itself, and was not rolled back               | deployed before the current commit |
 * | is pending, and a force-push removed it                       | rewritten (error)                  |
 * | is pending, and another branch or pin does not contain it     | switched (error)                   |
 * | is pending, and the current commit is still deploying         | waiting (pending)                  |
 * | is pending, and cannot be compared with the current commit    | unrelated (error)                  |
 * | is pending, and Fleet went back to a commit that failed       | left behind (failure)              |
 * | is pending, and is in the current commit, which failed        | failed with it                     |
 */
export function resultOf(turn: SeenCommit, journal: Journal, inGit: RelationOf): CommitResult["result"] | null | "unknownYet" {
  const { turns, runs, visits } = journal;
  const now = turns.at(-1);
  if (now === undefined || isWithoutSuccess(turn)) return null;
  const relation = withReturns(inGit, visits);
  // Ask for both relations at once, because an answer may take minutes.
  const toNow = relation(turn.commit, now.commit);
  const toRuns = runs === "" ? "diverged" : relation(turn.commit, runs);
  if (toNow === "unknownYet" || toRuns === "unknownYet") return "unknownYet";
  if (toRuns === "same" || toRuns === "ahead") return resultWithinRunning(turn, now, journal);
  if (toRuns === "behind" && runsWell(now, journal)) return "rolledBack";
  if (!isOpen(turn)) return null;
  // A commit that was rolled back may show that already, and must not turn green before it runs again.
  if (hasRun(turn) && toRuns !== "behind") return "ran";
  if (toNow === "diverged") return isOfSameRef(visits, turn.commit, now.commit) ? "rewritten" : "switched";
  if (now.outcome === "open") return "waiting";
  if (toNow === "unknownEver") return "unrelated";
  return toNow === "behind" ? "leftBehind" : "failed";
}

/** The result of a commit that the running commit contains. `current` is Fleet's current commit. */
function resultWithinRunning(turn: SeenCommit, current: SeenCommit, journal: Journal): CommitResult["result"] | null {
  const { turns, runs } = journal;
  const showsOwnFailure = turn.outcome === "failed" && turn.shows === "ended";
  if (showsOwnFailure) return null;
  if (runsWell(current, journal)) return "deployed";
  // Commits that came in with the running commit share its failure.
  const ranBefore = turns.findLastIndex((it) => it !== current && hasRun(it));
  return current.commit !== runs || turns.indexOf(turn) <= ranBefore ? "ran" : "failed";
}

function runsWell({ commit, outcome }: SeenCommit, { runs }: Journal): boolean {
  return commit === runs && outcome === "ran";
}
