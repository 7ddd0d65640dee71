import type { Rollout } from "../../verdict/rollout.ts";
import { isAlreadySettled } from "./event-meaning.ts";
import { type Journal, type SeenCommit, isCommitOpen, isDeliveredOrSkipped } from "./journal.ts";
import { toAttemptId } from "./receiver-position.ts";

// Updates a stream's journal whenever its GitRepo is evaluated, whether or not a message follows. For example, if a runs and b is
// pushed, the journal gets b with the outcome "open". When b is ready, its outcome becomes "ran", and `runs` moves from a to b.

const outcomeByPhase = { deploying: "open", ready: "ran", failed: "failed" } as const;

interface ObserveOptions {
  readonly seenCommitsMax: number;
  /** `Ledger.commit`. It lags behind while the git host does not respond. */
  readonly ledgerCommit?: string;
  readonly now: number;
}

/** Adds the rollout's current state to the journal. Needs no git relations, so it works while the host is unavailable. */
export function observeRollout(
  journal: Journal,
  rollout: Rollout,
  { seenCommitsMax, ledgerCommit = "", now }: ObserveOptions,
): Journal {
  const { phase, key, previous } = rollout;
  const { commits, ...otherFields } = previous?.hasSettled === true ? markCommitRunning(journal, previous.commit, now) : journal;
  const recorded = commits.find((it) => it.commit === key.commit);
  const isStillCurrent = recorded !== undefined && recorded === commits.at(-1);
  const base = isStillCurrent ? recorded : createSeenCommit(rollout, commits);
  const updated = updateSeenCommit(applyBundleProblems(base, rollout), rollout, commits);
  const isNewReadyAttempt = phase === "ready" && toAttemptId(key) !== journal.attempt;
  if (updated === recorded && !isNewReadyAttempt && commits === journal.commits) return journal;
  // This can drop `reflog` and `lastRun`. The caller sets them again (`updateJournalReflog`, `updateLastRun`).
  const fields = isNewReadyAttempt ? { runs: key.commit, attempt: toAttemptId(key), readyMs: now } : otherFields;
  const openSinceMs = updated.outcome === "open" ? (journal.openSinceMs ?? rollout.startedMs) : undefined;
  const others = commits.filter((it) => it !== recorded);
  return {
    ...fields,
    openSinceMs,
    commits: trimCommits([...others, updated], { kept: [fields.runs, ledgerCommit], commitsMax: seenCommitsMax }),
  };
}

/**
 * Creates the record for the rollout's commit. A commit that returns keeps `shows`, and also `change` if no outcome was reported
 * since.
 */
function createSeenCommit({ key: { commit }, mayHaveComeEarlier }: Rollout, commits: readonly SeenCommit[]): SeenCommit {
  const index = commits.findIndex((it) => it.commit === commit);
  const { shows = "", change } = commits[index] ?? {};
  const hasUnreportedChange =
    change === "some" && !commits.slice(index).some((it) => it.outcome !== "open" && isDeliveredOrSkipped(it));
  return {
    commit,
    outcome: "open",
    shows,
    ...(hasUnreportedChange && { change }),
    ...(mayHaveComeEarlier && { mayHaveComeEarlier }),
  };
}

function applyBundleProblems(seenCommit: SeenCommit, { targetBundles }: Rollout): SeenCommit {
  if (seenCommit.outcome !== "open" || seenCommit.hadProblem === true) return seenCommit;
  const bundles = [...(targetBundles?.byName.values() ?? [])];
  const hasNewProblem = bundles.some((it) => it.isChanged && it.problem?.isPreexisting === false);
  return hasNewProblem ? { ...seenCommit, hadProblem: true } : seenCommit;
}

/** Returns `seenCommit` itself if the rollout shows nothing new about it. */
function updateSeenCommit(seenCommit: SeenCommit, rollout: Rollout, commits: readonly SeenCommit[]): SeenCommit {
  const outcome = mergeOutcome(seenCommit.outcome, outcomeByPhase[rollout.phase]);
  const change = seenCommit.change === "some" ? "some" : (detectChange(rollout, commits) ?? seenCommit.change);
  if (outcome === seenCommit.outcome) return change === seenCommit.change ? seenCommit : { ...seenCommit, change };
  return outcome === "ran" ? recordSuccess({ ...seenCommit, change }, commits) : { ...seenCommit, outcome, change };
}

