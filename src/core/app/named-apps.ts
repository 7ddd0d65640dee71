import type { AppName } from "../fleet/record.ts";
import { isSameValue } from "../fleet/same-record.ts";
import type { Version } from "../fleet/version.ts";
import { limits } from "../limits.ts";
import type { BundleTags } from "../pull-requests/value-tags.ts";
import type { BeforeAndAfter, BundleChange, RolloutChanges } from "../verdict/bundles/bundle-changes.ts";
import type { NamedApp, NamedApps } from "../verdict/bundles/named-apps.ts";
import type { BundleFacts } from "../verdict/bundles/facts.ts";
import type { Rollout, TargetBundle } from "../verdict/rollout.ts";
import type { AppResolver } from "./app-resolver.ts";
import { getAppFailure } from "./health.ts";
import { findPrimaryVersion, filterByAppName, getVersionOwner, addVersionOwner } from "./version.ts";
import { wholeGitRepo } from "../verdict/empty-values.ts";
import { hasOnlyChildChangesIn } from "../verdict/bundles/parent-bundle.ts";

// Chooses the apps and versions that the first line of a comment, a status or a chat message names. For example, a commit that
// updates the image of the Bundle `shop-cart` and deletes `shop-kiosk` gives `cart 1.1 → 1.2` and the removed app `kiosk`.

interface AppListOptions {
  readonly rollout: Rollout;
  readonly apps: AppResolver;
  /** The bundles to name, and their number if the list is truncated. An empty list means the whole GitRepo. */
  readonly bundles: readonly string[];
  readonly count: number;
  /** How many apps to list; by default as many as the first line of a report has. */
  readonly listedMax?: number | undefined;
  readonly changes: RolloutChanges | undefined;
  /** The versions of one bundle, or else of the whole GitRepo. */
  readonly getVersions: (facts?: BundleFacts) => readonly Version[];
  /** The tags that Helm values set before the change, as far as they are known. */
  readonly previousTags?: readonly BundleTags[] | undefined;
  /** What a bundle was called before it was removed. */
  readonly getPreviousName?: ((bundle: string) => AppName | undefined) | undefined;
}

/** The apps of these bundles, with their versions and clusters, as the first line of a report names them. */
export function buildNamedApps(options: AppListOptions): NamedApps {
  const { rollout, apps, changes, getVersions } = options;
  const { targetBundles, key } = rollout;
  const present = [...(targetBundles?.byName.keys() ?? [])];
  const changed = listChangedOrAdded(changes);
  // In a GitRepo of one bundle, landings are not matched to bundles, so the list is empty.
  const isSoleBundle = options.bundles.length === 0 && present.length === 1;
  const bundles = isSoleBundle ? present : excludeParentBundles(options);
  const unlistedCount = options.count - options.bundles.length;
  const count = unlistedCount + bundles.length;
  const isOneApp = apps.isOneApp && !bundles.some(apps.isNotCreated);
  const { named, moreRemoved } = isOneApp ? { named: [], moreRemoved: 0 } : selectListedApps(bundles, options, changed);
  // If no app is named on its own, the whole GitRepo is listed as one app.
  const namesWholeGitRepo = named.length === 0;
  const [sole] = isOneApp && present.length === 1 ? present : [];
  const whole = sole === undefined ? { name: apps.whole.name, bundle: wholeGitRepo } : { ...apps.getName(sole), bundle: sole };
  const getGitRepoVersions = () => excludeUnchangedJobImages(getVersions(), [...(targetBundles?.byName.values() ?? [])], changed);
  const clusters = listClusterNames(rollout, namesWholeGitRepo ? present : bundles);
  return {
    commit: key.commit,
    listed: namesWholeGitRepo
      ? [addVersion(whole, isOneApp ? getGitRepoVersions() : [], { ...options, changed })]
      : deduplicateApps(named),
    ...(!namesWholeGitRepo && count > named.length && { more: count - named.length }),
    ...(moreRemoved > 0 && { moreRemoved }),
    ...(apps.whole.stage && { stage: apps.whole.stage }),
    ...toClusterFields(clusters),
  };
}

/**
 * The first few remaining apps, and the first few removed apps. A removal can lose data, so some removed apps are always named.
 */
