import { slowFromMs } from "../waiting.ts";
import { type ToldApp, isUnsettled } from "../../delivery/stream/told-apps.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { hasLeft, idOf } from "../../pull-requests/ledger.ts";
import { differenceOf } from "../../verdict/bundles/bundle-difference.ts";
import { changedWith, onlyFollowsChildren } from "../../verdict/bundles/parent-bundle.ts";
import type { Rollout, TargetBundle } from "../../verdict/rollout.ts";
import { readStamp } from "../../verdict/bundles/stamp.ts";
import type { AppEvent } from "../../event-schema/event-types.ts";
import { alertStepOf, changeOfAlert, mayFailAgain, refreshedFailure } from "./alert-change.ts";
import { type AppChange, type AppPass, placeOf, recordOf } from "./app-pass.ts";
import { type ComparedApp, changeTo, hasNewContent, isOnlyForced, stampOf, comparedAppOf } from "./compared-app.ts";
import { explainRecovery, isProblemReplaced } from "./recovery.ts";
import { changeOfCapacity, endOfWarning, mayWarn, warningOfApp } from "./warning-change.ts";
import { areAlikeFacts } from "../../verdict/bundles/parts.ts";
import { isReduced } from "../../app/health.ts";

/*
 * | what happens                                     | what follows                            | where                           |
 * |--------------------------------------------------|-----------------------------------------|---------------------------------|
 * | new content runs                                 | AppDeployed or AppRolledBack            | `successOfApp`                  |
 * | an app is edited by hand, and nothing is lacking | AppFailed with the harm "edited"        | alert-change.ts: open           |
 * | an app is down, or lacks a resource              | AppFailed with the harm "down"          | alert-change.ts: open, escalate |
 * | a fix fails too, or many more clusters fail      | AppFailed again                         | alert-change.ts: keep           |
 * | a workload goes down beside something lesser     | AppFailed again                         | alert-change.ts: keep           |
 * | the rollout of a fix hides a failure             | nothing; its alert stays open           | app/alert.ts                    |
 * | a failing app is healthy again, or only edited   | its alert ends                          | alert-change.ts: end, ease      |
 * | a revert brings back the content that ran        | AppRecovered, also after a warning      | recovery.ts                     |
 * | an app of a shared alert recovers, then fails    | an alert of its own                     | `isStillExpected` there         |
 * | Pods show a fault before the grace period ends   | AppWarning, once                        | warning-change.ts               |
 * | an app lacks Pods for long, and half still serve | AppWarning, once                        | `changeOfCapacity` there        |
 * | new content is on its way                        | AppDeploying, and AppWaiting if slow    | `progressOfApp`                 |
 * | the failure of Fleet's Job begins or ends        | an alert of the GitRepo, and of no app  | git-repo-failure.ts             |
 */

/** What has happened to an app that is on the target; undefined if nothing has. A pass reports only the first change found. */
export function changeOfApp(bundle: TargetBundle, pass: AppPass): AppChange | undefined {
  const compared = comparedAppOf(bundle, pass);
  if (compared.isNew && !pass.isAdmitted) return undefined;
  const alert = alertStepOf(compared, pass);
  return (
    successOfApp(compared, { endsAlert: alert.step === "end" }, pass) ??
    changeOfAlert(compared, alert, pass) ??
    warningOfApp(compared, pass) ??
    endOfWarning(compared, pass) ??
    changeOfCapacity(compared, pass) ??
    progressOfApp(compared, pass)
  );
}

