import { isSameValue } from "../fleet/same-record.ts";
import { compareStageNames } from "../fleet/stage-names.ts";
import { limits } from "../limits.ts";
import type { NamedApp, NamedApps, NamedLocation, PartOfStage, StageVersion } from "../verdict/bundles/named-apps.ts";

// Summarizes where apps run, for texts such as "dev and prod (oslo)": the whole stage dev, and one of the clusters of prod, which
// is listed in `partly`. The stage "" collects the clusters that have no stage. Those are named or counted instead.

/** A whole stage, or some clusters that run the same content and have the same stage or none. */
export interface ClusterSubset {
  readonly stage: string;
  /** Empty for a whole stage. */
  readonly clusters: readonly string[];
  /** Set for a part of a stage: the app's name, and the number of all its clusters there. */
  readonly among?: { readonly app: string; readonly total: number } | undefined;
}

/** The state of one app on one subset of clusters. */
export interface AppOnSubset extends ClusterSubset {
  readonly app: NamedApp;
}

/** A stage counts as whole only if the subsets of each app add up to all of that app's clusters there. */
export function summarizeLocations(subsets: readonly ClusterSubset[]): NamedLocation {
  const byStage = Map.groupBy(subsets, (it) => it.stage);
  const stages = [...byStage.keys()].filter(Boolean).sort(compareStageNames);
  const getStageTotal = (some: readonly ClusterSubset[]) => some.reduce((total, it) => Math.max(total, it.among?.total ?? 0), 0);
  const partly = stages.flatMap((stage): PartOfStage | [] => {
    const byApp = [...Map.groupBy(byStage.get(stage) ?? [], (it) => it.among?.app).values()];
    const partial = byApp.filter((own) => countClusters(own).count < getStageTotal(own)).flat();
    const clusters = countClusters(partial);
    return partial.length === 0 ? [] : { stage, ...clusters, total: Math.max(clusters.count, getStageTotal(partial)) };
  });
  return { stages, ...countClusters(byStage.get("") ?? []), ...(partly.length > 0 && { partly }) };
}

type ClusterCount = Pick<NamedLocation, "count" | "clusters">;

/** Counts each named cluster once. Clusters that were too many to name are assumed to be distinct. */
function countClusters(all: readonly (ClusterSubset | ClusterCount)[]): ClusterCount {
  const names = [...new Set(all.flatMap((it) => it.clusters))];
  const unnamedCount = all.reduce((sum, it) => sum + ("count" in it ? it.count - it.clusters.length : 0), 0);
  const count = names.length + unnamedCount;
  return { count, clusters: count > limits.namesInDescriptionMax ? [] : names.sort() };
}

/**
 * Merges the locations that several GitRepos report for one app. undefined if one reports a whole stage and another a part of it,
 * because the app has then gained or lost clusters in between.
 */
export function mergeLocations(all: readonly NamedLocation[]): NamedLocation | undefined {
  const stages = all.flatMap((it) => it.stages);
  const allParts = all.flatMap((it) => it.partly ?? []);
  const parts = [...Map.groupBy(allParts, (it) => it.stage)];
  // A location lists a partial stage in both `stages` and `partly`, so a surplus in `stages` comes from a whole stage.
  const isAlsoReportedWhole = parts.some(([stage, own]) => own.length < stages.filter((it) => it === stage).length);
  if (isAlsoReportedWhole) return undefined;
  const partly = parts
    .map(([stage, own]) => ({ stage, ...countClusters(own), total: Math.max(...own.map((it) => it.total)) }))
    .filter((it) => it.count < it.total);
  return { stages: [...new Set(stages)].sort(compareStageNames), ...countClusters(all), ...(partly.length > 0 && { partly }) };
}

/** Merges an app's subsets into one entry, with the version that it has on them. `apps` is never empty. */
export function mergeAppSubsets(apps: readonly AppOnSubset[]): NamedApp {
  const [{ app }] = apps as [AppOnSubset];
  const { version: _version, before: _before, of: _of, isSetInValues: _isSetInValues, keepsVersion: _keeps, ...rest } = app;
  const unversioned = { ...rest, ...(apps.every((it) => it.app.keepsVersion) && { keepsVersion: true as const }) };
  const byVersion = Map.groupBy(apps, (it) => JSON.stringify([it.app.version, it.app.of]));
  const versions = [...byVersion.values()]
    .map(toStageVersion)
    .sort((one, other) => compareStageNames(one.stages[0] ?? "", other.stages[0] ?? ""));
  const [only] = versions.length === 1 ? versions : [];
  if (only !== undefined) {
    const { stages: _stages, ...version } = only;
    return { ...unversioned, ...version };
  }
  // A stage whose clusters differ has no version.
  const isUniform = (stage: string) => versions.filter((it) => it.stages.includes(stage)).length === 1;
  const byStage = versions
    .map((it) => ({ ...it, stages: it.stages.filter(isUniform) }))
    .filter((it) => it.version !== undefined && it.stages.length > 0);
  return byStage.length > 0 && apps.every((it) => it.stage !== "") ? { ...unversioned, byStage } : unversioned;
}

/** The previous version is included only if all subsets had it. */
function toStageVersion(same: readonly AppOnSubset[]): StageVersion {
  const [{ app }] = same as [AppOnSubset];
  const { version, before, of } = app;
  return {
    stages: summarizeLocations(same).stages,
    ...(version !== undefined && { version }),
    ...(before !== undefined && same.every((it) => it.app.before === before) && { before }),
    ...(of !== undefined && { of }),
    ...(same.some((it) => it.app.isSetInValues) && { isSetInValues: true }),
  };
}

/** Adds where the apps run. `subsets` are those of all the message's apps, and `getSubsets` returns those of one app. */
export function addLocations(
  named: NamedApps,
  { subsets, getSubsets }: { subsets: readonly ClusterSubset[]; getSubsets: (app: NamedApp) => readonly ClusterSubset[] },
): NamedApps {
  if (subsets.length === 0) return named;
  const on = summarizeLocations(subsets);
  const listed = named.listed.map((app) => {
    const own = getSubsets(app);
    return own.length === 0 || isSameValue(summarizeLocations(own), on) ? app : { ...app, on: summarizeLocations(own) };
  });
  return { ...named, listed, on };
}
