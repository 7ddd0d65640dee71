import { type FailedApp, listFailedApps } from "../../app/health.ts";
import type { AppName } from "../../fleet/record.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { stripAppVersion } from "../../message/sentences/app-text.ts";
import { findBundlesContainingFiles } from "../../pull-requests/bundle-folders.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import {
  type Ledger,
  isEntryAbsent,
  getEntryId,
  isEntryOpen,
  sharesBundle,
  withEntryDetails,
  mapEntries,
} from "../../pull-requests/ledger.ts";
import { findEntryUnreadableBundles, findUnwrittenBundles } from "../../pull-requests/unwritten-bundles.ts";
import { setEntryState } from "../../pull-requests/transitions.ts";
import type { BundleChange, RolloutChanges } from "../../verdict/bundles/bundle-changes.ts";
import type { NamedApp, NamedApps } from "../../verdict/bundles/named-apps.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { confirmImageChanges } from "../../verdict/bundles/running-images.ts";
import { isPartlyApplied } from "../../verdict/bundles/target-bundles.ts";
import type { MessageParams } from "../context.ts";
import { listFailingBundleNames, nameAppsWithClusters } from "./name-apps.ts";
import { findUnhealthyBundle } from "./entry-cause.ts";
import { getRolloutChanges } from "./since-last-run.ts";
import type { AffectedClusterFilter } from "./app-clusters.ts";
import type { LedgerContext } from "./evaluate-entries.ts";

// A comment or a per-app status names the apps of a change with their versions, such as `shop` 1.2. Fleet shows only the current
// versions, so each entry stores its own in `details.apps`. They follow Fleet while the entry is open, but must not take the
// version of a later change: if #12 deploys `shop` 1.2 and #14 then deploys 1.3, #12 must not name 1.3.

type Sources = Pick<MessageParams, "rollout" | "ledger" | "journal">;

/**
 * Records the apps of each pull request until it has its outcome, and of each push if `namesPushes`. `before` is the ledger
 * before this evaluation.
 */
export function recordEntryApps(
  before: Ledger,
  sources: Sources & Pick<LedgerContext, "stream" | "now">,
  namesPushes = false,
): Ledger {
  const { ledger, rollout, stream } = sources;
  return mapEntries(ledger, (entry) => {
    const isNamed = (entry.number !== 0 || namesPushes) && entry.impact !== "none" && !isEntryAbsent(entry);
    if (!isNamed) return entry;
    if (hasEarlierOutcome(entry, before, rollout))
      return entry.version > stream.reportedVersion ? recordAppsLate(entry, sources) : entry;
    if (entry.details.apps !== undefined) {
      if (mustKeepApps(entry, before)) return entry;
      if (isStillFailed(entry, before)) return addNewlyFailedApps(entry, before, sources);
      if (areVersionsHidden(entry, rollout)) return entry;
    }
    return recordApps(entry, { bundles: selectBundlesToName(entry, rollout), before }, sources);
  });
}

/** True if the entry got its final state before this evaluation, or with another commit than Fleet's current one. */
function hasEarlierOutcome({ state, version }: Entry, before: Ledger, { key }: Rollout): boolean {
  return !isEntryOpen(state) && (version <= before.version || state.commit !== key.commit);
}

/**
 * Records the apps of an entry whose commit arrived and ran while the git host was unavailable. Fleet shows only the versions of
 * a later commit by now, so the apps get none.
 */
function recordAppsLate(entry: Entry, sources: Sources): Entry {
  const { rollout } = sources;
  if (entry.details.apps !== undefined || entry.state.commit === rollout.key.commit) return entry;
  const bundles = listChangedBundles(entry, rollout);
  if (bundles.length === 0 || bundles.some((it) => rollout.targetBundles?.byName.has(it) !== true)) return entry;
  const apps = nameAppsWithClusters({ bundles, changes: undefined, places: entry.places }, sources);
  return withEntryDetails(entry, { apps: { ...apps, commit: entry.state.commit, listed: apps.listed.map(stripAppVersion) } });
}

