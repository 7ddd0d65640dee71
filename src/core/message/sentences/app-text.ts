import { splitCertainStageName, formatStage } from "../../app/stage.ts";
import type { AppName } from "../../fleet/record.ts";
import { formatValuesNote } from "../../fleet/values-note.ts";
import { limits } from "../../limits.ts";
import type { MovedFolder } from "../../pull-requests/folders.ts";
import type { NamedApp, NamedApps, NamedLocation, PartOfStage, StageVersion } from "../../verdict/bundles/named-apps.ts";
import { truncate, countCodePoints } from "../../text/truncate.ts";
import { toOneLine } from "../../text/one-line.ts";
import { truncateVersion, shortenShaInVersion } from "../../text/short-version.ts";

// Formats apps and stages for the first line of a comment or a chat message. All results are plain text.

interface AppSource {
  /** The GitRepo's name, without its namespace. */
  readonly gitRepo: string;
  /** The GitRepo's name as an app. It is shown if `apps` is not known. */
  readonly whole: AppName;
  readonly target: string;
  readonly apps?: NamedApps | undefined;
}

export interface AppsInStage {
  /** An app has its own `stage` only if the apps are not all in one stage. */
  readonly apps: readonly NamedApp[];
  readonly more: number;
  readonly moreRemoved?: number | undefined;
  /** The stage or target that all the apps share; "" if none is known. */
  readonly stage: string;
  /**
   * The location of all the apps, if `stage` does not give it: the stages of their clusters, or the clusters that were changed.
   */
  readonly on?: NamedLocation | undefined;
}

/** The apps of a first line, and the stage that it names once for all of them. */
export function resolveAppsInStage(source: AppSource): AppsInStage {
  return { ...extractSharedStage(source), moreRemoved: source.apps?.moreRemoved };
}

function extractSharedStage(source: AppSource): AppsInStage {
  const { whole, target, apps: { more = 0, stage: commonStage = whole.stage, on: commonLocation } = {} } = source;
  const { listed: apps, on } = applyOwnLocations({ listed: listNamedApps(source), on: commonLocation });
  if (commonLocation !== undefined) return { apps, more, stage: "", on };
  const [stage, ...others] = new Set(apps.map((it) => it.stage ?? commonStage));
  // Apps that are only counted (`more`) are taken to be in the common stage, so the listed apps must be in that stage too.
  const isShared = others.length === 0 && (more === 0 || stage === commonStage);
  if (!isShared) return { apps: apps.map((it) => ({ ...it, stage: it.stage ?? commonStage })), more, stage: target };
  return { apps: apps.map((it) => ({ ...it, stage: undefined })), more, stage: formatStage(target, stage) };
}

/** Keeps `on` if it applies to every app. Otherwise each app gets its own locations as its `stage`. */
export function applyOwnLocations({ listed, on }: Pick<NamedApps, "listed" | "on">): Pick<NamedApps, "listed" | "on"> {
  if (on === undefined || listed.every((it) => (it.on ?? it.stage) === undefined)) return { listed, on };
  return { listed: listed.map((it) => ({ ...it, stage: it.stage ?? joinWithAnd(listLocationNames(it.on ?? on)) })) };
}

/** `dev`, `prod (oslo)`, `c7`. Clusters that are too many to name are counted: `12 clusters`. */
export function listLocationNames({ stages, count, clusters, partly = [] }: NamedLocation): readonly string[] {
  const named = stages.map((stage) => partly.filter((it) => it.stage === stage).map(formatPartOfStage)[0] ?? stage);
  const areAllClustersNamed = clusters.length === count;
  if (areAllClustersNamed) return [...named, ...clusters];
  return [...named, stages.length === 0 ? formatClusterCount(count) : `${count} other clusters`];
}

/** With longer names, a status would have no space for a second stage. */
const clusterNamesMax = 40;

/** `prod (berlin, oslo)`, or `prod (5 of 12 clusters)`. */
function formatPartOfStage({ stage, count, total, clusters }: PartOfStage): string {
  const names = clusters.join(", ");
  if (count === 0) return `${stage} (some clusters)`;
  return `${stage} (${names !== "" && countCodePoints(names) <= clusterNamesMax ? names : formatClusterCount(count, total)})`;
}

/** The apps to name, or else the GitRepo. An earlier version stored names such as `shop-prod`, whose stage is split off here. */
function listNamedApps({ gitRepo, whole, apps }: AppSource): readonly NamedApp[] {
  return (apps?.listed ?? [{ name: gitRepo }]).map((app) => {
    if (app.bundle !== undefined) return app;
    if (app.name === gitRepo) return { ...app, name: whole.name };
    const parts = splitCertainStageName(app.name);
    return parts === undefined ? app : { ...app, name: parts.baseName, stage: parts.stage };
  });
}