function selectListedApps(bundles: readonly string[], options: AppListOptions, changed: readonly BundleChange[]) {
  const { listedMax = limits.namesInDescriptionMax, apps } = options;
  const { gone = [], present = [] } = Object.groupBy(bundles.toSorted(), (it) => (isRemoved(it, options) ? "gone" : "present"));
  const getAppKey = ({ name, stage }: AppName) => `${name} ${stage}`;
  // After a move of its folder, an app has a removed bundle and a new one.
  const staying = new Set(gone.length === 0 ? [] : present.map((it) => getAppKey(apps.getName(it))));
  const removed = gone.map((it) => buildNamedApp(it, options, changed));
  const { real = [], renamed = [] } = Object.groupBy(removed, (it) => (staying.has(getAppKey(it)) ? "renamed" : "real"));
  const kept = present.slice(0, listedMax).map((it) => buildNamedApp(it, options, changed));
  // These stay in the list so that `more` does not count their bundles. `deduplicateApps` removes them later.
  const duplicates = renamed.filter((app) => kept.some((it) => getAppKey(it) === getAppKey(app)));
  return { named: [...kept, ...duplicates, ...real.slice(0, listedMax)], moreRemoved: Math.max(0, real.length - listedMax) };
}

function listChangedOrAdded(changes: RolloutChanges | undefined): readonly BundleChange[] {
  return changes === undefined ? [] : [...changes.changed, ...changes.added];
}

function toClusterFields(clusters: readonly string[]): Pick<NamedApps, "cluster" | "clusters"> {
  if (clusters.length === 0) return {};
  return clusters.length === 1 ? { cluster: clusters.join() } : { clusters };
}

function buildNamedApp(bundle: string, options: AppListOptions, changed: readonly BundleChange[]): NamedApp {
  const { rollout, apps, changes, getVersions, getPreviousName } = options;
  const found = rollout.targetBundles?.byName.get(bundle);
  const previous = found ? undefined : (getPreviousName?.(bundle) ?? changes?.removed.find((it) => it.name === bundle)?.app);
  const app = { ...apps.getName(bundle, previous), bundle };
  const keepsResources = changes?.removed.find((it) => it.name === bundle)?.keepsResources;
  if (isRemoved(bundle, options)) return { ...app, isRemoved: true, ...(keepsResources && { keepsResources }) };
  if (found === undefined || !found.isKnown || !found.isOnTarget) return app;
  const own = changed.filter((it) => it.name === bundle);
  return addVersion(app, excludeUnchangedJobImages(getVersions(found.facts), [found], own), { ...options, changed: own });
}

function isRemoved(bundle: string, { rollout, changes }: AppListOptions): boolean {
  const found = rollout.targetBundles?.byName.get(bundle);
  // A failed Job creates no Bundle for a new folder.
  const isNotCreated = found === undefined && !rollout.applied;
  // If no cluster matches the GitRepo, its bundles are on none, although no change has removed them.
  const isUnmatched = found !== undefined && rollout.clusters.total === 0 && rollout.phase === "deploying";
  if ((isNotCreated || isUnmatched) && changes?.removed.some((it) => it.name === bundle) !== true) return false;
  return found === undefined || (found.isKnown && !found.isOnTarget);
}

/** Lists each app once. An app can have a bundle for each cluster, or a removed and a new bundle after its folder was moved. */
function deduplicateApps(named: readonly NamedApp[]): readonly NamedApp[] {
  const isSameApp = (one: NamedApp, other: NamedApp) => isSameValue({ ...one, bundle: "" }, { ...other, bundle: "" });
  const all = named.filter((app, index) => named.findIndex((it) => isSameApp(it, app)) === index);
  const kept = all.filter((it) => it.isRemoved !== true);
  return [...kept, ...all.filter((app) => kept.every((it) => it.name !== app.name || it.stage !== app.stage))];
}

/** The clusters that have these bundles, sorted; empty if they are too many. For removed bundles, the target's clusters count. */
function listClusterNames({ targetBundles, clusters }: Rollout, bundles: readonly string[]): readonly string[] {
  const own = bundles.flatMap((it) => targetBundles?.byName.get(it) ?? []).filter((it) => it.isOnTarget);
  const counted = own.length > 0 ? own : [...(targetBundles?.byName.values() ?? [])];
  const names = new Map<string, string>();
  for (const bundle of counted) {
    if (bundle.clusterCount > limits.namesInDescriptionMax) return [];
    for (const { key, name } of bundle.clusters()) names.set(key, name);
    if (names.size === clusters.total) break;
  }
  return names.size > limits.namesInDescriptionMax ? [] : [...names.values()].sort();
}