function mustKeepApps({ content, state, version, details, bundles }: Entry, before: Ledger): boolean {
  // A change that left every bundle unchanged still belongs to the apps that contain its files.
  if (bundles?.length === 0) return true;
  // A landing that undoes this change can bring back an app that the change removed, or remove an app that it added.
  if (content === "undone" && state.status !== "changed") return true;
  // An upgrade of Signalman must not rewrite the status of a failure only because an app's name is different now.
  return state.status !== "open" && version <= before.version && isLegacyData(details.apps);
}

/** True if the entry had failed before this evaluation, and has had no new state since. */
function isStillFailed({ commit, number, state, version }: Entry, before: Ledger): boolean {
  const previous = before.entries.find((it) => it.commit === commit && it.number === number);
  return state.status === "failed" && previous?.state.status === "failed" && version <= before.version;
}

/** Fleet's Job for a later commit briefly hides the versions of an open entry's apps. */
function areVersionsHidden({ state, pendingMatch }: Entry, { targetBundles }: Rollout): boolean {
  return isEntryOpen(state) && pendingMatch === undefined && targetBundles?.isWritten === false;
}

/** The bundles whose apps the entry names. For a change with a problem, those are only the bundles that have the problem. */
function selectBundlesToName(entry: Entry, rollout: Rollout): readonly string[] {
  const { status, jobError, by } = entry.state;
  // The change broke Fleet's Job.
  if (status === "failed" && jobError !== undefined) return findEntryUnreadableBundles(entry, rollout);
  const own = listChangedBundles(entry, rollout);
  // The Job failed halfway, and blocks only the bundles that it did not write.
  const unwritten = jobError === undefined ? undefined : findUnwrittenBundles(entry, rollout);
  if (unwritten?.length && isPartlyApplied(rollout)) return unwritten;
  const selectOwnAmong = (names: readonly (string | undefined)[]) =>
    own.some((it) => names.includes(it)) ? own.filter((it) => names.includes(it)) : undefined;
  // The change fails, or is blocked by a failure that is not attributed to another landing.
  if (status === "failed" || (status === "heldUp" && by === undefined))
    return selectOwnAmong(listFailingBundleNames(rollout)) ?? selectOwnAmong(listFailedApps(rollout).map((it) => it.name)) ?? own;
  const hasFailingPods = status === "open" && entry.details.cause?.podFault !== undefined;
  return hasFailingPods ? (selectOwnAmong([findUnhealthyBundle(entry, rollout)?.facts.name]) ?? own) : own;
}

/** A comment lists this many of the apps that have failed. */
const failedAppsMax = 20;

function recordApps(entry: Entry, { bundles, before }: { bundles: readonly string[]; before: Ledger }, sources: Sources): Entry {
  const { status } = entry.state;
  const ownChanges = correctByRunningImages(entry, sources);
  // A replaced change shows the version that a later change deployed instead.
  const changes = (status === "changed" ? getRolloutChanges(sources) : undefined) ?? ownChanges ?? getRolloutChanges(sources);
  const getPreviousName = (bundle: string) => findRemovedAppName(bundle, { entry, before });
  const listedMax = status === "failed" ? failedAppsMax : undefined;
  const located = nameAppsWithClusters({ bundles, changes, getPreviousName, listedMax, ...getClusterFilter(entry) }, sources);
  // An app that a later change has removed has no cluster left from which its stages could be read.
  const isGone = bundles.length > 0 && bundles.every((it) => sources.rollout.targetBundles?.byName.has(it) !== true);
  const on = located.on ?? (isGone ? entry.details.apps?.on : undefined);
  const current = keepPreviousWording(on === undefined ? located : { ...located, on }, entry, before);
  const hasLaterVersion = status !== "changed" && (wasEditedAfterRunning(entry) || isChangedAgainLater(entry, sources));
  const apps = hasLaterVersion ? removeLaterVersions(current, entry) : current;
  return isSameValue([apps, ownChanges], [entry.details.apps, entry.details.changes])
    ? entry
    : withEntryDetails(entry, { apps, ...(ownChanges && { changes: ownChanges }) });
}

