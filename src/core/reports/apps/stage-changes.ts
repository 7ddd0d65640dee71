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
  const found = stages.flatMap((stageChanges) => stageChanges.changes.map(({ after }) => ({ stageChanges, ...after.identity })));
  const byName = Map.groupBy(found, (it) => it.name);
  const getSubsets = (
    { stage, scope, context: { rollout } }: StageChanges,
    bundles: readonly string[],
  ): readonly ClusterSubset[] => {
    const subsets = bundles.flatMap((it) => listBundleSubsets(it, scope, rollout));
    if (stage === unnamedStage) return subsets;
    return subsets.length === 0 ? [{ stage, clusters: [] }] : subsets.map((it) => ({ ...it, stage }));
  };
  const listed = [...byName.values()].slice(0, limits.namesInDescriptionMax).map((same) =>
    [...Map.groupBy(same, (it) => it.stageChanges)].flatMap(([stageChanges, own]): readonly AppOnSubset[] => {
      const bundles = own.map((it) => it.bundle);
      const named = nameAppsWithClusters(
        { bundles, changes: stageChanges.bundleChanges, ...stageChanges.scope },
        getSources(stageChanges.context),
      );
      return named.listed.flatMap(({ stage: _stage, on: _on, ...app }) =>
        getSubsets(stageChanges, bundles).map((it) => ({ ...it, app })),
      );
    }),
  );
  const apps = new Map(listed.filter((it) => it.length > 0).map((it) => [mergeAppSubsets(it), it]));
  const whole = nameBundleApps(
    { bundles: [...new Set(found.map((it) => it.bundle))], changes: bundleChanges },
    getSources(context),
  );
  if (apps.size === 0) return whole;
  const named = {
    commit: whole.commit,
    listed: [...apps.keys()],
    ...(byName.size > apps.size && { more: byName.size - apps.size }),
  };
  return addLocations(named, {
    subsets: stages.flatMap((it) => getSubsets(it, it.bundles)),
    getSubsets: (app) => apps.get(app) ?? [],
  });
}