/** The names of the apps' clusters, if all names are known and the statement is about all clusters (`count`); else empty. */
export function listNamedClusters(apps: NamedApps | undefined, count: number, total: number): readonly string[] {
  const names = apps?.cluster === undefined ? (apps?.clusters ?? []) : [apps.cluster];
  return names.length === count && count === total ? names : [];
}

/** `shop 2.4.1`, `shop 2.4.0 → 2.4.1`, `shop (redis 7.4)`, `the removal of shop`, `shop 2.4.1 in dev`. */
export function formatAppWithVersion(app: NamedApp): string {
  const { name, version, of, isRemoved } = app;
  const inStage = app.stage ? ` in ${shortenName(app.stage)}` : "";
  if (isRemoved === true) return `the removal of ${shortenName(name)}${inStage}`;
  if (app.byStage !== undefined)
    return `${shortenName(name)} (${shortenShaInVersion(formatStageVersions(app.byStage))})${inStage}`;
  if (version === undefined) return shortenName(name) + inStage;
  const shown = shortenShaInVersion(formatAppVersion(app));
  return `${shortenName(name)} ${of === undefined ? shown : `(${shown})`}${formatValuesNote(app)}${inStage}`;
}

/** `1.2 in dev, 1.1 in test and prod`. */
export function formatStageVersions(byStage: readonly StageVersion[]): string {
  const texts = byStage.map((it) => `${formatAppVersion(it)} in ${joinWithAnd(it.stages.map(shortenName))}`);
  return texts.join(", ") + (byStage.some((it) => it.isSetInValues) ? ", set in values" : "");
}

export function stripAppVersion({ name, stage, bundle, isRemoved, keepsResources, on }: NamedApp): NamedApp {
  const location = { ...(stage && { stage }), ...(on && { on }) };
  return {
    name,
    ...location,
    ...(bundle !== undefined && { bundle }),
    ...(isRemoved && { isRemoved, ...(keepsResources && { keepsResources }) }),
  };
}

export function stripPreviousVersion({ before: _before, byStage, ...app }: NamedApp): NamedApp {
  return byStage === undefined ? app : { ...app, byStage: byStage.map(({ before: _previous, ...it }) => it) };
}

/** Long enough for `0.4.1-rc.121…`. */
const shortVersionMax = 15;

/** The app with only the start of its new version, for a line that has no space for more. */
export function shortenAppVersion(original: NamedApp): NamedApp {
  const app = stripPreviousVersion(original);
  return app.version === undefined ? app : { ...app, version: truncateVersion(app.version.split("@")[0] ?? "", shortVersionMax) };
}

export function formatAppVersion({ version = "", before, of }: Omit<StageVersion, "stages">): string {
  // The tag is usually enough. The image's digest is shown only if the tag has not changed.
  const [tag = "", previousTag] = [version, before].map((it) => it?.split("@")[0]);
  const sides = tag === previousTag ? [before, version] : [previousTag, tag];
  return [of && shortenName(of), sides.flatMap((it) => (it ? shortenName(it) : [])).join(" → ")].filter(Boolean).join(" ");
}

/** `dev, test and prod`, or `a, b, c and 4 more`. */
export function joinWithAnd(names: readonly string[], more = 0): string {
  const listsAll = more === 0 && names.length <= limits.namesInDescriptionMax + 1;
  const listed = listsAll ? names : names.slice(0, limits.namesInDescriptionMax);
  const parts = listsAll ? listed : [...listed, `${names.length + more - listed.length} more`];
  return parts.length < 2 ? parts.join() : `${parts.slice(0, -1).join(", ")} and ${parts.at(-1)}`;
}

/** `3 clusters`, `2 of 3 clusters`. */
export function formatClusterCount(count: number, total = count): string {
  return `${count === total ? "" : `${count} of `}${total} ${total === 1 ? "cluster" : "clusters"}`;
}

/** Explains why an app was uninstalled. A move out of the GitRepo's `paths` looks harmless in a diff. */
export function describeMovedFolder({ from, to }: MovedFolder, gitRepo: string): string {
  return `Its folder moved from ${shortenName(from)} to ${shortenName(to)}, which is outside the paths of the GitRepo ${gitRepo}`;
}

/** The length of an app's or a stage's name in a line that has no space for the whole name. */
export const shortNameMax = 30;

export function shortenName(text: string): string {
  return truncate(toOneLine(text), limits.nameInTextMax);
}
