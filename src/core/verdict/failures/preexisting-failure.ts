import type { WakeTimer } from "../wake-timer.ts";
import { type Blame, findEarlierCauseCommit, summarizePreexisting } from "./blame.ts";
import type { CausedFailure, PreexistingFailure } from "./failure-states.ts";
import { type ScopeFindings, listBundlesWithError } from "../reasons/find-reasons.ts";
import { type EvaluatedDeployment, hasCommitLabel, getAllOkSinceMs } from "../clusters/evaluate-deployment.ts";
import type { RolloutMemory } from "../tracking/memory.ts";
import type { Failure } from "./failure.ts";
import type { Scope } from "../scope.ts";
import type { ClusterTally } from "../clusters/summarize-clusters.ts";

/**
 * Decides when a failure from before the commit is the rollout's outcome: once the commit's own changes have run for `settle`, so
 * that one report covers their result too. A change that this failure blocks is not waited for, because it cannot run before a
 * fix. `isConfirming`: the commit's changes run, and only the settle time or a poll is missing.
 */
export function deferPreexistingFailure(
  { scope, tally, findings }: { scope: Scope; tally: ClusterTally; findings: ScopeFindings },
  preexisting: Failure & PreexistingFailure,
  timer: WakeTimer,
): { readonly failure: Failure | null; readonly isConfirming: boolean } {
  const { memory, timing } = scope;
  const broken = listBundlesWithError(findings);
  // The BundleDeployments that the commit has changed, or may still change because they do not have its label yet. A Bundle with
  // an error does not propagate its label, so its clusters are not waited for.
  const changed = tally.evaluated.filter((it) =>
    hasCommitLabel(it) ? it.changedBy === memory.key?.commit : !broken.has(it.deployment.bundleName),
  );
  const failed = new Set(tally.failing.map((it) => it.deployment.bundleName));
  const mayRun = changed.filter((it) => !isHeldBackBy(it, failed));
  // Behind a failed partition, clusters may never get a BundleDeployment.
  const awaitsMissing = tally.missing !== undefined && tally.missing.waitsFor?.on !== "failure" && tally.change === "own";
  const isPropagated = !awaitsMissing && findings.rolloutReasons.every(({ code }) => code === "BundleError");
  const isChangeBlocked = mayRun.length < changed.length;
  const isAnyHeldBack = isChangeBlocked || [...failed].some((it) => memory.bundlesByName.get(it)?.heldBack);
  const pending = isAnyHeldBack ? listPendingWork(scope, { tally, failed }) : [];
  const ownOkMs = Math.max(getAllOkSinceMs(mayRun), getAllOkSinceMs(pending), findings.ownBundlesOkMs);
  const settledMs = Math.max(ownOkMs, findings.confirmedMs) + timing.settleMs;
  if (isPropagated && timer.hasPassed(settledMs))
    return { failure: isChangeBlocked ? { ...preexisting, holdsChangeBack: true } : preexisting, isConfirming: false };
  // The commit's own changes can wait for days (a pause, an offline cluster). An unreported failure must not wait that long.
  const isUnreported = tally.failing.length > 0 && tally.failing.every((it) => it.verdict.failedMs > memory.commitMs);
  // The settle time is always waited for. It begins again after a restart, and a restart must not change the failure's text.
  const isConfirming = isPropagated && settledMs !== Infinity;
  const isDue = isUnreported && !isConfirming && timer.hasPassed(memory.commitMs + timing.notReadyDeadlineMs);
  return { failure: isDue ? { ...preexisting, hasOpenChange: true } : null, isConfirming };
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