/** Excludes the parent folders that have no change of their own, unless they fail or nothing else is left to name. */
export function excludeParentBundles({
  bundles,
  rollout,
  changes,
}: Pick<AppListOptions, "bundles" | "rollout" | "changes">): readonly string[] {
  const named = new Set(bundles);
  const kept = bundles.filter((name) => {
    const bundle = rollout.targetBundles?.byName.get(name);
    return (
      bundle === undefined ||
      !hasOnlyChildChangesIn(changes, bundle, (it) => named.has(it)) ||
      getAppFailure(bundle, rollout) !== undefined
    );
  });
  return kept.length > 0 ? kept : bundles;
}

/** Excludes the images of Jobs that the change has not updated. A nightly Job may have an old image of the app itself. */
function excludeUnchangedJobImages(
  versions: readonly Version[],
  bundles: readonly TargetBundle[],
  changed: readonly BundleChange[],
) {
  const isUsedOnlyByJobs = ({ name }: Version) =>
    bundles.some((it) => it.record.jobImages?.includes(name)) &&
    bundles.every(
      ({ record, facts }) => record.jobImages?.includes(name) === true || !facts.versions?.some((it) => it.name === name),
    );
  const isChanged = ({ name }: Version) => changed.some(({ images }) => images?.some((it) => it.name === name));
  return versions.filter((it) => it.kind !== "image" || !isUsedOnlyByJobs(it) || isChanged(it));
}

interface VersionHistory extends Pick<AppListOptions, "previousTags" | "rollout"> {
  /** The app's bundles that were added or changed. */
  readonly changed: readonly BundleChange[];
}

/** Adds the version that `chooseShownVersion` chooses, with its owner and the version that it replaced. */
function addVersion(app: NamedApp, versions: readonly Version[], history: VersionHistory): NamedApp {
  const findChangeTo = ({ kind, name: image, version }: Version) =>
    history.changed
      .flatMap((it) => (kind === "chart" ? getChartChanges(it) : (it.images?.filter((one) => one.name === image) ?? [])))
      .find((it) => it.after === version && it.before !== version);
  const chosen = chooseShownVersion(app.name, versions, findChangeTo);
  if (chosen === undefined) return app;
  const shown = addVersionOwner(app.name, chosen, versions);
  if (shown === undefined) return app;
  const before = findChangeTo(chosen)?.before;
  return { ...app, ...shown, ...(before && { before }), ...(keepsVersion(chosen, history) && { keepsVersion: true }) };
}

/** `findChangeTo` returns the change that introduced a version, if any. */
function chooseShownVersion(
  appName: string,
  versions: readonly Version[],
  findChangeTo: (version: Version) => BeforeAndAfter | undefined,
): Version | undefined {
  const primary = findPrimaryVersion(appName, versions);
  if (primary !== undefined && (primary.kind === "pin" || findChangeTo(primary) !== undefined)) return primary;
  // The change has replaced another version, such as a sidecar's or the chart's. The versions of a new app replace nothing.
  const component = versions.find((it) => findChangeTo(it)?.before && getVersionOwner(appName, it) !== "");
  if (component !== undefined) return component;
  if (primary === undefined) return undefined;
  // The unchanged primary version is shown only if it is the app's. The only image in git may be that of a helper, such as a Job.
  const belongsToApp = primary.kind === "chart" || primary.name === "" || filterByAppName(appName, [primary]).length > 0;
  return belongsToApp ? primary : undefined;
}

/**
 * True if the app has changed, but its version has not. A change may not list the tags of Helm values, so such a tag must also be
 * in `previousTags`. Those count only if Fleet's commit changed the bundle: otherwise they may be from a change that has not run.
 */
function keepsVersion(
  { kind, version, isSetInValues }: Version,
  { changed, previousTags = [], rollout }: VersionHistory,
): boolean {
  const hadTag = ({ name }: BundleChange) =>
    rollout.targetBundles?.byName.get(name)?.changedBy === rollout.key.commit &&
    previousTags.some((it) => it.name === name && it.tags.some((tag) => tag.version === version));
  const changesVersion = (change: BundleChange) => change.images !== undefined || getChartChanges(change).length > 0;
  if (changed.length === 0 || kind === "pin" || changed.some(changesVersion)) return false;
  return isSetInValues !== true || changed.some(hadTag);
}

/**
 * The chart versions that a change introduced. For a bundle of several charts, `before` and `after` are comma-separated lists.
 */
function getChartChanges({ chartVersion }: BundleChange): readonly BeforeAndAfter[] {
  const [before = [], after = []] = [chartVersion?.before, chartVersion?.after].map((it) => it?.split(", "));
  const removed = before.filter((it) => !after.includes(it));
  const added = after.filter((it) => !before.includes(it));
  return added.map((it) => ({ before: added.length === 1 ? removed.join(", ") : "", after: it }));
}
