import { mergeAppSubsets, mergeLocations } from "../../app/app-locations.ts";
import { formatStage } from "../../app/stage.ts";
import { limits } from "../../limits.ts";
import { unnamedStage } from "../../verdict/empty-values.ts";
import type { NamedApp, NamedApps, NamedLocation } from "../../verdict/bundles/named-apps.ts";
import type { Message } from "../message.ts";
import { listLocationNames, stripAppVersion } from "../sentences/app-text.ts";
import { getMessageLocation } from "../sentences/message-statement.ts";
import { getMessageApps } from "../sentences/message-verdict.ts";

// Combines the apps of chat messages that are sent as one. "cart failed in dev" and "cart failed in prod", from two GitRepos,
// give the one app cart with the location "dev and prod".

type AppWithLocation = NamedApp & { readonly on: NamedLocation };

/**
 * Lists each app of the messages once, with all its stages and clusters. `named` is for the headline. `count` may exceed the
 * length of `all`. `parts` are the messages to join, and there must be at least one.
 */
export function joinMessageApps(parts: readonly Message[]): { named: NamedApps; all: readonly NamedApp[]; count: number } {
  const [{ commit }] = parts as [Message];
  const located = [...Map.groupBy(parts.flatMap(listAppsWithLocation), (it) => it.name).values()].map(mergeSameApp);
  // A common location is shown only if it applies to every app, including those that the headline only counts.
  const on = new Set(located.map((it) => listLocationNames(it.on).join())).size === 1 ? located[0]?.on : undefined;
  const all = located.map((it) => (on === undefined ? it : { ...it, on: undefined }));
  const unlisted = parts.reduce((sum, { appUpdate }) => sum + (appUpdate ? appUpdate.count - appUpdate.listed.length : 0), 0);
  const count = all.length + unlisted;
  const listed = all.slice(0, limits.namesInDescriptionMax);
  return {
    named: { commit, listed, more: count - listed.length || undefined, on: on ?? noLocation() },
    all,
    count,
  };
}

/** The names of the stages, for each app in `appUpdate.listed`. */
export function listStagesPerApp({ appUpdate, stages = [] }: Message): readonly (readonly string[])[] {
  return appUpdate?.listedStages ?? appUpdate?.listed.map(() => stages.flatMap((it) => it.name || [])) ?? [];
}

/**
 * All known apps of one message. `apps.listed` has the few that the headline names, with their versions. If the headline only
 * counts further apps (`apps.more`), those are taken from the longer `appUpdate.listed`.
 */
function listAppsWithLocation(message: Message): readonly AppWithLocation[] {
  const { apps, appUpdate, target } = message;
  const { stage: sharedStage } = getMessageApps(message);
  const commonLocation =
    apps?.on ?? (sharedStage === unnamedStage ? getMessageLocation(message) : toStageLocation([sharedStage]));
  const named = (apps?.listed ?? []).map(({ stage, on, ...app }) => ({
    ...app,
    on: stage ? toStageLocation([formatStage(target, stage)]) : (on ?? commonLocation),
  }));
  if (apps?.more === undefined) return named;
  // If the named apps have different locations, only the stages of the remaining apps are known.
  const haveSameLocation = apps.listed.every((it) => (it.on ?? it.stage) === undefined);
  const defaultLocation = haveSameLocation ? commonLocation : noLocation();
  const counted = (appUpdate?.listed ?? []).map(({ name, bundle }, index) => {
    const stages = appUpdate?.listedStages?.[index] ?? [];
    if (stages.length === 0) return { name, bundle, on: defaultLocation };
    const partly = commonLocation.partly?.filter((it) => stages.includes(it.stage));
    return { name, bundle, on: { ...toStageLocation(stages), partly } };
  });
  return [...named, ...counted.filter(({ name }) => named.every((it) => it.name !== name))];
}

/** Merges the entries of one app from several messages. The versions are dropped if an entry already has one for each stage. */
function mergeSameApp(same: readonly AppWithLocation[]): AppWithLocation {
  const [first] = same as [AppWithLocation];
  if (same.length === 1) return first;
  // If one message has a whole stage and another a part of it, the names of all locations are listed without merging.
  const on =
    mergeLocations(same.map((it) => it.on)) ?? toStageLocation([...new Set(same.flatMap((it) => listLocationNames(it.on)))]);
  if (same.some((it) => it.byStage !== undefined)) return { ...stripAppVersion(first), on };
  // `count` is the number of clusters without a stage. A location that has such clusters counts as unnamed.
  const getStages = ({ stages, count }: NamedLocation) => (stages.length > 0 && count === 0 ? stages : [unnamedStage]);
  const subsets = same.flatMap((app) => getStages(app.on).map((stage) => ({ stage, clusters: [], app })));
  return { ...mergeAppSubsets(subsets), on };
}

/** A location for which a text names neither stages nor clusters. */
function noLocation(): NamedLocation {
  return toStageLocation([]);
}

function toStageLocation(stages: readonly string[]): NamedLocation {
  return { stages, count: 0, clusters: [] };
}