/** Gives the commit the outcome "ran", and clears the flags of its previous outcome. `commits` is the journal before that. */
function recordSuccess(seenCommit: SeenCommit, commits: readonly SeenCommit[]): SeenCommit {
  const { isRecovery: _isRecovery, isSkipped: _isSkipped, hadProblem: _hadProblem, ...kept } = seenCommit;
  if (!isFailing(commits)) return { ...kept, outcome: "ran" };
  // A commit that fixes a broken fleet.yaml may change no cluster, but its author waits for the outcome. So the commit counts
  // as a change, unless it had an outcome before, or a commit since the failure has changed something.
  const sinceFailure = commits.slice(commits.findLastIndex((it) => it.outcome !== "open") + 1);
  const isTheFix = seenCommit.outcome === "open" && sinceFailure.every((it) => it.change !== "some");
  return { ...kept, outcome: "ran", change: isTheFix ? "some" : kept.change, isRecovery: true };
}

/**
 * Whether the rollout's commit changed the GitRepo; undefined if that is not known yet. `Rollout.changed` alone is not enough,
 * because it is also false while Fleet has not yet passed the commit to the clusters.
 */
function detectChange(rollout: Rollout, commits: readonly SeenCommit[]): SeenCommit["change"] {
  // `changed` is true only because an earlier commit changed something. If the journal has recorded a change, this commit has
  // none of its own, which is certain once Fleet has updated the Bundles. Otherwise the change counts for this commit below.
  if (rollout.isChangeInherited === true && commits.some((it) => it.change === "some")) {
    const waitsForBundles = rollout.waitingFor.some(({ code }) => code === "BundleCommit" || code === "BundleNotObserved");
    return rollout.applied && !waitsForBundles ? "none" : undefined;
  }
  // The author of a fix waits for its outcome in every target, even where an unhealthy app keeps the rollout from succeeding.
  if (rollout.changed || (rollout.applied && rollout.followsFailedJob === true)) return "some";
  // In each of these cases the commit has reached the clusters, so a change would have shown by now.
  return rollout.phase === "ready" || rollout.failure?.kind === "cluster" || isAlreadySettled(rollout) ? "none" : undefined;
}

/** True if the last outcome among the commits is a failure. */
function isFailing(commits: readonly SeenCommit[]): boolean {
  return (commits.findLast((it) => it.outcome !== "open")?.outcome ?? "ran") !== "ran";
}

/** Records that every cluster runs `commit`, although another commit replaced it before it was evaluated as ready. */
function markCommitRunning(journal: Journal, commit: string, now: number): Journal {
  const { commits, runs } = journal;
  const isUnrecorded = runs !== commit && commits.some((it) => it.commit === commit);
  if (!isUnrecorded) return journal;
  const updated = commits.map((it) => (it.commit === commit ? ({ ...it, outcome: "ran" } as const) : it));
  return { commits: updated, runs: commit, attempt: "", readyMs: now };
}

/** A commit keeps its outcome while Fleet tries it again. */
function mergeOutcome(before: SeenCommit["outcome"], seen: "open" | "ran" | "failed"): SeenCommit["outcome"] {
  if (seen === "open") return before;
  return seen === "failed" && (before === "ran" || before === "degraded") ? "degraded" : seen;
}

/**
 * Trims the list to `commitsMax`, oldest first. It drops unreported, unchanged commits that have the same outcome as the next
 * commit, then commits that need no further mark, then those that do (`isCommitOpen`). The current commit stays, and so do the
 * running commit and the ledger's (`kept`).
 */
function trimCommits(
  commits: readonly SeenCommit[],
  { kept, commitsMax }: { kept: string[]; commitsMax: number },
): readonly SeenCommit[] {
  if (commits.length <= commitsMax) return commits;
  const others = commits.slice(0, -1).filter((it) => !kept.includes(it.commit));
  const isSameResult = (it: SeenCommit, next?: SeenCommit) => it.change === next?.change && it.outcome === next?.outcome;
  const redundant = new Set(
    commits.filter((it, index) => it.shows === "" && it.change !== "some" && isSameResult(it, commits[index + 1])),
  );
  const dropOrder = [
    ...others.filter((it) => redundant.has(it)),
    ...others.filter((it) => !redundant.has(it) && !isCommitOpen(it)),
    ...others.filter((it) => !redundant.has(it) && isCommitOpen(it)),
  ];
  const dropped = new Set(dropOrder.slice(0, commits.length - commitsMax));
  // If a dropped commit has a change that has not run yet, or that the ledger has not seen, the next commit inherits the change.
  // Otherwise the success would not be reported to its pull requests.
  const firstKeptIndex = commits.findIndex((it) => kept.includes(it.commit));
  const inheritsChange = (index: number): boolean => {
    const previous = commits[index - 1];
    if (previous === undefined || index - 1 <= firstKeptIndex || !dropped.has(previous)) return false;
    return previous.change === "some" || inheritsChange(index - 1);
  };
  return commits.flatMap((it, index) => {
    if (dropped.has(it)) return [];
    return index < commits.length - 1 && inheritsChange(index) ? [{ ...it, change: "some" } as const] : [it];
  });
}
