import { type Alert, dueAlert } from "../../app/alert.ts";
import { findCulprits } from "../../app/changes.ts";
import type { Failed } from "../../app/health.ts";
import type { ToldFailure } from "../../delivery/stream/told-apps.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { TargetBundle } from "../../verdict/rollout.ts";
import type { AppChange, AppPass } from "./app-pass.ts";
import { unsettledIn } from "./app-records.ts";
import { type ComparedApp, changeTo, differenceSince, hashVersions, stampOf } from "./compared-app.ts";
import { explainRecovery } from "./recovery.ts";
import { isWellOnOwnClusters, ownOkMs } from "../../pull-requests/own-clusters.ts";
import { extentOf, isWorse, shrunkExtent } from "../../app/extent.ts";

/**
 * The difference between the alert that the receiver has open (the rows) and the one that should be open (the columns).
 *
 * - open: AppFailed. Its `harm` lets a pager leave edits out.
 * - escalate: AppFailed under a key of its own, so that the alert of the edit does not hide the outage (alert-keys.ts).
 * - keep: AppFailed again if a further change has failed, if a new version still fails, or if the failure is worse
 *   (app/extent.ts). Otherwise nothing.
 * - ease: the outage ends. The edit that is left opens its alert in the next pass.
 * - end: the app was seen healthy. If it has new content, its success ends the alert; otherwise AppRecovered does.
 */
const steps = {
  none: { none: "nothing", edited: "open", down: "open" },
  edited: { none: "end", edited: "keep", down: "escalate" },
  down: { none: "end", edited: "ease", down: "keep" },
} as const;

export interface AlertStep {
  readonly step: (typeof steps)[Level][Level];
  readonly due: Alert | undefined;
}

type Level = keyof typeof steps;

export function alertStepOf({ bundle, health, told }: ComparedApp, { appRecords, alarm }: AppPass): AlertStep {
  // An earlier version stored no `harm`. Such a record gets the present harm, so that an upgrade repeats no alert.
  const { harm = health.kind === "failed" ? health.harm : "down", clusters, isUnreported = false } = told?.failure ?? {};
  const open = told?.failure && { harm, clusters };
  const due = dueAlert(open, { bundle, health, settleMs: appRecords.rule.timing.settleMs, alarm });
  // A failure that the rule has filtered out counts as new in each pass, because the rule may accept it later.
  const step = steps[isUnreported && due !== undefined ? "none" : levelOf(open)][levelOf(due)];
  return { step, due };
}

function levelOf(alert: Alert | undefined): Level {
  if (alert === undefined) return "none";
  return alert.harm === "edited" ? "edited" : "down";
}

/** The change that takes the step; undefined if the step needs no message. */
export function changeOfAlert(compared: ComparedApp, { step, due }: AlertStep, pass: AppPass): AppChange | undefined {
  const { health, before } = compared;
  if (step === "end" || step === "ease") return recoveryOf(compared, step, pass);
  // An alert stays open while Fleet does not show its failure, as during the rollout of a fix. No message is due then.
  if (due === undefined || health.kind !== "failed" || health.harm !== due.harm) return undefined;
  const isRepeated = hasFailedAgain(compared, health, pass) && changesBesideFailure(compared, pass).length === 0;
  if (step === "keep" && !isRepeated && !isWorse(compared.told?.failure ?? {}, failingIn(compared, due, pass))) return undefined;
  const change = failureOf(compared, { health, due }, pass);
  if (step !== "keep" || isRepeated) return change;
  // When a further cluster breaks, the apps of a shared alert reach their deadlines one after the other.
  const isShared =
    before !== undefined &&
    unsettledIn(pass.appRecords, before.stream).some((it) => it.identity.bundle !== before.record.identity.bundle);
  return { ...change, isUpdate: true, isWorse: due.harm === "down", timing: isShared ? "early" : "due" };
}

function failingIn({ bundle }: ComparedApp, due: Alert, { appRecords, alarm }: AppPass) {
  return { bundle, due, timing: appRecords.rule.timing, alarm };
}

function recoveryOf(compared: ComparedApp, step: "end" | "ease", pass: AppPass): AppChange {
  const { bundle } = compared;
  const change = explainRecovery(changeTo("AppRecovered", compared, pass), compared, pass);
  const after = { ...change.after, failure: undefined };
  if (step === "ease") {
    // Nothing in Fleet may change soon, so the next pass is asked for here.
    pass.alarm.passed(pass.alarm.now + 1_000);
    return { ...change, after, cause: "edited", details: { isStillEdited: true } };
  }
  // If only the confirmation of the commit is missing, one message can say that the fix is deployed.
  const isNearlyReady = bundle.phase === "deploying" && bundle.clusters().every((it) => it.okMs !== Infinity);
  return { ...change, after, timing: isNearlyReady ? "early" : "due" };
}

function hasOtherContent({ bundle, told }: ComparedApp): boolean {
  return differenceSince(told?.failure?.stamp ?? "", bundle) !== "none";
}

/** True while a failed app is in the grace period of a further change, which has not ended its trouble so far. */
export function mayFailAgain(compared: ComparedApp): boolean {
  const { bundle, health } = compared;
  return health.kind === "deploying" && bundle.trouble !== undefined && hasOtherContent(compared);
}

