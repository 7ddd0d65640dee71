import { getCrashLoopEndMs } from "../../app/health.ts";
import { findCrashSuspects } from "../../app/changes.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { filterOrAll } from "../../pull-requests/ledger.ts";
import { newReason } from "../../verdict/reasons/find-reasons.ts";
import type { PodProblem } from "../../verdict/rollout.ts";
import type { AppChange, AppReportContext } from "./app-report-context.ts";
import { type ComparedApp, newAppChange, compareContentWith, hashVersions, getContentFingerprint } from "./compared-app.ts";
import { getCrashLoop } from "../../verdict/bundles/bundle-problem.ts";
import { serializeCause } from "../../released/cause.ts";

// A warning reports a Pod problem while the app's grace period is not over. It does not open an alert.

/** Warns once for each content. Warnings are recorded only for a rule that subscribes to them. */
export function detectWarning(compared: ComparedApp, context: AppReportContext): AppChange | undefined {
  const { bundle, health, reported, isNew } = compared;
  const pods = mayWarn(compared, context) ? findReportableProblem(compared) : undefined;
  if (pods === undefined) return undefined;
  const change = newAppChange("AppWarning", compared, context);
  const { failureKind, text: message } = pods;
  const own = health.commitVerdict ?? context.rollout;
  const reason = { ...newReason("NotReady", context.timer.now), bundle: bundle.facts.name, message };
  // The warning puts the cause into a message that is edited in place, so no AppWaiting is needed for the same cause.
  const underWay = reported?.underWay && { stamp: bundle.facts.revision, cause: own.causeId ?? reported.underWay.cause };
  // These are the changes whose comments show the problem.
  const isUnhealthy = ({ unhealthyBundles = [] }: Entry) => unhealthyBundles.some((it) => it.name === bundle.facts.name);
  return {
    ...change,
    after: {
      ...change.after,
      warning: { stamp: getContentFingerprint(bundle), versions: hashVersions(bundle, context), fault: failureKind },
      underWay,
    },
    entries: isNew
      ? filterOrAll(change.entries, isUnhealthy)
      : findCrashSuspects(context.getEntries(bundle.facts.name), bundle, context.timer.now),
    verdict: { ...own, waitingFor: [reason] },
    details: { podFault: failureKind, ...(!isNew && { isLater: true }) },
  };
}

export function mayWarn({ bundle, health, reported }: ComparedApp, { appRecords }: AppReportContext): boolean {
  const isWarned = reported?.warning !== undefined && compareContentWith(reported.warning.stamp, bundle) === "none";
  return appRecords.rule.events.has("AppWarning") && health.kind !== "failed" && !isWarned;
}

/** During a rollout, any Pod problem is reported. Afterwards only a crash loop is. */
function findReportableProblem({ bundle, reported, isNew }: ComparedApp): PodProblem | undefined {
  const { pods, isPreexisting = true } = bundle.problem ?? {};
  const isKnownDown = reported?.failure !== undefined && reported.failure.harm !== "edited";
  // An app that is already reported as down gets a warning only for a new problem of other content, such as a failing fix.
  if (isKnownDown)
    return isNew && !isPreexisting && compareContentWith(reported.failure.stamp, bundle) !== "none" ? pods : undefined;
  return isNew ? pods : getCrashLoop(bundle);
}

/** Clears the warning about an app that has no rollout, and so gets no other outcome. */
export function detectWarningRecovery(compared: ComparedApp, context: AppReportContext): AppChange | undefined {
  const { bundle, reported, isNew } = compared;
  if (reported?.warning === undefined || isNew || !bundle.isOnTarget || !context.timer.hasPassed(getCrashLoopEndMs(bundle)))
    return undefined;
  const change = newAppChange("AppRecovered", compared, context);
  return {
    ...change,
    after: { ...change.after, warning: undefined, ...(bundle.phase === "ready" && { ran: bundle.facts }) },
    cause: "warning",
    details: { podFault: reported.warning.fault },
  };
}

/**
 * Warns once that some of an app's Pods have been unavailable for the whole deadline, and clears the warning when all have been
 * available for a while. A node that reboots is back sooner. No change is cited, because the cause is usually in the cluster.
 */
export function detectCapacityChange(compared: ComparedApp, context: AppReportContext): AppChange | undefined {
  const { bundle, reported, health } = compared;
  const { timer, appRecords } = context;
  if (reported === undefined || (bundle.phase === "ready" && reported.isReduced !== true)) return undefined;
  const capacityFields = { entries: [], changedBy: "", details: { isReduced: true, isLater: true } } as const;
  if (reported.isReduced === true) {
    if (!bundle.isOnTarget || !timer.hasPassed(getCrashLoopEndMs(bundle))) return undefined;
    const change = newAppChange("AppRecovered", compared, context);
    return { ...change, ...capacityFields, after: { ...change.after, isReduced: undefined }, cause: "reduced" };
  }
  const hasReportedProblem = reported.warning !== undefined || reported.failure?.harm === "down";
  const first = bundle
    .clusters()
    .find(({ reduced }) => reduced !== undefined && timer.hasPassed(reduced.sinceMs + appRecords.rule.timing.notReadyDeadlineMs));
  if (first?.reduced === undefined || hasReportedProblem || !mayWarn(compared, context)) return undefined;
  const change = newAppChange("AppWarning", compared, context);
  const message = serializeCause({ text: first.reduced.message, seenOn: first.name });
  const reason = { ...newReason("NotReady", first.reduced.sinceMs), bundle: bundle.facts.name, cluster: first.name, message };
  const verdict = { ...(health.commitVerdict ?? context.rollout), waitingFor: [reason] };
  return { ...change, ...capacityFields, after: { ...change.after, isReduced: true }, verdict };
}
