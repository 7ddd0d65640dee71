import { type Alert, computeDesiredAlert } from "../../app/alert.ts";
import { findCulprits } from "../../app/changes.ts";
import type { FailedHealth } from "../../app/health.ts";
import type { ReportedFailure } from "../../delivery/stream/reported-apps.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { TargetBundle } from "../../verdict/rollout.ts";
import type { AppChange, AppReportContext } from "./app-report-context.ts";
import { listUnsettledRecords } from "./app-records.ts";
import { type ComparedApp, newAppChange, compareContentWith, hashVersions, getContentFingerprint } from "./compared-app.ts";
import { explainRecovery } from "./recovery.ts";
import { areChangedClustersHealthy, getEntryHealthySinceMs } from "../../pull-requests/changed-clusters.ts";
import { computeExtent, hasFailureWorsened, shrinkExtent } from "../../app/extent.ts";

/**
 * The transition from the alert that the receiver has open (the rows) to the one that should be open (the columns).
 * - open: AppFailed. Its `harm` lets a pager ignore manual edits.
 * - escalate: AppFailed under a separate key, so that the alert of the edit does not hide the outage (alert-keys.ts).
 * - keep: AppFailed again if another change has failed, if a new version still fails, or if the failure is worse (app/extent.ts).
 *   Otherwise nothing.
 * - downgrade: the outage is resolved. The remaining edit opens its alert in the next evaluation.
 * - resolve: the app was observed healthy. If it has new content, its success resolves the alert; otherwise AppRecovered does.
 */
const steps = {
  none: { none: "nothing", edited: "open", down: "open" },
  edited: { none: "resolve", edited: "keep", down: "escalate" },
  down: { none: "resolve", edited: "downgrade", down: "keep" },
} as const;

export interface AlertStep {
  readonly step: (typeof steps)[AlertSeverity][AlertSeverity];
  /** The alert that should be open now; undefined if none should be. */
  readonly due: Alert | undefined;
}

type AlertSeverity = keyof typeof steps;

export function computeAlertStep({ bundle, health, reported }: ComparedApp, { appRecords, timer }: AppReportContext): AlertStep {
  // An earlier release stored no `harm`. Such a record gets the current severity, so that an upgrade does not repeat an alert.
  const { harm = health.kind === "failed" ? health.harm : "down", clusters, isUnreported = false } = reported?.failure ?? {};
  const open = reported?.failure && { harm, clusters };
  const due = computeDesiredAlert(open, { bundle, health, settleMs: appRecords.rule.timing.settleMs, timer });
  // A failure that the rule has filtered out counts as new in each evaluation, because the rule may accept it later.
  const step = steps[isUnreported && due !== undefined ? "none" : getAlertSeverity(open)][getAlertSeverity(due)];
  return { step, due };
}

function getAlertSeverity(alert: Alert | undefined): AlertSeverity {
  if (alert === undefined) return "none";
  return alert.harm === "edited" ? "edited" : "down";
}

/** The change that reports the step; undefined if the step needs no message. */
export function detectAlertChange(
  compared: ComparedApp,
  { step, due }: AlertStep,
  context: AppReportContext,
): AppChange | undefined {
  const { health, before } = compared;
  if (step === "resolve" || step === "downgrade") return buildRecoveryChange(compared, step, context);
  // An alert stays open while Fleet does not show its failure, as during the rollout of a fix. No message is due then.
  if (due === undefined || health.kind !== "failed" || health.harm !== due.harm) return undefined;
  const isRepeated = hasFailedAgain(compared, health, context) && findUnrelatedChanges(compared, context).length === 0;
  if (step !== "keep" || isRepeated) return buildFailureChange(compared, { health, due }, context);
  if (!hasFailureWorsened(compared.reported?.failure ?? {}, toOpenFailure(compared, due, context))) return undefined;
  const change = buildFailureChange(compared, { health, due }, context);
  // When another cluster breaks, the apps of a shared alert reach their deadlines one after the other.
  const isShared =
    before !== undefined &&
    listUnsettledRecords(context.appRecords, before.stream).some((it) => it.identity.bundle !== before.record.identity.bundle);
  return { ...change, isUpdate: true, isWorse: due.harm === "down", timing: isShared ? "early" : "due" };
}

