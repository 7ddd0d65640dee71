import { getSlowFromMs } from "../waiting.ts";
import { type ReportedAppRecord, isAppUnsettled } from "../../delivery/stream/reported-apps.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { isEntryAbsent, getEntryId } from "../../pull-requests/ledger.ts";
import { compareBundleFacts } from "../../verdict/bundles/bundle-difference.ts";
import { createSameCommitTest, hasOnlyChildChanges } from "../../verdict/bundles/parent-bundle.ts";
import type { Rollout, TargetBundle } from "../../verdict/rollout.ts";
import { parseBundleRevision } from "../../verdict/bundles/bundle-revision.ts";
import type { AppEvent } from "../../event-schema/event-types.ts";
import { computeAlertStep, detectAlertChange, mayFailAgain, refreshFailureRecord } from "./alert-change.ts";
import { type AppChange, type AppReportContext, getIdentityFields, findAppRecord } from "./app-report-context.ts";
import {
  type ComparedApp,
  newAppChange,
  hasNewContent,
  isOnlyForced,
  getContentFingerprint,
  compareApp,
} from "./compared-app.ts";
import { explainRecovery, isProblemReplaced } from "./recovery.ts";
import { detectCapacityChange, detectWarningRecovery, mayWarn, detectWarning } from "./warning-change.ts";
import { isSameExceptStages } from "../../verdict/bundles/parts.ts";
import { isReduced } from "../../app/health.ts";

/**
 * How changes of an app map to events:
 * - New content runs: AppDeployed or AppRolledBack (`detectSuccess`).
 * - New content is rolling out: AppDeploying, and AppWaiting if it is slow (`detectProgress`).
 * - An app is edited manually, and nothing is missing: AppFailed with the harm "edited" (alert-change.ts: open).
 * - An app is down, or a resource is missing: AppFailed with the harm "down" (alert-change.ts: open, escalate).
 * - A fix fails too, many more clusters fail, or a workload goes down during a lesser failure: AppFailed again (alert-change.ts:
 *   keep).
 * - The rollout of a fix hides a failure: no event, and the alert stays open (app/alert.ts).
 * - A failing app is healthy again, or only edited: its alert is resolved (alert-change.ts: resolve, downgrade).
 * - An app of a shared alert recovers, then fails: it gets its own alert (alert-change.ts: `isStillExpected`).
 * - A revert restores the content that ran: AppRecovered, also after a warning (recovery.ts).
 * - Pods show a problem before the grace period ends: AppWarning, once (warning-change.ts).
 * - Some Pods stay unavailable, while half still serve: AppWarning, once (warning-change.ts: `detectCapacityChange`).
 * - Fleet's Job fails or recovers: an alert of the GitRepo, not of an app (git-repo-failure.ts).
 */

/**
 * What has happened to an app that is on the target; undefined if nothing has. One evaluation reports only the first change
 * found.
 */
export function detectAppChange(bundle: TargetBundle, context: AppReportContext): AppChange | undefined {
  const compared = compareApp(bundle, context);
  if (compared.isNew && !context.isAdmitted) return undefined;
  const alert = computeAlertStep(compared, context);
  return (
    detectSuccess(compared, { endsAlert: alert.step === "resolve" }, context) ??
    detectAlertChange(compared, alert, context) ??
    detectWarning(compared, context) ??
    detectWarningRecovery(compared, context) ??
    detectCapacityChange(compared, context) ??
    detectProgress(compared, context)
  );
}

/** The changes that are likely to follow soon for an app that has none yet. */
export function listExpectedChanges(bundle: TargetBundle, context: AppReportContext): readonly AppChange[] {
  if (bundle.phase === "ready") return [];
  const compared = compareApp(bundle, context);
  const { reported, isNew } = compared;
  const hasSymptom = bundle.clusters().some((it) => it.symptom !== undefined);
  const isUnhealthy = isNew ? bundle.problem !== undefined : hasSymptom;
  const likely: readonly (readonly [AppEvent, boolean])[] = [
    [getDeployedEvent(context), isNew && !isUnhealthy],
    ["AppRecovered", reported?.failure !== undefined || (!isNew && isProblemReplaced(compared, context))],
    ["AppFailed", reported?.failure === undefined ? isUnhealthy : mayFailAgain(compared)],
    ["AppWarning", (hasSymptom || isReduced(bundle)) && mayWarn(compared, context)],
  ];
  return likely.flatMap(([event, isLikely]) =>
    isLikely ? { ...newAppChange(event, compared, context), timing: "expected" } : [],
  );
}