function wasEditedAfterRunning({ state, content }: Entry): boolean {
  return state.changedSince !== undefined || (state.wasDeployed === true && content !== "whole");
}

/**
 * Keeps each app's `keepsVersion` as it was at the entry's first outcome. After that, the rollout's changes may belong to later
 * commits, and do not show whether this entry changed a version.
 */
function keepPreviousWording(apps: NamedApps, entry: Entry, { entries }: Ledger): NamedApps {
  const previous = entries.find((it) => getEntryId(it) === getEntryId(entry) && it.state.status !== "open")?.details.apps;
  const applyWording = ({ keepsVersion: _keepsVersion, ...app }: NamedApp): NamedApp =>
    previous?.listed.some((it) => it.bundle === app.bundle && it.keepsVersion) ? { ...app, keepsVersion: true } : app;
  return previous === undefined ? apps : { ...apps, listed: apps.listed.map(applyWording) };
}

function getClusterFilter({ places, state: { status, jobError, wait }, details }: Entry): AffectedClusterFilter {
  if (jobError !== undefined) return { places };
  if (status === "failed" || status === "heldUp") return { places, only: "failing" };
  return { places, only: status === "open" && (wait ?? details.cause?.podFault) !== undefined ? "unready" : undefined };
}

/** The apps of one change fail within seconds of each other. All but the first are reported together, after this delay. */
const moreAppsDelayMs = 15_000;

export function listMoreAppsDueMs({ entries }: Ledger): readonly number[] {
  return entries.flatMap(({ state, bundles = [] }) =>
    state.status === "failed" && bundles.length > 1 ? state.ms + moreAppsDelayMs : [],
  );
}

/**
 * Adds newly failed apps and stages to a failed entry, which is then reported again. An app that was fixed since stays listed.
 */
function addNewlyFailedApps(entry: Entry, before: Ledger, sources: Sources & { readonly now: number }): Entry {
  const { rollout, ledger, now } = sources;
  const { state } = entry;
  const { apps } = entry.details;
  const named = apps?.listed.flatMap((it) => it.bundle || []) ?? [];
  const failing = listFailedApps(rollout)
    .filter((it) => hasBroken(entry, it, ledger))
    .map((it) => it.name);
  // An entry without a list of bundles stands for the whole GitRepo, so the failure of its rollout counts.
  const isStillFailing =
    failing.length > 0 || (entry.bundles === undefined && state.commit === rollout.key.commit && rollout.phase === "failed");
  const mayAddApps = now >= state.ms + moreAppsDelayMs;
  const next = recordApps(entry, { bundles: [...new Set([...named, ...(mayAddApps ? failing : [])])], before }, sources);
  const addedCount = countApps(next.details.apps) - countApps(apps);
  const reportAgain = () => setEntryState(next, { ...state, ms: now }, ledger.version + 1);
  if (addedCount > 0) return reportAgain();
  if (addedCount < 0) return entry;
  const [previousLocation, location] = [apps?.on, next.details.apps?.on];
  // An upgrade of Signalman must not rewrite a failure only because it can name the stage now.
  if (previousLocation === undefined && location !== undefined) return entry;
  const hasNewStage = location?.stages.some((it) => previousLocation?.stages.includes(it) !== true) === true;
  if (isStillFailing && hasNewStage) return reportAgain();
  // Nothing new is reported. The same apps are refreshed while Fleet still has the commit that failed.
  return state.commit === rollout.key.commit ? next : entry;
}

function countApps(apps: NamedApps | undefined): number {
  return (apps?.listed.length ?? 0) + (apps?.more ?? 0);
}

/** True if the app fails, the entry is its last change, and that change has never been healthy there. */
function hasBroken(entry: Entry, { name, bundle, during }: FailedApp, { entries }: Ledger): boolean {
  const lastChange = entries.findLast((it) => it.bundles?.includes(name) === true && !isEntryAbsent(it));
  const isLast = entry.bundles?.includes(name) === true && lastChange?.introducedBy === entry.introducedBy;
  return isLast && during === "thisCommit" && bundle.changedBy !== "";
}