function toOpenFailure({ bundle }: ComparedApp, due: Alert, { appRecords, timer }: AppReportContext) {
  return { bundle, due, timing: appRecords.rule.timing, timer };
}

function buildRecoveryChange(compared: ComparedApp, step: "resolve" | "downgrade", context: AppReportContext): AppChange {
  const { bundle } = compared;
  const change = explainRecovery(newAppChange("AppRecovered", compared, context), compared, context);
  const after = { ...change.after, failure: undefined };
  if (step === "downgrade") {
    // Fleet's objects may not change again soon, so schedule the next evaluation here.
    context.timer.hasPassed(context.timer.now + 1_000);
    return { ...change, after, cause: "edited", details: { isStillEdited: true } };
  }
  // If only the confirmation of the commit is missing, waiting lets one message report that the fix is deployed.
  const isNearlyReady = bundle.phase === "deploying" && bundle.clusters().every((it) => it.okMs !== Infinity);
  return { ...change, after, timing: isNearlyReady ? "early" : "due" };
}

function hasOtherContent({ bundle, reported }: ComparedApp): boolean {
  return compareContentWith(reported?.failure?.stamp ?? "", bundle) !== "none";
}

/** True while a failed app is in the grace period of a newer change, which has not fixed its problem so far. */
export function mayFailAgain(compared: ComparedApp): boolean {
  const { bundle, health } = compared;
  return health.kind === "deploying" && bundle.problem !== undefined && hasOtherContent(compared);
}

/**
 * A change that leaves both the version and the error unchanged is not an update: its comment shows that the failure is
 * pre-existing.
 */
function hasFailedAgain(compared: ComparedApp, health: FailedHealth, context: AppReportContext): boolean {
  const { bundle, reported } = compared;
  const hasOtherVersion = () => bundle.changedBy !== "" && reported?.failure?.versions !== hashVersions(bundle, context);
  return hasOtherContent(compared) && (isCausedByLastChange(bundle, health) || hasOtherVersion());
}

/** True if the failure is not pre-existing, or began with the app's last change, which may be older than Fleet's commit. */
function isCausedByLastChange({ changedBy }: TargetBundle, { verdict: { failure } }: FailedHealth): boolean {
  return failure?.standingSinceMs === undefined || failure.causeCommit === changedBy;
}

/** The app's landings of this rollout, if they only affect clusters on which the app is healthy; otherwise none. */
function findUnrelatedChanges({ bundle }: ComparedApp, { getEntries, rollout }: AppReportContext): readonly Entry[] {
  const entries = getEntries(bundle.facts.name).filter(({ state }) => state.status === "open" || state.ms >= rollout.startedMs);
  return entries.every((it) => areChangedClustersHealthy(it, bundle)) ? entries : [];
}