const neverSideEffects = new Set<AppEvent>(["AppFailed", "AppWarning", "AppRecovered", "AppRemoved"]);

/**
 * True if the app only changes as a side effect of another: as the bundle of its parent folder, or through options that Fleet has
 * set itself. A failure, a warning, a recovery, a removal or a new version is never a side effect.
 */
export function isSideEffect(change: AppChange): boolean {
  const { event, before, after, context } = change;
  if (context === undefined) return false;
  const { byName } = context.targetBundles;
  const bundle = byName.get(after.identity.bundle);
  if (bundle === undefined || neverSideEffects.has(event) || (before && isAppUnsettled(before.record))) return false;
  const ran = before?.record.ran;
  if (hasOnlyChildChanges(bundle, { before: ran, isChanged: createSameCommitTest(bundle, byName) })) return true;
  return hasOptionsFromFleet(change, bundle, context) && isSameValue(ran?.versions, bundle.facts.versions);
}

/**
 * True if the bundle's options have changed in a rollout whose landings did not touch the bundle. Fleet does that itself: it
 * records the resources that a bundle takes over from a removed bundle, and drops that record with the next commit.
 */
function hasOptionsFromFleet(
  { event, before, entries }: AppChange,
  bundle: TargetBundle,
  { stream, rollout }: AppReportContext,
): boolean {
  const ran = before?.record.ran;
  if (event !== "AppDeployed" || entries.length > 0 || ran === undefined) return false;
  // Helm values from git are part of the options, so a commit may have changed the options of such a bundle.
  if (bundle.values !== undefined) return false;
  const isOfThisRollout = (it: Entry) => it.commit === rollout.key.commit && it.state.ms >= rollout.startedMs;
  return compareBundleFacts(ran, bundle.facts) === "options" && stream.ledger.entries.some(isOfThisRollout);
}

/** The updated record of an app that has nothing to report; undefined if the record is up to date. */
export function refreshAppRecord(bundle: TargetBundle, context: AppReportContext): ReportedAppRecord | undefined {
  const { facts, phase } = bundle;
  const reported = findAppRecord({ bundle, context })?.record;
  if (reported === undefined || reported.isGone === true) return undefined;
  const { ran, failure, warning, underWay } = reported;
  const runsSameContent = phase === "ready" && !hasNewContent(bundle, ran);
  // If a bundle was first observed unhealthy, or in the middle of a commit, its digest is known only later.
  const isOnlyDigestMissing = ran?.revision === facts.revision && ran.digest === undefined;
  // In these cases the bundle's facts describe the content that was already reported, so they can replace `ran`.
  const isCurrent =
    runsSameContent || isOnlyDigestMissing || (facts.digest !== undefined && isOnlyForced({ bundle, reported }, context));
  const isStable = isCurrent && phase === "ready" && (failure ?? underWay ?? warning) === undefined;
  const fields = {
    ...(isCurrent && { ...getIdentityFields({ bundle, context }), ran: facts }),
    ...(isStable && { landings: listPresentLandingIds(context.getEntries(facts.name)) }),
    ...(failure && { failure: refreshFailureRecord(compareApp(bundle, context), failure, context) }),
    // `stamp` is "" if the warning was sent before Fleet showed the content.
    ...(warning?.stamp === "" && { warning: { ...warning, stamp: getContentFingerprint(bundle) } }),
  };
  const isSame = Object.entries(fields).every(([name, value]) =>
    name === "ran" ? isSameExceptStages(facts, ran) : isSameValue(value, reported[name as keyof ReportedAppRecord]),
  );
  return isSame ? undefined : { ...reported, ...fields };
}

/** The ids of the landings that Fleet's commit contains. A landing that was rolled back is reported again when it returns. */
function listPresentLandingIds(entries: readonly Entry[]): readonly string[] {
  return entries.filter((it) => !isEntryAbsent(it)).map(getEntryId);
}

export function getDeployedEvent({ stream }: AppReportContext): AppEvent {
  return stream.apps?.rolledBackFrom ? "AppRolledBack" : "AppDeployed";
}

