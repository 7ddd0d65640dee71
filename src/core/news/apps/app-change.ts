import { type AppHealth, type Failed, healthOf } from "../../app/health.ts";
import { slowFromMs } from "../../delivery/deciding/waiting.ts";
import { type ToldApp, type ToldFailure, isUnsettled } from "../../delivery/stream/told-apps.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { shortHash } from "../../fleet/short-hash.ts";
import { limits } from "../../limits.ts";
import { type Entry, hasLeft, idOf, isCertain } from "../../pull-requests/ledger.ts";
import { differenceOf, differenceOfStamps } from "../../rollout/bundle-difference.ts";
import { changesWithChild } from "../../rollout/parent-bundle.ts";
import type { BundleFacts, BundleOnCluster, Rollout, TargetBundle } from "../../rollout/rollout.ts";
import { readDigest, readStamp, writeStamp } from "../../rollout/stamp.ts";
import type { AppEvent } from "../../template/event-types.ts";
import { type AppChange, type AppPass, nextRecord } from "./app-pass.ts";
import type { Held } from "./held-apps.ts";

interface Subject {
  readonly bundle: TargetBundle;
  readonly health: AppHealth;
  readonly before: Held | undefined;
  /** The record in `before`, unless the app was removed. */
  readonly told: ToldApp | undefined;
  /** True if the bundle has other content than last ran well. */
  readonly isNew: boolean;
}

function subjectOf(bundle: TargetBundle, pass: AppPass): Subject {
  const before = pass.held.byBundle.get(bundle.facts.name);
  const told = before?.record.isGone === true ? undefined : before?.record;
  const health = healthOf(bundle, pass.rollout);
  return { bundle, health, before, told, isNew: hasNewContent(bundle, told?.ran) && !isOnlyForced({ bundle, told }, pass) };
}

/** What has happened to an app that is on the target; undefined if nothing has. */
export function changeOfApp(bundle: TargetBundle, pass: AppPass): AppChange | undefined {
  const subject = subjectOf(bundle, pass);
  const { told, health } = subject;
  if (subject.isNew && !pass.isAdmitted) return undefined;
  if (health.kind === "failed") return failureOfApp(subject, health, pass);
  if (health.kind === "ready") return successOfApp(subject, pass);
  return (
    (told?.failure && recoveryOfApp(subject, told.failure, pass)) || (subject.isNew ? progressOfApp(subject, pass) : undefined)
  );
}

/** The changes that may soon come for an app which has none yet. */
export function expectedOfApp(bundle: TargetBundle, pass: AppPass): readonly AppChange[] {
  if (bundle.phase === "ready") return [];
  const subject = subjectOf(bundle, pass);
  const { told, isNew } = subject;
  const expected = (event: AppEvent): AppChange => ({ ...changeTo(event, subject, pass), timing: "expected" });
  const isTroubled = isNew ? bundle.trouble !== undefined : bundle.clusters().some((it) => it.symptom !== undefined);
  const success = isNew && !isTroubled ? [expected(deployedEvent(pass))] : [];
  if (told?.failure !== undefined) return [...success, expected("AppRecovered")];
  return isTroubled ? [expected("AppFailed")] : success;
}

/** True if a parent folder's bundle only repeats the news of an app below it. A failure, its end and a new version are its own. */
export function isEchoOfChild({ event, before, after }: AppChange, { targetBundles: { byName } }: AppPass): boolean {
  const bundle = byName.get(after.identity.bundle);
  if (bundle === undefined || event === "AppFailed" || event === "AppRemoved" || (before && isUnsettled(before.record)))
    return false;
  return changesWithChild(bundle, byName) && isSameValue(before?.record.ran?.versions, bundle.facts.versions);
}

/** The record of an app that has no news, if it needs an update; otherwise undefined. */
export function refreshedRecord(bundle: TargetBundle, pass: AppPass): ToldApp | undefined {
  const { facts, phase, record } = bundle;
  const told = pass.held.byBundle.get(facts.name)?.record;
  if (told === undefined || told.isGone === true) return undefined;
  const { ran, failure } = told;
  const stillFails = failure !== undefined && healthOf(bundle, pass.rollout).kind === "failed";
  // The digest of a bundle that was found in trouble, or in the middle of a commit, shows only later.
  const isCurrent =
    (phase === "ready" && !hasNewContent(bundle, ran)) ||
    (ran?.revision === facts.revision && ran.digest === undefined) ||
    (facts.digest !== undefined && isOnlyForced({ bundle, told }, pass));
  if (!isCurrent && !stillFails) return undefined;
  const fields = {
    ...(isCurrent && { identity: pass.identityOf(record), ran: facts }),
    ...(isCurrent &&
      phase === "ready" &&
      failure === undefined &&
      told.underWay === undefined && { landings: pass.entriesOf(facts.name).map(idOf) }),
    ...(stillFails && {
      failure: spread(isRetried(failure, bundle, pass) ? { ...failure, stamp: stampOf(bundle) } : failure, bundle),
    }),
  };
  const isSame = Object.entries(fields).every(([name, value]) => isSameValue(value, told[name as keyof ToldApp]));
  return isSame ? undefined : { ...told, ...fields };
}