/** An earlier release stored the apps without the names of their bundles. */
function isLegacyData(apps: NamedApps | undefined): boolean {
  return apps?.listed.every((it) => it.bundle === undefined) === true;
}

/** The ledger drops a removed bundle before the removal has its outcome, but the entry keeps the app's name. */
function findRemovedAppName(bundle: string, { entry, before }: { entry: Entry; before: Ledger }): AppName | undefined {
  const app =
    before.bundles?.find((it) => it.name === bundle)?.app ?? entry.details.apps?.listed.find((it) => it.bundle === bundle);
  return app && { name: app.name, ...(app.stage && { stage: app.stage }) };
}

/** True if a landing of a later rollout has changed one of the same bundles. */
function isChangedAgainLater(entry: Entry, { ledger: { entries }, rollout }: Sources): boolean {
  const isLater = (it: Entry) => it.introducedBy !== entry.introducedBy && it.impact === "own" && !isEntryAbsent(it);
  const later = entry.introducedBy === rollout.key.commit ? [] : entries.slice(entries.indexOf(entry)).filter(isLater);
  return later.some((it) => sharesBundle(it, entry));
}

/**
 * Removes the versions that a later change brought, so that an outcome names only versions that the entry had before. While the
 * entry is open, it keeps its own versions and their commit, for this comparison.
 */
function removeLaterVersions(current: NamedApps, { details: { apps }, state, introducedBy }: Entry): NamedApps {
  const isSame = (one: NamedApp, other: NamedApp) =>
    one.bundle === undefined ? one.name === other.name : one.bundle === other.bundle;
  const getOwnApp = (app: NamedApp): NamedApp =>
    apps?.listed.find((it) => isSame(it, app)) ?? stripAppVersion({ ...app, isRemoved: undefined });
  const listVersions = ({ version, byStage }: NamedApp) => [version, byStage?.map((it) => it.version)];
  const hasOwnVersion = (app: NamedApp) => isSameValue(listVersions(app), listVersions(getOwnApp(app)));
  if (current.listed.every(hasOwnVersion)) return current;
  if (isEntryOpen(state))
    return { ...current, commit: introducedBy, listed: current.listed.map((it) => (hasOwnVersion(it) ? it : getOwnApp(it))) };
  return { ...current, listed: current.listed.map((it) => (hasOwnVersion(it) || it.isRemoved ? it : stripAppVersion(it))) };
}

/**
 * The bundles that the entry changed. Until the matching is final, `entry.bundles` may include those of a later commit that
 * Fleet's Job has cloned, so the entry's files narrow the list.
 */
function listChangedBundles(entry: Entry, rollout: Rollout): readonly string[] {
  const { bundles, pendingMatch } = entry;
  const withFiles = pendingMatch === undefined && bundles !== undefined ? [] : (findBundlesContainingFiles(entry, rollout) ?? []);
  if (bundles === undefined) return withFiles;
  const narrowed = bundles.filter((it) => withFiles.includes(it));
  return narrowed.length > 0 ? narrowed : bundles;
}

/**
 * Corrects the entry's changes with the images that run, because the changes can be final before the Pods are ready. If the entry
 * arrived with Fleet's commit and the previous commit has run, the rollout's changes are used.
 */
function correctByRunningImages({ details: { changes }, introducedBy }: Entry, sources: Sources): RolloutChanges | undefined {
  const { rollout, journal } = sources;
  const correct = (own: BundleChange): BundleChange => {
    const facts = rollout.targetBundles?.byName.get(own.name)?.facts;
    if (facts?.running === undefined) return own;
    const isOnlyChange = introducedBy === rollout.key.commit && journal.commits.at(-2)?.outcome === "ran";
    const { added = [], changed = [] } = (isOnlyChange ? getRolloutChanges(sources) : undefined) ?? {};
    return [...added, ...changed].find((it) => it.name === own.name) ?? confirmImageChanges(own, facts);
  };
  return changes && { ...changes, added: changes.added.map(correct), changed: changes.changed.map(correct) };
}
