import { type AppOnSubset, type ClusterSubset, mergeAppSubsets, addLocations } from "../../app/app-locations.ts";
import { limits } from "../../limits.ts";
import type { RolloutChanges } from "../../verdict/bundles/bundle-changes.ts";
import type { NamedApps } from "../../verdict/bundles/named-apps.ts";
import { selectChangedClusters } from "../../verdict/bundles/cluster-selection.ts";
import { nameBundleApps, nameAppsWithClusters } from "../changes/name-apps.ts";
import { computeChangesByPart } from "../changes/cluster-view.ts";
import { type AffectedClusterFilter, listBundleSubsets } from "../changes/app-clusters.ts";
import type { AppChange, AppReportContext } from "./app-report-context.ts";
import { unnamedStage } from "../../verdict/empty-values.ts";

// One message can cover several stages, as when `shop` is deployed to `test` and `prod` together. Each stage has its own
// verdict and versions, so the changes are split by stage, and the results are merged into one entry for each app.

/** The part of a message that is about one stage: the affected bundles, and what has happened to them. */
export interface StageChanges {
  readonly context: AppReportContext;
  /** The stage from the clusters, a name or a folder; "" if there is none. */
  readonly stage: string;
  readonly changes: readonly AppChange[];
  readonly bundles: readonly string[];
  readonly bundleChanges: RolloutChanges;
  readonly scope: AffectedClusterFilter;
}

export function groupChangesByStage(all: readonly AppChange[], whole: AppReportContext): readonly StageChanges[] {
  const byStage = Map.groupBy(all, ({ after }) => JSON.stringify([after.clusterStage, after.identity.stage]));
  return [...byStage.values()].map((changes) => {
    const [{ after, context = whole }] = changes as [AppChange];
    const bundles = changes.map((it) => it.after.identity.bundle);
    const before = changes.flatMap((it) => it.before?.record.ran ?? []);
    const bundleChanges = computeChangesByPart({ names: bundles, before }, getSources(context));
    return {
      context,
      stage: after.clusterStage ?? after.identity.stage ?? "",
      changes,
      bundles,
      bundleChanges,
      scope: { ...computeClusterScope(changes), added: bundleChanges.added },
    };
  });
}

function getSources({ rollout, ledger, stream }: AppReportContext) {
  return { rollout, ledger: ledger(), journal: stream.journal };
}

/** The clusters that a message names: the failing or unready ones for a problem, or else those whose content has changed. */
function computeClusterScope(changes: readonly AppChange[]): AffectedClusterFilter {
  const [{ event }] = changes as [AppChange];
  if (event === "AppFailed") return { only: "failing" };
  if (event === "AppWarning" || event === "AppWaiting") return { only: "unready" };
  const byBundle = changes.flatMap(({ before, after: { identity }, context }) => {
    const bundle = context?.targetBundles.byName.get(identity.bundle);
    const places = bundle && selectChangedClusters(before?.record.ran, bundle);
    return places === undefined ? [] : [[identity.bundle, places] as const];
  });
  return byBundle.length === 0 ? {} : { places: Object.fromEntries(byBundle) };
}

/** Names each app once, with its stages and its version in each. `context` is the one for all clusters. */
export function nameAppsAcrossStages(
  stages: readonly StageChanges[],
  { bundleChanges, context }: { bundleChanges: RolloutChanges; context: AppReportContext },
): NamedApps {
  const only = stages.length === 1 ? stages[0] : undefined;
  // A context whose `clusterStage` is "" is not limited to a named stage, so there are no stages to merge.
  if (only?.context.clusterStage === "")
    return nameAppsWithClusters({ bundles: only.bundles, changes: bundleChanges, ...only.scope }, getSources(only.context));
  const instances = stages.flatMap((stageChanges) =>
    stageChanges.changes.map(({ after: { identity } }) => ({ stageChanges, name: identity.name, bundle: identity.bundle })),
  );
  const byName = Map.groupBy(instances, (it) => it.name);
  const subsetsPerApp = [...byName.values()].slice(0, limits.namesInDescriptionMax).map(listAppOnSubsets);
  const subsetsByApp = new Map(subsetsPerApp.filter((it) => it.length > 0).map((it) => [mergeAppSubsets(it), it]));
  const withoutStages = nameBundleApps(
    { bundles: [...new Set(instances.map((it) => it.bundle))], changes: bundleChanges },
    getSources(context),
  );
  if (subsetsByApp.size === 0) return withoutStages;
  const named = {
    commit: withoutStages.commit,
    listed: [...subsetsByApp.keys()],
    ...(byName.size > subsetsByApp.size && { more: byName.size - subsetsByApp.size }),
  };
  return addLocations(named, {
    subsets: stages.flatMap((it) => listStageSubsets(it, it.bundles)),
    getSubsets: (app) => subsetsByApp.get(app) ?? [],
  });
}

/** For the bundles of one app: each affected subset of clusters, with the app's name and version in that subset's stage. */
function listAppOnSubsets(instances: readonly { stageChanges: StageChanges; bundle: string }[]): readonly AppOnSubset[] {
  return [...Map.groupBy(instances, (it) => it.stageChanges)].flatMap(([stageChanges, inStage]) => {
    const { bundleChanges, scope, context } = stageChanges;
    const bundles = inStage.map((it) => it.bundle);
    const { listed } = nameAppsWithClusters({ bundles, changes: bundleChanges, ...scope }, getSources(context));
    // The app's location is dropped here, because `addLocations` computes it from the subsets of all stages.
    return listed.flatMap(({ stage: _stage, on: _on, ...app }) =>
      listStageSubsets(stageChanges, bundles).map((it) => ({ ...it, app })),
    );
  });
}

/** The affected clusters of these bundles in one stage. */
function listStageSubsets({ stage, scope, context }: StageChanges, bundles: readonly string[]): readonly ClusterSubset[] {
  const subsets = bundles.flatMap((it) => listBundleSubsets(it, scope, context.rollout));
  if (stage === unnamedStage) return subsets;
  const wholeStage = { stage, clusters: [] };
  return subsets.length === 0 ? [wholeStage] : subsets.map((it) => ({ ...it, stage }));
}
