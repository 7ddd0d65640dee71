import type { WakeTimer } from "../wake-timer.ts";
import { type Blame, findEarlierCauseCommit, summarizePreexisting } from "./blame.ts";
import type { CausedFailure, PreexistingFailure } from "./failure-states.ts";
import { type ScopeFindings, listBundlesWithError } from "../reasons/find-reasons.ts";
import { type EvaluatedDeployment, hasCommitLabel, getAllOkSinceMs } from "../clusters/evaluate-deployment.ts";
import type { RolloutMemory } from "../tracking/memory.ts";
import type { Failure } from "./failure.ts";
import type { Scope } from "../scope.ts";
import type { ClusterTally } from "../clusters/summarize-clusters.ts";

interface ScopeEvidence {
  readonly scope: Scope;
  readonly tally: ClusterTally;
  readonly findings: ScopeFindings;
}

/**
 * Decides when a failure from before the commit is the rollout's outcome. For example, `api` has been failing, and the commit
 * changes `web`. `failure` is null until `web` has run for `settle`, so that one report covers both. `isConfirming`: the commit's
 * changes run, and only the settle time is missing.
 */
export function deferPreexistingFailure(
  evidence: ScopeEvidence,
  preexisting: Failure & PreexistingFailure,
  timer: WakeTimer,
): { readonly failure: Failure | null; readonly isConfirming: boolean } {
  const { scope, tally, findings } = evidence;
  const { memory, timing } = scope;
  const { okMs, isChangeBlocked } = summarizeOwnChanges(evidence);
  const settledMs = Math.max(okMs, findings.confirmedMs) + timing.settleMs;
  if (isPropagated(evidence) && settledMs !== Infinity) {
    // The settle time is always waited for. It begins again after a restart, and a restart must not change the failure's text.
    if (!timer.hasPassed(settledMs)) return { failure: null, isConfirming: true };
    return { failure: isChangeBlocked ? { ...preexisting, holdsChangeBack: true } : preexisting, isConfirming: false };
  }
  // The commit's own changes can wait for days (a pause, an offline cluster). A problem whose grace ended only after the commit
  // arrived was not reported with an earlier commit, and must not wait that long.
  const isUnreported = tally.failing.length > 0 && tally.failing.every((it) => it.verdict.failedMs > memory.commitMs);
  const isDue = isUnreported && timer.hasPassed(memory.commitMs + timing.notReadyDeadlineMs);
  return { failure: isDue ? { ...preexisting, hasOpenChange: true } : null, isConfirming: false };
}

/** True if the commit is applied and confirmed, and Fleet has created the BundleDeployments that the commit's changes need. */
function isPropagated({ tally, findings }: ScopeEvidence): boolean {
  // Behind a failed partition, clusters may never get a BundleDeployment.
  const awaitsMissing = tally.missing !== undefined && tally.missing.waitsFor?.on !== "failure" && tally.change === "own";
  return !awaitsMissing && findings.rolloutReasons.every(({ code }) => code === "BundleError");
}

/**
 * `okMs`: since when the commit's own changes are healthy; Infinity if they are not. It ignores the clusters that Fleet holds
 * back because the bundle has failed, since they get nothing before a fix. `isChangeBlocked` is true if there are such clusters.
 */
function summarizeOwnChanges({ scope, tally, findings }: ScopeEvidence): { okMs: number; isChangeBlocked: boolean } {
  const { memory } = scope;
  const bundlesWithError = listBundlesWithError(findings);
  // The BundleDeployments that the commit has changed, or may still change because they do not have its label yet. A Bundle with
  // an error does not propagate its label, so its clusters are not waited for.
  const changed = tally.evaluated.filter((it) =>
    hasCommitLabel(it) ? it.changedBy === memory.key?.commit : !bundlesWithError.has(it.deployment.bundleName),
  );
  const failed = new Set(tally.failing.map((it) => it.deployment.bundleName));
  const unblocked = changed.filter((it) => !isHeldBackBy(it, failed));
  const isChangeBlocked = unblocked.length < changed.length;
  const isAnyHeldBack = isChangeBlocked || [...failed].some((it) => memory.bundlesByName.get(it)?.heldBack);
  const pending = isAnyHeldBack ? listPendingWork(scope, { tally, failed }) : [];
  return { okMs: Math.max(getAllOkSinceMs(unblocked), getAllOkSinceMs(pending), findings.ownBundlesOkMs), isChangeBlocked };
}

/** The commit's work on the failed bundles, in any target. Until this work ends, the commit may still turn out to be a fix. */
function listPendingWork(
  { memory }: Scope,
  { tally, failed }: { tally: ClusterTally; failed: ReadonlySet<string> },
): readonly EvaluatedDeployment[] {
  return tally.allScopes
    .flat()
    .filter((it) => failed.has(it.deployment.bundleName) && it.changedBy === memory.key?.commit)
    .filter((it) => it.verdict.status !== "failed" && it.verdict.status !== "offline" && !isHeldBackBy(it, failed));
}

function isHeldBackBy({ waitsFor, deployment }: EvaluatedDeployment, failedBundles: ReadonlySet<string>): boolean {
  return waitsFor !== null && failedBundles.has(deployment.bundleName);
}

/**
 * Decides whether a problem that began after the commit arrived is blamed on the commit. A commit that changed nothing is not
 * blamed. A commit that changed anything is blamed, because one bundle can break another, and so is a commit that brings an
 * earlier change which has not run yet. Drift stays a `CausedFailure`, because messages have separate texts for it.
 * The result `{}` is a `CausedFailure`: the commit is blamed.
 */
export function blameLaterFailure(
  { failing, evaluated, change }: Pick<ClusterTally, "failing" | "evaluated" | "change">,
  memory: RolloutMemory,
): CausedFailure | PreexistingFailure {
  // A cluster without the commit's label does not show yet whether the commit changes it.
  const mayHaveChange = change !== "none" || !evaluated.every(hasCommitLabel);
  if (mayHaveChange) return {};
  const later = failing.filter((it) => it.preexistingSinceMs === Infinity);
  const bringsEarlierChange = later.some((it) => it.changedBy !== "");
  const isOnlyDrift = later.every((it) => it.assignment.health.code === "Modified");
  if (bringsEarlierChange || isOnlyDrift) return {};
  return summarizePreexisting(
    failing.map((it) => (it.preexistingSinceMs === Infinity ? { ...it, ...getLaterBlame(it, memory) } : it)),
    memory,
  );
}

function getLaterBlame({ assignment }: EvaluatedDeployment, { key, commitMs }: RolloutMemory): Blame {
  const { errorMs, brokenMs } = assignment.health;
  const preexistingSinceMs = Math.max(errorMs === Infinity ? brokenMs : errorMs, commitMs);
  return { preexistingSinceMs, causeCommit: findEarlierCauseCommit(assignment, key?.commit) };
}
