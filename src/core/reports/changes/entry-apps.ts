import { type FailedApp, failedApps } from "../../app/health.ts";
import type { AppName } from "../../fleet/record.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { withoutVersion } from "../../message/sentences/app-words.ts";
import { bundlesWithFiles } from "../../pull-requests/bundle-folders.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { type Ledger, hasLeft, idOf, isOpen, sharesBundle, withDetails, withEntries } from "../../pull-requests/ledger.ts";
import { unreadableBundlesOf, unwrittenBundlesOf } from "../../pull-requests/unwritten-bundles.ts";
import { said } from "../../pull-requests/words.ts";
import type { BundleChange, Changes } from "../../verdict/bundles/bundle-changes.ts";
import type { NamedApp, NamedApps } from "../../verdict/bundles/named-apps.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { withConfirmedImages } from "../../verdict/bundles/running-images.ts";
import { isPartlyApplied } from "../../verdict/bundles/target-bundles.ts";
import type { Draft } from "../pass.ts";
import { failingBundles, placedAppsOf } from "./name-apps.ts";
import { troubledBundleOf } from "./own-cause.ts";
import { rolloutChanges } from "./since-last-run.ts";
import type { Concern } from "./place-apps.ts";
import type { Following } from "./judge-entries.ts";

type Sources = Pick<Draft, "rollout" | "ledger" | "journal">;

/**
 * Notes the apps of each pull request until it has its outcome, and of each push if `namesPushes`. `before` is the ledger before
 * this pass.
 */
export function withApps(before: Ledger, sources: Sources & Pick<Following, "stream" | "now">, namesPushes = false): Ledger {
  const { ledger, rollout, stream } = sources;
  return withEntries(ledger, (entry) => {
    const isNamed = (entry.number !== 0 || namesPushes) && entry.impact !== "none" && !hasLeft(entry);
    if (!isNamed) return entry;
    if (hasEarlierOutcome(entry, before, rollout)) return entry.version > stream.toldVersion ? namingLate(entry, sources) : entry;
    if (entry.details.apps !== undefined) {
      if (mustKeepApps(entry, before)) return entry;
      if (isStillFailed(entry, before)) return withFurtherApps(entry, before, sources);
      if (areVersionsHidden(entry, rollout)) return entry;
    }
    return naming(entry, { bundles: bundlesToName(entry, rollout), before }, sources);
  });
}

/** True if the entry got its final state before this pass, or with another commit than Fleet's current one. */
function hasEarlierOutcome({ state, version }: Entry, before: Ledger, { key }: Rollout): boolean {
  return !isOpen(state) && (version <= before.version || state.commit !== key.commit);
}

/**
 * Names the apps of an entry whose commit came and ran while the git host gave no answer. Fleet shows only the versions of a later
 * commit by now, so the apps get none.
 */
function namingLate(entry: Entry, sources: Sources): Entry {
  const { rollout } = sources;
  if (entry.details.apps !== undefined || entry.state.commit === rollout.key.commit) return entry;
  const bundles = ownBundles(entry, rollout);
  if (bundles.length === 0 || bundles.some((it) => rollout.targetBundles?.byName.has(it) !== true)) return entry;
  const apps = placedAppsOf({ bundles, changes: undefined, places: entry.places }, sources);
  return withDetails(entry, { apps: { ...apps, commit: entry.state.commit, listed: apps.listed.map(withoutVersion) } });
}

function mustKeepApps({ content, state, version, details, bundles }: Entry, before: Ledger): boolean {
  // A change that has left every bundle as it was is still about the apps that have its files.
  if (bundles?.length === 0) return true;
  // A landing that undoes this change can bring back an app that the change removed, or remove an app that it added.
  if (content === "undone" && state.word !== "changed") return true;
  // An upgrade of Signalman must not write the status of a failure again, only because it gives an app another name.
  return state.word !== "open" && version <= before.version && isFromEarlierVersion(details.apps);
}

/** True if the entry had failed before this pass, and has got no new state since. */
function isStillFailed({ commit, number, state, version }: Entry, before: Ledger): boolean {
  const former = before.entries.find((it) => it.commit === commit && it.number === number);
  return state.word === "failed" && former?.state.word === "failed" && version <= before.version;
}

/** Fleet's Job for a later commit hides the versions of an open entry's apps for a moment. */
function areVersionsHidden({ state, matching }: Entry, { targetBundles }: Rollout): boolean {
  return isOpen(state) && matching === undefined && targetBundles?.isWritten === false;
}