/** The changes that may soon come for an app which has none yet. */
export function expectedOfApp(bundle: TargetBundle, pass: AppPass): readonly AppChange[] {
  if (bundle.phase === "ready") return [];
  const compared = comparedAppOf(bundle, pass);
  const { told, isNew } = compared;
  const hasSymptom = bundle.clusters().some((it) => it.symptom !== undefined);
  const isTroubled = isNew ? bundle.trouble !== undefined : hasSymptom;
  const likely: readonly (readonly [AppEvent, boolean])[] = [
    [deployedEvent(pass), isNew && !isTroubled],
    ["AppRecovered", told?.failure !== undefined || (!isNew && isProblemReplaced(compared, pass))],
    ["AppFailed", told?.failure === undefined ? isTroubled : mayFailAgain(compared)],
    ["AppWarning", (hasSymptom || isReduced(bundle)) && mayWarn(compared, pass)],
  ];
  return likely.flatMap(([event, isLikely]) => (isLikely ? { ...changeTo(event, compared, pass), timing: "expected" } : []));
}

const ownEvents = new Set<AppEvent>(["AppFailed", "AppWarning", "AppRecovered", "AppRemoved"]);

/**
 * True if the app only changes along with another: as the bundle of its parent folder, or by options that Fleet has set by
 * itself. A failure, a warning, a recovery, a removal or a new version is never such an echo.
 */
export function isEcho(change: AppChange): boolean {
  const { event, before, after, pass } = change;
  if (pass === undefined) return false;
  const { byName } = pass.targetBundles;
  const bundle = byName.get(after.identity.bundle);
  if (bundle === undefined || ownEvents.has(event) || (before && isUnsettled(before.record))) return false;
  const ran = before?.record.ran;
  if (onlyFollowsChildren(bundle, { before: ran, isChanged: changedWith(bundle, byName) })) return true;
  return hasOptionsFromFleet(change, bundle, pass) && isSameValue(ran?.versions, bundle.facts.versions);
}

/**
 * True if the bundle's options have changed in a rollout whose landings did not touch the bundle. Fleet does that itself: it
 * notes the resources that a bundle takes over from a removed bundle, and drops the note with the next commit.
 */
function hasOptionsFromFleet({ event, before, entries }: AppChange, bundle: TargetBundle, { stream, rollout }: AppPass): boolean {
  const ran = before?.record.ran;
  if (event !== "AppDeployed" || entries.length > 0 || ran === undefined || bundle.values !== undefined) return false;
  const isOfThisRollout = (it: Entry) => it.commit === rollout.key.commit && it.state.ms >= rollout.startedMs;
  return differenceOf(ran, bundle.facts) === "options" && stream.ledger.entries.some(isOfThisRollout);
}

/** The record of an app that has no news, if it needs an update; otherwise undefined. */
export function refreshedRecord(bundle: TargetBundle, pass: AppPass): ToldApp | undefined {
  const { facts, phase } = bundle;
  const told = recordOf({ bundle, pass })?.record;
  if (told === undefined || told.isGone === true) return undefined;
  const { ran, failure, warning, underWay } = told;
  // The digest of a bundle that was found in trouble, or in the middle of a commit, shows only later.
  const isCurrent =
    (phase === "ready" && !hasNewContent(bundle, ran)) ||
    (ran?.revision === facts.revision && ran.digest === undefined) ||
    (facts.digest !== undefined && isOnlyForced({ bundle, told }, pass));
  const isAtRest = isCurrent && phase === "ready" && (failure ?? underWay ?? warning) === undefined;
  const fields = {
    ...(isCurrent && { ...placeOf({ bundle, pass }), ran: facts }),
    ...(isAtRest && { landings: presentLandings(pass.entriesOf(facts.name)) }),
    ...(failure && { failure: refreshedFailure(comparedAppOf(bundle, pass), failure, pass) }),
    ...(warning?.stamp === "" && { warning: { ...warning, stamp: stampOf(bundle) } }),
  };
  const isSame = Object.entries(fields).every(([name, value]) =>
    name === "ran" ? areAlikeFacts(facts, ran) : isSameValue(value, told[name as keyof ToldApp]),
  );
  return isSame ? undefined : { ...told, ...fields };
}

/** The ids of the landings that Fleet's commit contains. A landing that was rolled back is news again when it returns. */
function presentLandings(entries: readonly Entry[]): readonly string[] {
  return entries.filter((it) => !hasLeft(it)).map(idOf);
}