export function buildFailureChange(
  compared: ComparedApp,
  { health, due }: { health: FailedHealth; due: Alert },
  context: AppReportContext,
): AppChange {
  const { bundle, reported, isNew } = compared;
  const { verdict } = health;
  const change = newAppChange("AppFailed", compared, context);
  const isAgain = hasOtherContent(compared);
  // Fleet shows no content while its Job fails. Without a fingerprint, the next change would be mistaken for the content that has
  // failed.
  const fingerprint =
    getContentFingerprint(bundle) ||
    (reported?.ran?.revision === bundle.facts.revision ? getContentFingerprint({ facts: reported.ran }) : "");
  const versions = hashVersions(bundle, context);
  const failure = {
    ...due,
    stamp: fingerprint,
    versions,
    cause: change.cause,
    ...computeExtent(toOpenFailure(compared, due, context), verdict),
  };
  // `isLater` means that no change of the app came with the failure, as when a node fails days after the deployment.
  const isLater = !isNew && !isAgain;
  const wasReported = reported?.failure?.harm === due.harm && reported.failure.isUnreported !== true;
  const isStillFailing = wasReported && isAgain && !isCausedByLastChange(bundle, health);
  return {
    ...change,
    ...(!isStillFailing && citeCulprits(change, { bundle, health, isLater }, context)),
    after: { ...change.after, failure, underWay: undefined, warning: undefined, isReduced: undefined },
    verdict,
    details: { ...(isLater && { isLater }), ...(isStillFailing && { isStillFailing }) },
  };
}

/** Narrows a failure's changes to those that the ledger blames. */
function citeCulprits(
  { changedBy }: AppChange,
  { bundle, health, isLater }: { bundle: TargetBundle; health: FailedHealth; isLater: boolean },
  { getEntries, rollout }: AppReportContext,
): Pick<AppChange, "entries" | "changedBy" | "timing"> {
  const changes = getEntries(bundle.facts.name);
  // The ledger blames no change while Fleet applies another commit, which takes seconds.
  const awaitsBlame =
    health.during === "anotherCommit" && rollout.failure === null && changes.some((it) => it.state.status === "open");
  return {
    // No change is to blame for a manual edit.
    entries: isLater && health.verdict.failure?.isOnlyModified === true ? [] : findCulprits(changes, bundle),
    // Fleet's commit is cited only in place of changes that the git host has not listed.
    changedBy: changes.some((it) => it.commit === changedBy) ? "" : changedBy,
    timing: awaitsBlame ? "early" : "due",
  };
}

/** Updates the record of an alert that stays open, without a message. */
export function refreshFailureRecord(
  compared: ComparedApp,
  failure: ReportedFailure,
  context: AppReportContext,
): ReportedFailure {
  const { bundle, health } = compared;
  const { step, due } = computeAlertStep(compared, context);
  if (due === undefined) return failure;
  const { clusters: _clusters, expected: previouslyExpected = [], ...kept } = failure;
  const isRetried = health.kind === "failed" && context.isForced && compareContentWith(failure.stamp, bundle) === "options";
  const unrelated = health.kind === "failed" ? findUnrelatedChanges(compared, context) : [];
  // The failing clusters keep the content that failed: in a forced sync, and when a change of other clusters has run.
  const hasSameContent =
    isRetried || (unrelated.length > 0 && unrelated.every((it) => getEntryHealthySinceMs(it, bundle) !== Infinity));
  const expected = previouslyExpected.filter((it) => isStillExpected(it, context));
  // `stamp` is "" if Fleet had not shown the content when the failure was reported.
  const updatesFingerprint = hasSameContent || (failure.stamp === "" && health.kind === "failed");
  return {
    ...kept,
    stamp: updatesFingerprint ? getContentFingerprint(bundle) || failure.stamp : failure.stamp,
    // These two steps need a message, so the recorded severity changes only with that message.
    harm: step === "escalate" || step === "downgrade" ? failure.harm : due.harm,
    ...(due.clusters && { clusters: due.clusters }),
    ...shrinkExtent(failure, toOpenFailure(compared, due, context)),
    ...(expected.length > 0 && { expected }),
  };
}

/** A shared alert expects an app until the app has failed or is healthy. A later failure of the app must page again. */
function isStillExpected(key: string, { appRecords, getBundle }: AppReportContext): boolean {
  const hasFailed = appRecords.byKey.get(key)?.record.failure !== undefined;
  const clusters = getBundle(key)?.clusters() ?? [];
  const isUnhealthy = clusters.some((it) => it.okMs === Infinity);
  return !hasFailed && isUnhealthy;
}