/** Of a change in trouble, only the apps that have the trouble are named. */
function bundlesToName(entry: Entry, rollout: Rollout): readonly string[] {
  const { word, jobError, by } = entry.state;
  if (word === "failed" && jobError !== undefined) return unreadableBundlesOf(entry, rollout);
  const own = ownBundles(entry, rollout);
  const unwritten = jobError === undefined ? undefined : unwrittenBundlesOf(entry, rollout);
  if (unwritten?.length && isPartlyApplied(rollout)) return unwritten;
  const faulty = word === "open" && entry.details.cause?.podFault !== undefined ? troubledBundleOf(entry, rollout) : undefined;
  const isFailing = word === "failed" || (word === "heldUp" && by === undefined);
  const troubled = isFailing ? [failingBundles(rollout), failedApps(rollout).map((it) => it.name)] : [[faulty?.facts.name]];
  return troubled.map((some) => own.filter((it) => some.includes(it))).find((it) => it.length > 0) ?? own;
}

/** A comment lists this many of the apps that have failed. */
const failedAppsMax = 20;

function naming(entry: Entry, { bundles, before }: { bundles: readonly string[]; before: Ledger }, sources: Sources): Entry {
  const { word, changedSince, wasDeployed } = entry.state;
  const isEdited = changedSince !== undefined || (wasDeployed === true && entry.content !== "whole");
  const ownChanges = withRunningImages(entry, sources);
  // A change that was replaced names the version that is deployed instead, which a later change has moved.
  const changes = (word === "changed" ? rolloutChanges(sources) : undefined) ?? ownChanges ?? rolloutChanges(sources);
  const formerNameOf = (bundle: string) => formerName(bundle, { entry, before });
  const listedMax = word === "failed" ? failedAppsMax : undefined;
  const placed = placedAppsOf({ bundles, changes, formerNameOf, listedMax, ...concernOf(entry) }, sources);
  // An app that a later change has removed has no cluster left that could name its stages.
  const isGone = bundles.length > 0 && bundles.every((it) => sources.rollout.targetBundles?.byName.has(it) !== true);
  const on = placed.on ?? (isGone ? entry.details.apps?.on : undefined);
  const current = withFormerWording(on === undefined ? placed : { ...placed, on }, entry, before);
  const hasLaterVersion = word !== "changed" && (isEdited || isOvertaken(entry, sources));
  const apps = hasLaterVersion ? withOwnVersions(current, entry) : current;
  return isSameValue([apps, ownChanges], [entry.details.apps, entry.details.changes])
    ? entry
    : withDetails(entry, { apps, ...(ownChanges && { changes: ownChanges }) });
}

/** After an entry's first outcome, the rollout's changes may be those of later commits. They do not show whether it moved a version. */
function withFormerWording(apps: NamedApps, entry: Entry, { entries }: Ledger): NamedApps {
  const former = entries.find((it) => idOf(it) === idOf(entry) && it.state.word !== "open")?.details.apps;
  const worded = ({ keepsVersion: _keepsVersion, ...app }: NamedApp): NamedApp =>
    former?.listed.some((it) => it.bundle === app.bundle && it.keepsVersion) ? { ...app, keepsVersion: true } : app;
  return former === undefined ? apps : { ...apps, listed: apps.listed.map(worded) };
}

function concernOf({ places, state: { word, jobError, wait }, details }: Entry): Concern {
  if (jobError !== undefined) return { places };
  if (word === "failed" || word === "heldUp") return { places, only: "failing" };
  return { places, only: word === "open" && (wait ?? details.cause?.podFault) !== undefined ? "unready" : undefined };
}

/** The apps of one change fail within seconds of each other. All but the first are reported together, after this time. */
const furtherAppsMs = 15_000;

export function furtherAppsDueMs({ entries }: Ledger): readonly number[] {
  return entries.flatMap(({ state, bundles = [] }) =>
    state.word === "failed" && bundles.length > 1 ? state.ms + furtherAppsMs : [],
  );
}

/** Adds newly failed apps and stages to a failed entry, which makes the entry news again. An app that was fixed since stays listed. */
function withFurtherApps(entry: Entry, before: Ledger, sources: Sources & { readonly now: number }): Entry {
  const { rollout, ledger, now } = sources;
  const { state } = entry;
  const { apps } = entry.details;
  const named = apps?.listed.flatMap((it) => it.bundle || []) ?? [];
  const failing = failedApps(rollout)
    .filter((it) => hasBroken(entry, it, ledger))
    .map((it) => it.name);
  const isBroken =
    failing.length > 0 || (entry.bundles === undefined && state.commit === rollout.key.commit && rollout.phase === "failed");
  const mayGrow = now >= state.ms + furtherAppsMs;
  const next = naming(entry, { bundles: [...new Set([...named, ...(mayGrow ? failing : [])])], before }, sources);
  const growth = countOf(next.details.apps) - countOf(apps);
  // An upgrade of Signalman must not write a failure again, only because it can name the stage now.
  if (growth === 0 && apps?.on === undefined && next.details.apps?.on !== undefined) return entry;
  const hasSpread =
    growth === 0 && isBroken && next.details.apps?.on?.stages.some((it) => apps?.on?.stages.includes(it) !== true);
  if (growth > 0 || hasSpread === true) return said(next, { ...state, ms: now }, ledger.version + 1);
  return growth === 0 && state.commit === rollout.key.commit ? next : entry;
}

