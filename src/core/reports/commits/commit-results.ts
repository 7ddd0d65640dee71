import type { RelationLookup } from "../../git/relation.ts";
import { haveSameRef, addReflogOrder } from "../../git/reflog.ts";
import { limits } from "../../limits.ts";
import type { CommitResult } from "../../message/message.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import { listUnsettledCommits } from "./tip.ts";
import {
  type Journal,
  type SeenCommit,
  hasCommitRun,
  isCommitOpen,
  showsNotDeployed,
  showsSuccess,
} from "../../delivery/stream/journal.ts";

interface CachedResults {
  readonly isReady: boolean;
  readonly revision: number | undefined;
  readonly commitResults: readonly CommitResult[];
}

/** Every change of an object evaluates its rollout again. A cached value is valid until the journal or the git cache changes. */
const resultCache = new WeakMap<Journal, CachedResults>();

/**
 * Returns the changed results of all commits except Fleet's current one. Without `isReady` (the running commit is retried, or
 * fails briefly), "deployed" and "rolledBack" have to wait.
 */
export function collectResultsToReport(
  journal: Journal,
  { isReady }: { readonly isReady: boolean },
  { relation, revision }: Pick<CommitGraph, "relation" | "revision">,
): readonly CommitResult[] {
  const cached = resultCache.get(journal);
  if (revision !== undefined && cached?.isReady === isReady && cached.revision === revision) return cached.commitResults;
  const others = journal.commits.slice(0, -1);
  // Only the newest `replacedMax` open commits keep waiting. The older ones get the result "crowdedOut".
  const overLimit = new Set(others.filter(isCommitOpen).slice(0, -limits.replacedMax));
  const commitResults = listUnsettledCommits(journal, relation).flatMap((seenCommit): readonly CommitResult[] => {
    if (staysUnmarked(seenCommit)) return [];
    const dueResult = getReplacedCommitResult(seenCommit, journal, relation);
    // Another attempt at the running commit can wait for days. A pending commit then shows what it waits for.
    const resultWithoutLimit = !isReady && dueResult === "deployed" && isCommitOpen(seenCommit) ? "waiting" : dueResult;
    const result = resultWithoutLimit === "waiting" && overLimit.has(seenCommit) ? "crowdedOut" : resultWithoutLimit;
    // An unknown result is reported later, and does not delay the results of other commits.
    if (result === null || result === "unknownYet") return [];
    const awaitsSuccess = !isReady && (result === "deployed" || result === "rolledBack");
    if (awaitsSuccess || !changesMark(result, seenCommit)) return [];
    const isRevised = mayReplaceOutcome(result, seenCommit, journal);
    // The commit has failed itself. After a crash of Signalman, its mark looks like that failure, and may stay permanently.
    const hasFailed = result === "failed" && seenCommit.outcome === "failed";
    return [{ commit: seenCommit.commit, result, ...(isRevised && { isRevised }), ...(hasFailed && { hasFailed }) }];
  });
  resultCache.set(journal, { isReady, revision, commitResults });
  return commitResults;
}

/** True for a commit that has no mark, and gets none even in a rollback: it never ran, or it was skipped as unchanged. */
function staysUnmarked(seenCommit: SeenCommit): boolean {
  const isSkippedAsUnchanged = seenCommit.isSkipped === true && seenCommit.change === "none";
  return seenCommit.shows === "" && (!hasCommitRun(seenCommit) || isSkippedAsUnchanged);
}

function isSuccess(result: CommitResult["result"]): boolean {
  return result === "deployed" || result === "ran";
}

/** A commit without a mark gets one only if it is rolled back. A success is not repeated. */
function changesMark(result: CommitResult["result"], seenCommit: SeenCommit): boolean {
  if (seenCommit.shows === "") return result === "rolledBack";
  const repeatsSuccess = isSuccess(result) && showsSuccess(seenCommit);
  return result !== seenCommit.shows && !repeatsSuccess;
}

/**
 * The value of `CommitResult.isRevised`. Even a mark that counts as pending may show another commit's outcome, if a message was
 * only partly delivered. A commit's own failure stays.
 */
function mayReplaceOutcome(result: CommitResult["result"], seenCommit: SeenCommit, { commits }: Journal): boolean {
  if (result === "rolledBack" || seenCommit.shows === "ended") return false;
  const failsAfterRunning = result === "failed" && commits.at(-1)?.outcome === "degraded";
  const mayShowOpposite = (isSuccess(result) || failsAfterRunning) && seenCommit.outcome !== "failed";
  return mayShowOpposite || !isCommitOpen(seenCommit);
}

/**
 * The result of a replaced commit. It depends on the running commit and on Fleet's current commit. null: the mark stays as it is.
 * Of two diverged commits, the one that ran before the other came is the older one.
 *
 * | the commit                                                    | its result                         |
 * |---------------------------------------------------------------|------------------------------------|
 * | shows that its lines did not run (`correctResultsByLedger`)   | unchanged                          |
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
export function getReplacedCommitResult(
  seenCommit: SeenCommit,
  journal: Journal,
  inGit: RelationLookup,
): CommitResult["result"] | null | "unknownYet" {
  const { commits, runs, reflog } = journal;
  const current = commits.at(-1);
  if (current === undefined || showsNotDeployed(seenCommit)) return null;
  const relation = addReflogOrder(inGit, reflog);
  // Query both relations together, because a response may take minutes.
  const toCurrent = relation(seenCommit.commit, current.commit);
  // If no commit has run yet, "diverged" skips the cases that need a running commit.
  const toRunning = runs === "" ? "diverged" : relation(seenCommit.commit, runs);
  if (toCurrent === "unknownYet" || toRunning === "unknownYet") return "unknownYet";
  if (toRunning === "same" || toRunning === "ahead") return getContainedCommitResult(seenCommit, current, journal);
  if (toRunning === "behind" && isRunningHealthy(current, journal)) return "rolledBack";
  if (!isCommitOpen(seenCommit)) return null;
  // A commit that was rolled back may show that already, and must not get a success before it runs again.
  if (hasCommitRun(seenCommit) && toRunning !== "behind") return "ran";
  if (toCurrent === "diverged") return haveSameRef(reflog, seenCommit.commit, current.commit) ? "rewritten" : "switched";
  if (current.outcome === "open") return "waiting";
  if (toCurrent === "unknownEver") return "unrelated";
  return toCurrent === "behind" ? "leftBehind" : "failed";
}

/** The result of a commit that the running commit contains. `current` is Fleet's current commit. */
function getContainedCommitResult(seenCommit: SeenCommit, current: SeenCommit, journal: Journal): CommitResult["result"] | null {
  const { commits, runs } = journal;
  const showsOwnFailure = seenCommit.outcome === "failed" && seenCommit.shows === "ended";
  if (showsOwnFailure) return null;
  if (isRunningHealthy(current, journal)) return "deployed";
  // Commits that arrived with the running commit share its failure.
  const lastRunIndex = commits.findLastIndex((it) => it !== current && hasCommitRun(it));
  return current.commit !== runs || commits.indexOf(seenCommit) <= lastRunIndex ? "ran" : "failed";
}

function isRunningHealthy({ commit, outcome }: SeenCommit, { runs }: Journal): boolean {
  return commit === runs && outcome === "ran";
}
