import { appOnSites, joinedPlaces } from "../../app/placed-apps.ts";
import { stageText } from "../../app/stage.ts";
import { limits } from "../../limits.ts";
import { unnamedStage } from "../../verdict/blanks.ts";
import type { NamedApp, NamedApps, NamedPlaces } from "../../verdict/bundles/named-apps.ts";
import type { Message } from "../message.ts";
import { placeNames, withoutVersion } from "../sentences/app-words.ts";
import { appsOf, clustersOf } from "../sentences/verdict.ts";

type PlacedApp = NamedApp & { readonly on: NamedPlaces };

/** Names each app of the messages once, with all its places. `named` is for a first line, and `count` may exceed `all`. */
export function joinedApps(parts: readonly Message[]): { named: NamedApps; all: readonly NamedApp[]; count: number } {
  const [{ commit }] = parts as [Message];
  const placed = [...Map.groupBy(parts.flatMap(placedAppsIn), (it) => it.name).values()].map(joinedApp);
  // Places are said once only if they are true of each app, also of those that the line only counts.
  const on = new Set(placed.map((it) => placeNames(it.on).join())).size === 1 ? placed[0]?.on : undefined;
  const all = placed.map((it) => (on === undefined ? it : { ...it, on: undefined }));
  const count = parts.reduce((sum, { appNews }) => sum + (appNews ? appNews.count - appNews.listed.length : 0), all.length);
  const listed = all.slice(0, limits.namesInDescriptionMax);
  return {
    named: { commit, listed, more: count - listed.length || undefined, on: on ?? inStages([]) },
    all,
    count,
  };
}

/** The names of the stages, for each app in `appNews.listed`. */
export function stagesOfListed({ appNews, stages = [] }: Message): readonly (readonly string[])[] {
  return appNews?.listedStages ?? appNews?.listed.map(() => stages.flatMap((it) => it.name || [])) ?? [];
}

function placedAppsIn(message: Message): readonly PlacedApp[] {
  const { apps, appNews, target } = message;
  const { stage: shared } = appsOf(message);
  const ofAll = apps?.on ?? (shared === unnamedStage ? clustersOf(message) : inStages([shared]));
  const named = (apps?.listed ?? []).map(({ stage, on, ...app }) => ({
    ...app,
    on: stage ? inStages([stageText(target, stage)]) : (on ?? ofAll),
  }));
  if (apps?.more === undefined) return named;
  // If the named apps differ in their places, only its stages are known of a further app.
  const ofFurther = apps.listed.every((it) => (it.on ?? it.stage) === undefined) ? ofAll : inStages([]);
  const counted = (appNews?.listed ?? []).map(({ name, bundle }, index) => {
    const stages = appNews?.listedStages?.[index];
    return {
      name,
      bundle,
      on: stages?.length ? { ...inStages(stages), partly: ofAll.partly?.filter((it) => stages.includes(it.stage)) } : ofFurther,
    };
  });
  return [...named, ...counted.filter(({ name }) => named.every((it) => it.name !== name))];
}

function joinedApp(same: readonly PlacedApp[]): PlacedApp {
  const [first] = same as [PlacedApp];
  if (same.length === 1) return first;
  const on = joinedPlaces(same.map((it) => it.on)) ?? inStages([...new Set(same.flatMap((it) => placeNames(it.on)))]);
  if (same.some((it) => it.byStage !== undefined)) return { ...withoutVersion(first), on };
  const stagesOf = ({ stages, count }: NamedPlaces) => (stages.length > 0 && count === 0 ? stages : [unnamedStage]);
  return { ...appOnSites(same.flatMap((app) => stagesOf(app.on).map((stage) => ({ stage, clusters: [], app })))), on };
}

function inStages(stages: readonly string[]): NamedPlaces {
  return { stages, count: 0, clusters: [] };
}