function countOf(apps: NamedApps | undefined): number {
  return (apps?.listed.length ?? 0) + (apps?.more ?? 0);
}

/** True if the app fails with the entry's change as its last, and that change has not run well there before. */
function hasBroken(entry: Entry, { name, bundle, during }: FailedApp, { entries }: Ledger): boolean {
  const lastChange = entries.findLast((it) => it.bundles?.includes(name) === true && !hasLeft(it));
  const isLast = entry.bundles?.includes(name) === true && lastChange?.cameWith === entry.cameWith;
  return isLast && during === "thisCommit" && bundle.changedBy !== "";
}

function isFromEarlierVersion(apps: NamedApps | undefined): boolean {
  return apps?.listed.every((it) => it.bundle === undefined) === true;
}

/** The app name of a removed bundle. The ledger forgets the bundle before the removal has its outcome, but the entry keeps it. */
function formerName(bundle: string, { entry, before }: { entry: Entry; before: Ledger }): AppName | undefined {
  const app =
    before.bundles?.find((it) => it.name === bundle)?.app ?? entry.details.apps?.listed.find((it) => it.bundle === bundle);
  return app && { name: app.name, ...(app.stage && { stage: app.stage }) };
}

/** True if a later commit has changed one of the entry's bundles again. */
function isOvertaken(entry: Entry, { ledger: { entries }, rollout }: Sources): boolean {
  const isLater = (it: Entry) => it.cameWith !== entry.cameWith && it.impact === "own" && !hasLeft(it);
  const later = entry.cameWith === rollout.key.commit ? [] : entries.slice(entries.indexOf(entry)).filter(isLater);
  return later.some((it) => sharesBundle(it, entry));
}

/**
 * Removes the versions that a later change brought, so that an outcome names only versions that the entry had before. While the
 * entry is open, it keeps its own versions and their commit, for this comparison.
 */
function withOwnVersions(current: NamedApps, { details: { apps }, state, cameWith }: Entry): NamedApps {
  const isSame = (one: NamedApp, other: NamedApp) =>
    one.bundle === undefined ? one.name === other.name : one.bundle === other.bundle;
  const ownOf = (app: NamedApp): NamedApp =>
    apps?.listed.find((it) => isSame(it, app)) ?? withoutVersion({ ...app, isRemoved: undefined });
  const versionsOf = ({ version, byStage }: NamedApp) => [version, byStage?.map((it) => it.version)];
  const isOwn = (app: NamedApp) => isSameValue(versionsOf(app), versionsOf(ownOf(app)));
  if (current.listed.every(isOwn)) return current;
  if (isOpen(state)) return { ...current, commit: cameWith, listed: current.listed.map((it) => (isOwn(it) ? it : ownOf(it))) };
  return { ...current, listed: current.listed.map((it) => (isOwn(it) || it.isRemoved ? it : withoutVersion(it))) };
}

/**
 * The bundles that the entry changed. Until the matching is final, `entry.bundles` may include those of a later commit that
 * Fleet's Job has cloned, so the entry's files narrow the list.
 */
function ownBundles(entry: Entry, rollout: Rollout): readonly string[] {
  const { bundles, matching } = entry;
  const withFiles = matching === undefined && bundles !== undefined ? [] : (bundlesWithFiles(entry, rollout) ?? []);
  return [bundles?.filter((it) => withFiles.includes(it))].find((it) => it?.length) ?? bundles ?? withFiles;
}

/**
 * Corrects the entry's changes by the images that run, because the changes can be final before the Pods are ready. If the entry
 * came with Fleet's commit and the commit before has run, the rollout's changes are used.
 */
function withRunningImages({ details: { changes }, cameWith }: Entry, sources: Sources): Changes | undefined {
  const { rollout, journal } = sources;
  const corrected = (own: BundleChange): BundleChange => {
    const facts = rollout.targetBundles?.byName.get(own.name)?.facts;
    if (facts?.running === undefined) return own;
    const isSole = cameWith === rollout.key.commit && journal.turns.at(-2)?.outcome === "ran";
    const { added = [], changed = [] } = (isSole ? rolloutChanges(sources) : undefined) ?? {};
    return [...added, ...changed].find((it) => it.name === own.name) ?? withConfirmedImages(own, facts);
  };
  return changes && { ...changes, added: changes.added.map(corrected), changed: changes.changed.map(corrected) };
}