/** While the digest is not known, Fleet's ids say whether a new revision reaches this target. */
function hasNewContent({ facts, changedBy }: TargetBundle, ran: BundleFacts | undefined): boolean {
  if (ran === undefined) return true;
  const difference = differenceOf(ran, facts);
  return difference === "unknown" ? changedBy !== "" : difference !== "none";
}

/** True if a forced sync explains all that differs from the content that ran. */
function isOnlyForced({ bundle, told }: Pick<Subject, "bundle" | "told">, pass: AppPass): boolean {
  if (!pass.isForced || told?.ran === undefined || told.underWay !== undefined) return false;
  const [files, filesBefore] = [bundle.facts, told.ran].map((it) => it.digest && readDigest(it.digest).files);
  return (files === undefined || files === filesBefore) && untoldEntries({ bundle, told }, pass).length === 0;
}

/** True if a forced sync has only given Fleet another try at the content that failed. */
function isRetried({ stamp }: ToldFailure, bundle: TargetBundle, { isForced }: AppPass): boolean {
  return isForced && stamp !== "" && stampOf(bundle) !== "" && differenceOfStamps(stamp, stampOf(bundle)) === "options";
}

function changeTo(event: AppEvent, subject: Subject, pass: AppPass): AppChange {
  const { bundle, before, isNew } = subject;
  const after = nextRecord(before, { identity: pass.identityOf(bundle.record) });
  const entries = untoldEntries(subject, pass);
  const cause = causeOf(event, subject, entries);
  return { event, before, after, cause, timing: "due", entries, changedBy: isNew ? bundle.changedBy : "" };
}

/** The landings that have changed the app since it last ran well, without those that were undone, or lost lines after trouble. */
function untoldEntries({ bundle, told }: Pick<Subject, "bundle" | "told">, { entriesOf }: AppPass): readonly Entry[] {
  const isThere = (it: Entry) => it.content === "whole" || (it.content !== "undone" && it.state.hasFailed !== true);
  return entriesOf(bundle.facts.name).filter((it) => told?.landings.includes(idOf(it)) !== true && !hasLeft(it) && isThere(it));
}

function deployedEvent({ stream }: AppPass): AppEvent {
  return stream.apps?.rolledBackFrom ? "AppRolledBack" : "AppDeployed";
}

function successOfApp(subject: Subject, pass: AppPass): AppChange | undefined {
  const { bundle, told, isNew } = subject;
  if (!isNew && told?.failure === undefined && told?.underWay === undefined) return undefined;
  const event = !isNew && told?.failure !== undefined ? "AppRecovered" : deployedEvent(pass);
  const change = changeTo(event, subject, pass);
  const entries = pass.entriesOf(bundle.facts.name);
  const after = { ...change.after, ran: bundle.facts, landings: entries.map(idOf), failure: undefined, underWay: undefined };
  const left = entries.filter((it) => it.leftWith === pass.stream.apps?.rolledBackFrom);
  return {
    ...change,
    after,

    ...(event === "AppRolledBack" && { entries: left, changedBy: "" }),
  };
}

/** A failure ends once the clusters that failed run well, even if others still wait for the change. */
function recoveryOfApp(subject: Subject, failure: ToldFailure, pass: AppPass): AppChange | undefined {
  const { bundle } = subject;
  const clusters = bundle.clusters();
  const isWell = ({ key, okMs, symptom }: BundleOnCluster) =>
    failure.clusters?.includes(shortHash(key)) === false
      ? symptom === undefined
      : pass.alarm.passed(okMs + pass.held.rule.timing.settleMs);
  if (!bundle.isOnTarget || (failure.clusters === undefined && !bundle.isKnown) || !clusters.every(isWell)) return undefined;
  const change = changeTo("AppRecovered", subject, pass);
  // If only the confirmation of the commit is missing, one message can say that the fix is deployed.
  const isNearlyReady = bundle.phase === "deploying" && clusters.every((it) => it.okMs !== Infinity);
  return { ...change, after: { ...change.after, failure: undefined }, timing: isNearlyReady ? "early" : "due" };
}

