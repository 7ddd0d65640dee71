import type { Alarm } from "../alarm.ts";
import { type Blame, closedCause, standingOf } from "./blame.ts";
import type { Caused, Standing } from "./failure-states.ts";
import { type Findings, bundlesWithError } from "../reasons/find-reasons.ts";
import { type JudgedDeployment, isLabelled, okMsOf } from "../clusters/judged.ts";
import type { RolloutMemory } from "../tracking/memory.ts";
import type { Failure } from "../rollout.ts";
import type { Scope } from "../scope.ts";
import type { Tally } from "../clusters/tally-clusters.ts";

/**
 * Decides when a failure from before the commit is the rollout's outcome: once the commit's own changes have run for `settle`, so
 * that one report says what they did. A change that Fleet holds back because of this failure is not waited for: it cannot run
 * before a fix. `isConfirming`: the commit's changes run, and only the settle time or a poll is missing.
 */
export function afterOwnChanges(
  { scope, tally, findings }: { scope: Scope; tally: Tally; findings: Findings },
  standing: Failure & Standing,
  alarm: Alarm,
): { readonly failure: Failure | null; readonly isConfirming: boolean } {
  const { memory, timing } = scope;
  const broken = bundlesWithError(findings);
  // A Bundle with an error passes no label on to its clusters.
  const own = tally.judged.filter((it) =>
    isLabelled(it) ? it.changedBy === memory.key?.commit : !broken.has(it.deployment.bundleName),
  );
  const failed = new Set(tally.failing.map((it) => it.deployment.bundleName));
  const mayRun = own.filter((it) => !isHeldBackBy(it, failed));
  // Behind a failed partition, clusters may never get a BundleDeployment.
  const awaitsMissing = tally.missing !== undefined && tally.missing.waitsFor?.on !== "failure" && tally.change === "own";
  const isHandedOver = !awaitsMissing && findings.ofRollout.every(({ code }) => code === "BundleError");
  const isStaged = mayRun.length < own.length || [...failed].some((it) => memory.bundlesByName.get(it)?.heldBack);
  const ahead = isStaged ? workAhead(scope, { tally, failed }) : [];
  const ownOkMs = Math.max(okMsOf(mayRun), okMsOf(ahead), findings.ownBundlesOkMs);
  const settledMs = Math.max(ownOkMs, findings.confirmedMs) + timing.settleMs;
  if (isHandedOver && alarm.passed(settledMs))
    return { failure: mayRun.length < own.length ? { ...standing, holdsChangeBack: true } : standing, isConfirming: false };
  // The commit's own changes can wait for days (a pause, an offline cluster). An unreported failure must not wait that long.
  const isUnreported = tally.failing.length > 0 && tally.failing.every((it) => it.verdict.failedMs > memory.commitMs);
  // The settle time is always waited for. It begins again after a restart, and a restart must not change the failure's text.
  const isConfirming = isHandedOver && settledMs !== Infinity;
  const isDue = isUnreported && !isConfirming && alarm.passed(memory.commitMs + timing.notReadyDeadlineMs);
  return { failure: isDue ? { ...standing, hasOpenChange: true } : null, isConfirming };
}

/** The commit's work on the failed bundles, in any target. Until this work ends, the commit may still turn out to be a fix. */
function workAhead(
  { memory }: Scope,
  { tally, failed }: { tally: Tally; failed: ReadonlySet<string> },
): readonly JudgedDeployment[] {
  return tally.ofAllScopes
    .flat()
    .filter((it) => failed.has(it.deployment.bundleName) && it.changedBy === memory.key?.commit)
    .filter((it) => it.verdict.status !== "failed" && it.verdict.status !== "offline" && !isHeldBackBy(it, failed));
}

function isHeldBackBy({ waitsFor, deployment }: JudgedDeployment, failedBundles: ReadonlySet<string>): boolean {
  return waitsFor !== null && failedBundles.has(deployment.bundleName);
}

/**
 * Decides whether trouble that began after the commit arrived is blamed on the commit. A commit that changed nothing is not
 * blamed. A commit that changed anything is blamed, because one bundle can break another, and so is a commit that brings an
 * earlier change which has not run yet. Drift stays `Caused`, because messages have separate texts for it.
 */
export function laterFailure(
  { failing, judged, change }: Pick<Tally, "failing" | "judged" | "change">,
  memory: RolloutMemory,
): Caused | Standing {
  if (change !== "none" || judged.some((it) => it.labelledMs === Infinity)) return {};
  const later = failing.filter((it) => it.standingSinceMs === Infinity);
  if (later.some((it) => it.changedBy !== "") || later.every((it) => it.assignment.health.code === "Modified")) return {};
  return standingOf(
    failing.map((it) => (it.standingSinceMs === Infinity ? { ...it, ...laterBlame(it, memory) } : it)),
    memory,
  );
}

function laterBlame({ assignment }: JudgedDeployment, { key, commitMs }: RolloutMemory): Blame {
  const { errorMs, brokenMs } = assignment.health;
  const standingSinceMs = Math.max(errorMs === Infinity ? brokenMs : errorMs, commitMs);
  return { standingSinceMs, causeCommit: closedCause(assignment, key?.commit) };
}
