import { isSameValue } from "../fleet/same-record.ts";
import { byStageOrder } from "../fleet/stage-words.ts";
import { limits } from "../limits.ts";
import type { NamedApp, NamedApps, NamedPlaces, PartOfStage, StageVersion } from "../verdict/bundles/named-apps.ts";

/** A whole stage, or some clusters that have one stage or none, and run the same content. */
export interface Site {
  readonly stage: string;
  /** Empty for a whole stage. */
  readonly clusters: readonly string[];
  /** Set for a part of a stage: the app's name, and the number of all its clusters there. */
  readonly among?: { readonly app: string; readonly total: number } | undefined;
}

/** One app as it is on one site. */
export interface AppOnSite extends Site {
  readonly app: NamedApp;
}

/** A stage counts as a whole only if the sites of each app add up to all of that app's clusters there. */
export function namedPlaces(sites: readonly Site[]): NamedPlaces {
  const byStage = Map.groupBy(sites, (it) => it.stage);
  const stages = [...byStage.keys()].filter(Boolean).sort(byStageOrder);
  const totalOf = (some: readonly Site[]) => some.reduce((total, it) => Math.max(total, it.among?.total ?? 0), 0);
  const partly = stages.flatMap((stage): PartOfStage | [] => {
    const byApp = [...Map.groupBy(byStage.get(stage) ?? [], (it) => it.among?.app).values()];
    const partial = byApp.filter((own) => clustersIn(own).count < totalOf(own)).flat();
    const clusters = clustersIn(partial);
    return partial.length === 0 ? [] : { stage, ...clusters, total: Math.max(clusters.count, totalOf(partial)) };
  });
  return { stages, ...clustersIn(byStage.get("") ?? []), ...(partly.length > 0 && { partly }) };
}

type Counted = Pick<NamedPlaces, "count" | "clusters">;

/** Counts each named cluster once. Clusters that were too many to name are taken to be different ones. */
function clustersIn(all: readonly (Site | Counted)[]): Counted {
  const names = [...new Set(all.flatMap((it) => it.clusters))];
  const count = all.reduce((sum, it) => sum + ("count" in it ? it.count - it.clusters.length : 0), names.length);
  return { count, clusters: count > limits.namesInDescriptionMax ? [] : names.sort() };
}

/**
 * Adds up the places that several GitRepos name for one app. undefined if one names a whole stage and another a part of it,
 * because the app has got or lost clusters in between.
 */
export function joinedPlaces(all: readonly NamedPlaces[]): NamedPlaces | undefined {
  const stages = all.flatMap((it) => it.stages);
  const parts = [
    ...Map.groupBy(
      all.flatMap((it) => it.partly ?? []),
      (it) => it.stage,
    ),
  ];
  if (parts.some(([stage, own]) => own.length < stages.filter((it) => it === stage).length)) return undefined;
  const partly = parts
    .map(([stage, own]) => ({ stage, ...clustersIn(own), total: Math.max(...own.map((it) => it.total)) }))
    .filter((it) => it.count < it.total);
  return { stages: [...new Set(stages)].sort(byStageOrder), ...clustersIn(all), ...(partly.length > 0 && { partly }) };
}

/** Names an app once for all its sites, with the version that it has on them. `each` is never empty. */
export function appOnSites(each: readonly AppOnSite[]): NamedApp {
  const [{ app }] = each as [AppOnSite];
  const { version: _version, before: _before, of: _of, isSetInValues: _isSetInValues, keepsVersion: _keeps, ...rest } = app;
  const bare = { ...rest, ...(each.every((it) => it.app.keepsVersion) && { keepsVersion: true as const }) };
  const alike = Map.groupBy(each, (it) => JSON.stringify([it.app.version, it.app.of]));
  const versions = [...alike.values()]
    .map(versionOn)
    .sort((one, other) => byStageOrder(one.stages[0] ?? "", other.stages[0] ?? ""));
  const [only] = versions.length === 1 ? versions : [];
  if (only !== undefined) {
    const { stages: _stages, ...version } = only;
    return { ...bare, ...version };
  }
  // A stage whose clusters differ has no version.
  const isUniform = (stage: string) => versions.filter((it) => it.stages.includes(stage)).length === 1;
  const byStage = versions
    .map((it) => ({ ...it, stages: it.stages.filter(isUniform) }))
    .filter((it) => it.version !== undefined && it.stages.length > 0);
  return byStage.length > 0 && each.every((it) => it.stage !== "") ? { ...bare, byStage } : bare;
}

/** The former version is named only if all sites had it. */
function versionOn(same: readonly AppOnSite[]): StageVersion {
  const [{ app }] = same as [AppOnSite];
  const { version, before, of } = app;
  return {
    stages: namedPlaces(same).stages,
    ...(version !== undefined && { version }),
    ...(before !== undefined && same.every((it) => it.app.before === before) && { before }),
    ...(of !== undefined && { of }),
    ...(same.some((it) => it.app.isSetInValues) && { isSetInValues: true }),
  };
}

/** Adds where the apps are. `sites` are those of all the message's apps, and `sitesOf` gives those of one. */
export function withPlaces(
  named: NamedApps,
  { sites, sitesOf }: { sites: readonly Site[]; sitesOf: (app: NamedApp) => readonly Site[] },
): NamedApps {
  if (sites.length === 0) return named;
  const on = namedPlaces(sites);
  const listed = named.listed.map((app) => {
    const own = sitesOf(app);
    return own.length === 0 || isSameValue(namedPlaces(own), on) ? app : { ...app, on: namedPlaces(own) };
  });
  return { ...named, listed, on };
}