/** A failure is news once, and again if a change of the app has failed too. */
function failureOfApp(subject: Subject, { verdict }: Failed, pass: AppPass): AppChange | undefined {
  const { bundle, told, isNew } = subject;
  const { standingSinceMs, hasOpenChange, causeCommit } = verdict.failure ?? {};
  const [stamp, former] = [stampOf(bundle), told?.failure];
  const isAgain =
    former !== undefined && former.stamp !== "" && stamp !== "" && differenceOfStamps(former.stamp, stamp) !== "none";
  // The verdict knows only the change of Fleet's commit. The app's own change may have come with an earlier one.
  const isOfChange = standingSinceMs === undefined || hasOpenChange === true || bundle.changedBy !== "";
  if (former !== undefined && former.isUnheard !== true && !(isAgain && isOfChange)) return undefined;
  const change = changeTo("AppFailed", subject, pass);
  const failure = spread({ stamp, cause: change.cause, clusters: former === undefined ? [] : former.clusters }, bundle);
  // Trouble that began before the newest change is that of an earlier one.
  const earlier = isAgain ? [] : pass.entriesOf(bundle.facts.name).filter((it) => it.cameWith === causeCommit);
  const suspects = earlier.length > 0 ? earlier : change.entries;
  return {
    ...change,
    after: { ...change.after, failure, underWay: undefined },
    entries: isNew || isAgain ? likeliestOf(suspects) : blamedEntries(subject, verdict, pass),
    verdict,
    details: isNew || isAgain ? {} : { isLater: true },
  };
}

function stampOf({ facts: { revision, digest } }: TargetBundle): string {
  return digest === undefined ? "" : writeStamp({ revision, ...readDigest(digest) });
}

/** The value of `AppChange.cause`. Apps that no commit has changed fail for one reason if the same clusters show the same symptom. */
function causeOf(event: AppEvent, { bundle, isNew }: Subject, entries: readonly Entry[]): string {
  if (event === "AppRecovered") return "";
  if (event !== "AppFailed" || isNew) return entries.map(idOf).join() || bundle.changedBy;
  const symptoms = bundle.clusters().flatMap(({ key, symptom }) => (symptom === undefined ? [] : `${key} ${symptom}`));
  return `on ${shortHash(symptoms.sort().join())}`;
}

/** Adds the clusters that fail now. A failure of none, or of very many, counts as that of all. */
function spread(failure: ToldFailure, bundle: TargetBundle): ToldFailure {
  const now = bundle.clusters().flatMap((it) => (it.status === "failed" ? shortHash(it.key) : []));
  const all = [...new Set([...(failure.clusters ?? []), ...now])];
  const isOfAll = failure.clusters === undefined || now.length === 0 || all.length > limits.listedClustersMax;
  const { clusters: _clusters, ...kept } = failure;
  return { ...kept, stamp: failure.stamp || stampOf(bundle), ...(!isOfAll && { clusters: all }) };
}

/** The newest change is to blame. Beside a landing in the app's own folder, a shared file is the less likely cause. */
function likeliestOf(entries: readonly Entry[]): readonly Entry[] {
  const newest = entries.filter((it) => it.cameWith === entries.at(-1)?.cameWith);
  return newest.some(isCertain) ? newest.filter(isCertain) : newest;
}

/** The app's last change, if the ledger blames it for trouble that came soon after its success. A person's edit is no change's fault. */
function blamedEntries({ bundle }: Subject, { failure }: Rollout, { entriesOf, targetBundles }: AppPass): readonly Entry[] {
  const isOwn = (it: Entry) => targetBundles.byName.size === 1 || it.bundles?.length === 1;
  if (failure?.isOnlyModified === true) return [];
  return likeliestOf(entriesOf(bundle.facts.name)).filter((it) => it.state.word === "failed" && isOwn(it));
}

/** Only a rule that asks for these events has them recorded. */
function progressOfApp(subject: Subject, pass: AppPass): AppChange | undefined {
  const { bundle, told } = subject;
  const { targetBundles, alarm } = pass;
  const { events } = pass.held.rule;
  const { revision: stamp, digest } = bundle.facts;
  const isCertainChange = targetBundles.isWritten && (digest !== undefined || bundle.record.digests === undefined);
  if (!isCertainChange || (told?.failure && (pass.isForced || readStamp(told.failure.stamp).revision === stamp)))
    return undefined;
  const verdict = subject.health.ofCommit;
  const said = told?.underWay?.stamp === stamp ? told.underWay.cause : undefined;
  const isSlow = events.has("AppWaiting") && verdict?.phase === "deploying" && alarm.passed(slowFromMs(verdict));
  const cause = (events.has("AppWaiting") && verdict?.causeId) || said || (isSlow ? "slow" : "");
  const event = cause === "" ? "AppDeploying" : "AppWaiting";
  if (cause === said || !events.has(event)) return undefined;
  const change = changeTo(event, subject, pass);
  const timing = event === "AppDeploying" && !targetBundles.isComplete ? "early" : "due";
  return { ...change, after: { ...change.after, underWay: { stamp, cause } }, timing, verdict };
}