export function deployedEvent({ stream }: AppPass): AppEvent {
  return stream.apps?.rolledBackFrom ? "AppRolledBack" : "AppDeployed";
}

/** The news of an app that is ready: its new content runs, its alert ends, or both. */
function successOfApp(compared: ComparedApp, { endsAlert }: { endsAlert: boolean }, pass: AppPass): AppChange | undefined {
  const { bundle, health, told, isNew } = compared;
  if (health.kind !== "ready") return undefined;
  // A revert or a rollback ends a problem with the content that ran before, which is not new.
  const isReplaced = isProblemReplaced(compared, pass);
  const endsWarning = isReplaced && told?.failure === undefined && told?.underWay === undefined;
  if (!(isNew || endsAlert || endsWarning || told?.underWay !== undefined)) return undefined;
  const isTakenBack = deployedEvent(pass) === "AppRolledBack" && isReplaced;
  const event = (endsAlert || endsWarning) && !isNew && !isTakenBack ? "AppRecovered" : deployedEvent(pass);
  const change = explainRecovery(changeTo(event, compared, pass), compared, pass);
  const entries = pass.entriesOf(bundle.facts.name);
  // If the alert outlasts this success, its end is no return to a former version.
  const failure = endsAlert ? undefined : told?.failure && { ...told.failure, versions: undefined };
  const ended = { underWay: undefined, warning: undefined, isReduced: undefined, failure };
  const after = { ...change.after, ran: bundle.facts, landings: presentLandings(entries), ...ended };
  const left = entries.filter((it) => it.leftWith === pass.stream.apps?.rolledBackFrom);
  return { ...change, after, ...(event === "AppRolledBack" && { entries: left, changedBy: "" }) };
}

/** AppDeploying or AppWaiting for an app whose new content is on its way. Each is recorded only if the rule asks for it. */
function progressOfApp(compared: ComparedApp, pass: AppPass): AppChange | undefined {
  const { bundle, health, told, isNew } = compared;
  if (!isNew || health.kind === "failed") return undefined;
  if (!isContentKnown(bundle, pass) || isRetryOfFailure(compared, pass)) return undefined;
  const stamp = bundle.facts.revision;
  const verdict = health.ofCommit;
  const reportedCause = told?.underWay?.stamp === stamp ? told.underWay.cause : undefined;
  const cause = causeOfWait(verdict, reportedCause, pass);
  const event = cause === "" ? "AppDeploying" : "AppWaiting";
  if (cause === reportedCause || !pass.appRecords.rule.events.has(event)) return undefined;
  const change = changeTo(event, compared, pass);
  const timing = event === "AppDeploying" && !pass.targetBundles.isComplete ? "early" : "due";
  return { ...change, after: { ...change.after, underWay: { stamp, cause } }, timing, verdict };
}

/** True once Fleet has written the Bundle. For a Bundle with variants, the digest of this target's variants must be known too. */
function isContentKnown({ facts, record }: TargetBundle, { targetBundles }: AppPass): boolean {
  return targetBundles.isWritten && (facts.digest !== undefined || record.digests === undefined);
}

/** True if Fleet only tries the failed content again: after a forced sync, or with the same revision. */
function isRetryOfFailure({ bundle, told }: ComparedApp, { isForced }: AppPass): boolean {
  if (told?.failure === undefined) return false;
  return isForced || readStamp(told.failure.stamp).revision === bundle.facts.revision;
}

/** Why the app's rollout takes long: a fault of Pods, or else the cause that was reported, or else "slow". "" if it does not. */
function causeOfWait(verdict: Rollout | undefined, reportedCause: string | undefined, { appRecords, alarm }: AppPass): string {
  if (!appRecords.rule.events.has("AppWaiting")) return reportedCause ?? "";
  const isSlow = verdict?.phase === "deploying" && alarm.passed(slowFromMs(verdict));
  return verdict?.causeId || reportedCause || (isSlow ? "slow" : "");
}
