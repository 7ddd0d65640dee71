import { type AppHealth, isOnlyEdited, healthOf } from "../../app/health.ts";
import { versionsByBundle } from "../../app/versions-on.ts";
import type { ToldApp } from "../../delivery/stream/told-apps.ts";
import { shortHash } from "../../fleet/short-hash.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { hasLeft, idOf } from "../../pull-requests/ledger.ts";
import { differenceOf, differenceOfStamps } from "../../verdict/bundles/bundle-difference.ts";
import type { BundleFacts, TargetBundle } from "../../verdict/rollout.ts";
import { readDigest, writeStamp } from "../../verdict/bundles/stamp.ts";
import type { AppEvent } from "../../event-schema/event-types.ts";
import { type AppChange, type AppPass, nextRecord, placeOf, recordOf } from "./app-pass.ts";
import type { RecordInStream } from "./app-records.ts";

/** One app as it is now, beside what the receiver knows of it. */
export interface ComparedApp {
  readonly bundle: TargetBundle;
  readonly health: AppHealth;
  readonly before: RecordInStream | undefined;
  /** The record in `before`, unless the app was removed. */
  readonly told: ToldApp | undefined;
  /** True if the bundle has other content than last ran well. */
  readonly isNew: boolean;
}

export function comparedAppOf(bundle: TargetBundle, pass: AppPass): ComparedApp {
  const before = recordOf({ bundle, pass });
  const told = before?.record.isGone === true ? undefined : before?.record;
  const health = healthOf(bundle, pass.rollout);
  return { bundle, health, before, told, isNew: hasNewContent(bundle, told?.ran) && !isOnlyForced({ bundle, told }, pass) };
}

/** True if the bundle differs from `ran`. While the digest is unknown, Fleet's ids say whether the change reaches this target. */
export function hasNewContent({ facts, changedBy }: TargetBundle, ran: BundleFacts | undefined): boolean {
  if (ran === undefined) return true;
  const difference = differenceOf(ran, facts);
  return difference === "unknown" ? changedBy !== "" : difference !== "none";
}

/** True if a forced sync explains all that differs from the content that ran. */
export function isOnlyForced({ bundle, told }: Pick<ComparedApp, "bundle" | "told">, pass: AppPass): boolean {
  if (!pass.isForced || told?.ran === undefined || told.underWay !== undefined) return false;
  const [files, filesBefore] = [bundle.facts, told.ran].map((it) => it.digest && readDigest(it.digest).files);
  return (files === undefined || files === filesBefore) && untoldEntries({ bundle, told }, pass).length === 0;
}

/** A text that identifies the bundle's content; "" while Fleet has not shown the content. */
export function stampOf({ facts: { revision, digest } }: Pick<TargetBundle, "facts">): string {
  return digest === undefined ? "" : writeStamp({ revision, ...readDigest(digest) });
}

/** How the bundle's content differs from that of an earlier `stampOf`. Content that is not known does not differ. */
export function differenceSince(stamp: string, bundle: TargetBundle): ReturnType<typeof differenceOfStamps> {
  const now = stampOf(bundle);
  return stamp === "" || now === "" ? "none" : differenceOfStamps(stamp, now);
}

/** The value for `ToldFailure.versions`. */
export function hashVersions({ facts }: TargetBundle, { rollout, ledger }: AppPass): string {
  const versions = versionsByBundle({ rollout, ledger: ledger() })(facts);
  return shortHash(versions.map((it) => it.version).join());
}

/** A change that is due, and that leaves the app's record as it is. Callers add what their event changes. */
export function changeTo(event: AppEvent, compared: ComparedApp, pass: AppPass): AppChange {
  const { bundle, before, isNew } = compared;
  const after = nextRecord(before, placeOf({ bundle, pass }));
  const entries = untoldEntries(compared, pass);
  const cause = causeOf(event, compared, entries);
  return { event, before, pass, after, cause, timing: "due", entries, changedBy: isNew ? unlistedCommit(bundle, pass) : "" };
}

/** The commit that has changed the bundle, unless the ledger knows its files and has found them to be about other apps. */
function unlistedCommit({ changedBy, facts }: TargetBundle, { stream }: AppPass): string {
  const isOfOthers = (it: Entry) => it.impact === "none" || it.bundles?.includes(facts.name) === false;
  return stream.ledger.entries.some((it) => it.commit === changedBy && isOfOthers(it)) ? "" : changedBy;
}

/** The landings that have changed the app since it last ran well, without those that were undone, or lost lines after trouble. */
function untoldEntries(
  { bundle, told }: Pick<ComparedApp, "bundle" | "told">,
  { entriesOf, targetBundles, rollout }: AppPass,
): readonly Entry[] {
  // A landing that is not matched to bundles counts for all apps that existed when it came.
  const isNewApp = told?.ran === undefined && targetBundles.byName.size > 1;
  const isArriving = ({ cameWith, state }: Entry) =>
    cameWith === bundle.changedBy || state.word === "open" || state.ms >= rollout.startedMs;
  const isOlderThanApp = (it: Entry) => isNewApp && it.bundles === undefined && !isArriving(it);
  const isThere = (it: Entry) => it.content === "whole" || (it.content !== "undone" && it.state.hasFailed !== true);
  return entriesOf(bundle.facts.name).filter(
    (it) => told?.landings.includes(idOf(it)) !== true && !hasLeft(it) && isThere(it) && !isOlderThanApp(it),
  );
}

/**
 * The value of `AppChange.cause`. Apps that no commit has changed fail for one reason if the same clusters show the same symptom.
 */
function causeOf(event: AppEvent, { bundle, health, isNew }: ComparedApp, entries: readonly Entry[]): string {
  if (event === "AppRecovered") return "";
  const ofChange = entries.map(idOf).join() || bundle.changedBy;
  if (event !== "AppFailed" && event !== "AppWarning") return ofChange;
  const troubled = bundle.clusters().filter((it) => it.symptom !== undefined);
  const isOfCapacity = event === "AppWarning" && troubled.length === 0;
  const concerned = isOfCapacity ? bundle.clusters().filter((it) => it.reduced !== undefined) : troubled;
  const symptoms = concerned.map(({ key, symptom }) => `${key} ${symptom}`);
  const cause = isNew ? ofChange : `on ${shortHash(symptoms.sort().join())}`;
  // An edit never shares an alert with an outage.
  const isEdit = health.kind === "failed" ? health.harm === "edited" : troubled.length > 0 && troubled.every(isOnlyEdited);
  return isEdit ? `${cause} edited` : cause;
}
