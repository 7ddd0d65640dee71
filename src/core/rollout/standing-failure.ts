import type { Alarm } from "./alarm.ts";
import { type Findings, bundlesWithError } from "./find-reasons.ts";
import { type JudgedDeployment, isLabelled, okMsOf } from "./judged.ts";
import type { Failure } from "./rollout.ts";
import type { Scope } from "./scope.ts";
import type { Tally } from "./tally-clusters.ts";

/**
 * Decides when a failure from before the commit is the rollout's outcome: once the commit's own changes have run for `settle`, so
 * that one report says what they did. A change that Fleet withholds because of this failure is not waited for: it cannot run before a fix.
 * `isConfirming`: they run, and only that time or a poll is missing.
 */
export function afterOwnChanges(
  { scope, tally, findings }: { scope: Scope; tally: Tally; findings: Findings },
  standing: Failure,
  alarm: Alarm,
): { readonly failure: Failure | null; readonly isConfirming: boolean } {
  const { memory, timing } = scope;
  const broken = bundlesWithError(findings);
  // A Bundle with an error passes no label on to its clusters.
  const own = tally.judged.filter((it) =>
    isLabelled(it) ? it.changedBy === memory.key?.commit : !broken.has(it.deployment.bundleName),
  );
  const failed = new Set(tally.failing.map((it) => it.deployment.bundleName));
  const mayRun = own.filter((it) => !isWithheldBy(it, failed));
  // Behind a failed partition, clusters may never get a BundleDeployment.
  const awaitsMissing = tally.missing !== undefined && tally.missing.waitsFor?.on !== "failure" && tally.change === "own";
  const isHandedOver = !awaitsMissing && findings.ofRollout.every(({ code }) => code === "BundleError");
  const isStaged = mayRun.length < own.length || [...failed].some((it) => memory.bundlesByName.get(it)?.withheld);
  const ahead = isStaged ? workAhead(scope, { tally, failed }) : [];
  const ownOkMs = Math.max(okMsOf(mayRun), okMsOf(ahead), findings.ownBundlesOkMs);
  const settledMs = Math.max(ownOkMs, findings.confirmedMs) + timing.settleMs;
  if (isHandedOver && alarm.passed(settledMs))
    return { failure: mayRun.length < own.length ? { ...standing, holdsChangeBack: true } : standing, isConfirming: false };
  // The commit's own changes can wait for days (a pause, an offline cluster). A failure that nobody has heard of must not.
  const isUnheard = tally.failing.length > 0 && tally.failing.every((it) => it.verdict.failedMs > memory.commitMs);
  if (isUnheard && alarm.passed(memory.commitMs + timing.notReadyDeadlineMs)) {
    const { kind, message, clusters } = standing;
    return { failure: { kind, message, clusters }, isConfirming: false };
  }
  return { failure: null, isConfirming: isHandedOver && settledMs !== Infinity };
}

/** The commit's work on the failed bundles, in any target. Until it ends, the commit may be a fix that is still on its way. */
function workAhead(
  { memory }: Scope,
  { tally, failed }: { tally: Tally; failed: ReadonlySet<string> },
): readonly JudgedDeployment[] {
  return tally.ofAllScopes
    .flat()
    .filter((it) => failed.has(it.deployment.bundleName) && it.changedBy === memory.key?.commit)
    .filter((it) => it.verdict.status !== "failed" && it.verdict.status !== "offline" && !isWithheldBy(it, failed));
}

function isWithheldBy({ waitsFor, deployment }: JudgedDeployment, failedBundles: ReadonlySet<string>): boolean {
  return waitsFor !== null && failedBundles.has(deployment.bundleName);
}