/** The change of an app that is ready: its new content runs, its alert is resolved, or both. */
function detectSuccess(
  compared: ComparedApp,
  { endsAlert }: { endsAlert: boolean },
  context: AppReportContext,
): AppChange | undefined {
  const { bundle, health, reported, isNew } = compared;
  if (health.kind !== "ready") return undefined;
  // A revert or a rollback fixes a problem by restoring the content that ran before, which does not count as new.
  const isReplaced = isProblemReplaced(compared, context);
  const endsWarning = isReplaced && reported?.failure === undefined && reported?.underWay === undefined;
  const endsProblem = endsAlert || endsWarning;
  const endsProgress = reported?.underWay !== undefined;
  if (!isNew && !endsProblem && !endsProgress) return undefined;
  // Without new content, the end of a problem is a recovery, unless a rollback has replaced the problem's content.
  const isFixedByRollback = getDeployedEvent(context) === "AppRolledBack" && isReplaced;
  const isOnlyRecovery = endsProblem && !isNew && !isFixedByRollback;
  const event = isOnlyRecovery ? "AppRecovered" : getDeployedEvent(context);
  const change = explainRecovery(newAppChange(event, compared, context), compared, context);
  const entries = context.getEntries(bundle.facts.name);
  // If the alert stays open after this success, `versions` is dropped. Otherwise `explainRecovery` would later find that the
  // versions differ, and could report the recovery as a return to a previous version.
  const failure = endsAlert ? undefined : reported?.failure && { ...reported.failure, versions: undefined };
  const ended = { underWay: undefined, warning: undefined, isReduced: undefined, failure };
  const after = { ...change.after, ran: bundle.facts, landings: listPresentLandingIds(entries), ...ended };
  const rolledBack = entries.filter((it) => it.lastPresentIn === context.stream.apps?.rolledBackFrom);
  return { ...change, after, ...(event === "AppRolledBack" && { entries: rolledBack, changedBy: "" }) };
}

/** The `underWay.cause` of a rollout that is reported as AppDeploying. Any other cause belongs to an AppWaiting. */
const notSlow = "";

/** AppDeploying or AppWaiting for an app whose new content is rolling out. Each is recorded only if the rule subscribes to it. */
function detectProgress(compared: ComparedApp, context: AppReportContext): AppChange | undefined {
  const { bundle, health, reported, isNew } = compared;
  if (!isNew || health.kind === "failed") return undefined;
  if (!isContentKnown(bundle, context) || isRetryOfFailure(compared, context)) return undefined;
  const fingerprint = bundle.facts.revision;
  const verdict = health.commitVerdict;
  // undefined if nothing was reported about this content.
  const reportedCause = reported?.underWay?.stamp === fingerprint ? reported.underWay.cause : undefined;
  const cause = getWaitCause(verdict, reportedCause, context);
  const event = cause === notSlow ? "AppDeploying" : "AppWaiting";
  if (cause === reportedCause || !context.appRecords.rule.events.has(event)) return undefined;
  const change = newAppChange(event, compared, context);
  const timing = event === "AppDeploying" && !context.targetBundles.isComplete ? "early" : "due";
  return { ...change, after: { ...change.after, underWay: { stamp: fingerprint, cause } }, timing, verdict };
}

/** True once Fleet has written the Bundle. For a Bundle with variants, the digest of this target's variants must be known too. */
function isContentKnown({ facts, record }: TargetBundle, { targetBundles }: AppReportContext): boolean {
  return targetBundles.isWritten && (facts.digest !== undefined || record.digests === undefined);
}

/** True if Fleet only retries the failed content: after a forced sync, or with the same revision. */
function isRetryOfFailure({ bundle, reported }: ComparedApp, { isForced }: AppReportContext): boolean {
  if (reported?.failure === undefined) return false;
  return isForced || parseBundleRevision(reported.failure.stamp).revision === bundle.facts.revision;
}

/** Why the app's rollout is slow: a Pod failure, or else the cause that was reported, or else "slow" or `notSlow`. */
function getWaitCause(
  verdict: Rollout | undefined,
  reportedCause: string | undefined,
  { appRecords, timer }: AppReportContext,
): string {
  if (!appRecords.rule.events.has("AppWaiting")) return reportedCause ?? notSlow;
  const isSlow = verdict?.phase === "deploying" && timer.hasPassed(getSlowFromMs(verdict));
  return verdict?.causeId || reportedCause || (isSlow ? "slow" : notSlow);
}
