import { type AppHealth, isOnlyEdited, computeAppHealth } from "../../app/health.ts";
import { createVersionFinder } from "../../app/bundle-versions.ts";
import type { ReportedAppRecord } from "../../delivery/stream/reported-apps.ts";
import { toShortHash } from "../../fleet/short-hash.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { isEntryAbsent, getEntryId } from "../../pull-requests/ledger.ts";
import { compareBundleFacts, compareBundleRevisions } from "../../verdict/bundles/bundle-difference.ts";
import type { BundleFacts } from "../../verdict/bundles/facts.ts";
import type { TargetBundle } from "../../verdict/rollout.ts";
import { parseDigest, serializeBundleRevision } from "../../verdict/bundles/bundle-revision.ts";
import type { AppEvent } from "../../event-schema/event-types.ts";
import {
  type AppChange,
  type AppReportContext,
  buildNextRecord,
  getIdentityFields,
  findAppRecord,
} from "./app-report-context.ts";
import type { RecordInStream } from "./app-records.ts";

/** The current state of one app, together with what was last reported to the receiver. */
export interface ComparedApp {
  readonly bundle: TargetBundle;
  readonly health: AppHealth;
  readonly before: RecordInStream | undefined;
  /** The record in `before`, unless the app was removed. */
  readonly reported: ReportedAppRecord | undefined;
  /** True if the bundle's content differs from the content that was last healthy, and not only by a forced sync. */
  readonly isNew: boolean;
}

export function compareApp(bundle: TargetBundle, context: AppReportContext): ComparedApp {
  const before = findAppRecord({ bundle, context });
  const reported = before?.record.isGone === true ? undefined : before?.record;
  const health = computeAppHealth(bundle, context.rollout);
  return {
    bundle,
    health,
    before,
    reported,
    isNew: hasNewContent(bundle, reported?.ran) && !isOnlyForced({ bundle, reported }, context),
  };
}

/**
 * True if the bundle differs from `ran`. While the digest is unknown, Fleet's ids determine whether the change affects this
 * target.
 */
export function hasNewContent({ facts, changedBy }: TargetBundle, ran: BundleFacts | undefined): boolean {
  if (ran === undefined) return true;
  const difference = compareBundleFacts(ran, facts);
  return difference === "unknown" ? changedBy !== "" : difference !== "none";
}

/** True if a forced sync explains all that differs from the content that ran. */
export function isOnlyForced({ bundle, reported }: Pick<ComparedApp, "bundle" | "reported">, context: AppReportContext): boolean {
  if (!context.isForced || reported?.ran === undefined || reported.underWay !== undefined) return false;
  const [files, filesBefore] = [bundle.facts, reported.ran].map((it) => it.digest && parseDigest(it.digest).files);
  return (files === undefined || files === filesBefore) && listUnreportedEntries({ bundle, reported }, context).length === 0;
}

/** A string that identifies the bundle's content; "" while Fleet has not shown the content. */
export function getContentFingerprint({ facts: { revision, digest } }: Pick<TargetBundle, "facts">): string {
  return digest === undefined ? "" : serializeBundleRevision({ revision, ...parseDigest(digest) });
}

/** How the bundle's content differs from an earlier `getContentFingerprint`. Unknown content counts as equal. */
export function compareContentWith(fingerprint: string, bundle: TargetBundle): ReturnType<typeof compareBundleRevisions> {
  const now = getContentFingerprint(bundle);
  return fingerprint === "" || now === "" ? "none" : compareBundleRevisions(fingerprint, now);
}

/** The value for `ReportedFailure.versions`. */
export function hashVersions({ facts }: TargetBundle, { rollout, ledger }: AppReportContext): string {
  const versions = createVersionFinder({ rollout, ledger: ledger() })(facts);
  return toShortHash(versions.map((it) => it.version).join());
}

/** A change that is due, and that leaves the app's record as it is. Callers add what their event changes. */
export function newAppChange(event: AppEvent, compared: ComparedApp, context: AppReportContext): AppChange {
  const { bundle, before, isNew } = compared;
  const after = buildNextRecord(before, getIdentityFields({ bundle, context }));
  const entries = listUnreportedEntries(compared, context);
  const cause = computeCauseKey(event, compared, entries);
  return {
    event,
    before,
    context,
    after,
    cause,
    timing: "due",
    entries,
    changedBy: isNew ? getCommitToCite(bundle, context) : "",
  };
}

/** The commit that has changed the bundle; "" if the ledger shows that the commit's files only affect other apps. */
function getCommitToCite({ changedBy, facts }: TargetBundle, { stream }: AppReportContext): string {
  const affectsOnlyOthers = (it: Entry) => it.impact === "none" || it.bundles?.includes(facts.name) === false;
  return stream.ledger.entries.some((it) => it.commit === changedBy && affectsOnlyOthers(it)) ? "" : changedBy;
}

/**
 * The landings that have changed the app since it was last healthy, except those that were undone, or lost lines after a failure.
 */
function listUnreportedEntries(
  { bundle, reported }: Pick<ComparedApp, "bundle" | "reported">,
  { getEntries, targetBundles, rollout }: AppReportContext,
): readonly Entry[] {
  // A landing that is not matched to bundles counts for all apps that existed when it came. In a GitRepo of one bundle no landing
  // is matched, and all of them count for that bundle.
  const isNewApp = reported?.ran === undefined && targetBundles.byName.size > 1;
  const isArriving = ({ introducedBy, state }: Entry) =>
    introducedBy === bundle.changedBy || state.status === "open" || state.ms >= rollout.startedMs;
  const isOlderThanApp = (it: Entry) => isNewApp && it.bundles === undefined && !isArriving(it);
  const isPresent = (it: Entry) => it.content === "whole" || (it.content !== "undone" && it.state.hasFailed !== true);
  return getEntries(bundle.facts.name).filter(
    (it) => reported?.landings.includes(getEntryId(it)) !== true && !isEntryAbsent(it) && isPresent(it) && !isOlderThanApp(it),
  );
}

/**
 * The value of `AppChange.cause`. Apps that no commit has changed fail for one reason if the same clusters show the same symptom.
 */
function computeCauseKey(event: AppEvent, { bundle, health, isNew }: ComparedApp, entries: readonly Entry[]): string {
  if (event === "AppRecovered") return "";
  const changeKey = entries.map(getEntryId).join() || bundle.changedBy;
  if (event !== "AppFailed" && event !== "AppWarning") return changeKey;
  const unhealthy = bundle.clusters().filter((it) => it.symptom !== undefined);
  const isAboutUnavailablePods = event === "AppWarning" && unhealthy.length === 0;
  const affected = isAboutUnavailablePods ? bundle.clusters().filter((it) => it.reduced !== undefined) : unhealthy;
  const symptoms = affected.map(({ key, symptom }) => `${key} ${symptom}`);
  const cause = isNew ? changeKey : `on ${toShortHash(symptoms.sort().join())}`;
  // A manual edit never shares an alert with an outage.
  const isEdit = health.kind === "failed" ? health.harm === "edited" : unhealthy.length > 0 && unhealthy.every(isOnlyEdited);
  return isEdit ? `${cause} edited` : cause;
}