/** A change that leaves both the version and the error as they were is no update: its comment says that the failure is older. */
function hasFailedAgain(compared: ComparedApp, health: Failed, pass: AppPass): boolean {
  const { bundle, told } = compared;
  const hasOtherVersion = () => bundle.changedBy !== "" && told?.failure?.versions !== hashVersions(bundle, pass);
  return hasOtherContent(compared) && (isCausedByLastChange(bundle, health) || hasOtherVersion());
}

/** The app's last change may have come with an earlier commit than Fleet's. */
function isCausedByLastChange({ changedBy }: TargetBundle, { verdict: { failure } }: Failed): boolean {
  return failure?.standingSinceMs === undefined || failure.causeCommit === changedBy;
}

/** The app's landings of this rollout, if they have only touched clusters on which the app is well; otherwise none. */
function changesBesideFailure({ bundle }: ComparedApp, { entriesOf, rollout }: AppPass): readonly Entry[] {
  const entries = entriesOf(bundle.facts.name).filter(({ state }) => state.word === "open" || state.ms >= rollout.startedMs);
  return entries.every((it) => isWellOnOwnClusters(it, bundle)) ? entries : [];
}

export function failureOf(compared: ComparedApp, { health, due }: { health: Failed; due: Alert }, pass: AppPass): AppChange {
  const { bundle, told, isNew } = compared;
  const { verdict } = health;
  const [change, isAgain] = [changeTo("AppFailed", compared, pass), hasOtherContent(compared)];
  // Fleet shows no content while its Job fails. Without a stamp, the next change would be taken for the content that has failed.
  const stamp = stampOf(bundle) || (told?.ran?.revision === bundle.facts.revision ? stampOf({ facts: told.ran }) : "");
  const versions = hashVersions(bundle, pass);
  const failure = { ...due, stamp, versions, cause: change.cause, ...extentOf(failingIn(compared, due, pass), verdict) };
  const isLater = !isNew && !isAgain;
  const wasReported = told?.failure?.harm === due.harm && told.failure.isUnreported !== true;
  const isStillFailing = wasReported && isAgain && !isCausedByLastChange(bundle, health);
  return {
    ...change,
    ...(!isStillFailing && citeCulprits(change, { bundle, health, isLater }, pass)),
    after: { ...change.after, failure, underWay: undefined, warning: undefined, isReduced: undefined },
    verdict,
    details: { ...(isLater && { isLater }), ...(isStillFailing && { isStillFailing }) },
  };
}

/** Narrows a failure's changes to those that the ledger blames. */
function citeCulprits(
  { changedBy }: AppChange,
  { bundle, health, isLater }: { bundle: TargetBundle; health: Failed; isLater: boolean },
  { entriesOf, rollout }: AppPass,
): Pick<AppChange, "entries" | "changedBy" | "timing"> {
  const changes = entriesOf(bundle.facts.name);
  // The ledger blames nobody while Fleet applies a further commit, which takes seconds.
  const awaitsBlame =
    health.during === "anotherCommit" && rollout.failure === null && changes.some((it) => it.state.word === "open");
  return {
    // A person's edit is no change's fault.
    entries: isLater && health.verdict.failure?.isOnlyModified === true ? [] : findCulprits(changes, bundle),
    // Fleet's commit stands in only for changes that the git host has not listed.
    changedBy: changes.some((it) => it.commit === changedBy) ? "" : changedBy,
    timing: awaitsBlame ? "early" : "due",
  };
}

/** The record of an alert that stays open, brought up to date without a message. */
export function refreshedFailure(compared: ComparedApp, failure: ToldFailure, pass: AppPass): ToldFailure {
  const { bundle, health } = compared;
  const { step, due } = alertStepOf(compared, pass);
  if (due === undefined) return failure;
  const { clusters: _clusters, expected: formerlyExpected = [], ...kept } = failure;
  const isRetried = health.kind === "failed" && pass.isForced && differenceSince(failure.stamp, bundle) === "options";
  const beside = health.kind === "failed" ? changesBesideFailure(compared, pass) : [];
  // The failing clusters keep the content that failed: in a forced sync, and when a change of other clusters has run.
  const hasSameContent = isRetried || (beside.length > 0 && beside.every((it) => ownOkMs(it, bundle) !== Infinity));
  const expected = formerlyExpected.filter((it) => isStillExpected(it, pass));
  return {
    ...kept,
    stamp:
      hasSameContent || (failure.stamp === "" && health.kind === "failed") ? stampOf(bundle) || failure.stamp : failure.stamp,
    harm: step === "escalate" || step === "ease" ? failure.harm : due.harm,
    ...(due.clusters && { clusters: due.clusters }),
    ...shrunkExtent(failure, failingIn(compared, due, pass)),
    ...(expected.length > 0 && { expected }),
  };
}

/** A shared alert expects an app until the app has failed or is healthy. A later failure of the app must page somebody. */
function isStillExpected(key: string, { appRecords, bundleOf }: AppPass): boolean {
  const hasFailed = appRecords.byKey.get(key)?.record.failure !== undefined;
  const clusters = bundleOf(key)?.clusters() ?? [];
  return !hasFailed && clusters.some((it) => it.okMs === Infinity);
}
