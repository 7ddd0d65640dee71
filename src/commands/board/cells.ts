import { selectAppVersion } from "../../core/app/version.ts";
import { getObjectName } from "../../core/fleet/helm-op.ts";
import type { HistoryApp, HistoryStage } from "../../core/history/queries/apps.ts";
import { getProblemExceptBlock } from "../../core/history/queries/blocks.ts";
import { formatFewClusters } from "../../core/history/queries/stage-names.ts";
import { isUnchangedSinceFirstSeen } from "./own-changes.ts";
import { buildStageView, buildStageViews } from "./stage-views.ts";
import type { StageView } from "./views.ts";

/** A tooltip lists this many of a stage's missing changes. */
const missingChangesMax = 3;

/** The clusters that serve as the name of a stage of these apps, and so may be a column title. */
export function findColumnClusters(apps: readonly HistoryApp[]): ReadonlySet<string> {
  const isNamedByClusters = (it: HistoryStage) => (it.isCluster ?? it.name === "") && formatFewClusters(it.history) !== "";
  const stages = apps.flatMap((app) => app.stages).filter(isNamedByClusters);
  return new Set(stages.flatMap(listClusterNames));
}

interface CellOptions {
  /** True if the page is about one cluster. It then does not compare the stages. */
  readonly isClusterPage: boolean;
  readonly columnClusters: ReadonlySet<string>;
}

/** The app's line on the front page: one cell for each of its stages. */
export function buildAppCells(app: HistoryApp, { isClusterPage, columnClusters }: CellOptions): readonly StageView[] {
  const cells = isClusterPage ? app.stages.map((it) => buildStageView(app.name, it)) : buildStageViews(app, missingChangesMax);
  return cells.map((cell, index) => {
    const stage = app.stages[index] as HistoryStage;
    const clusters = columnClusters.size === 0 ? [] : listClusterNames(stage).filter((it) => columnClusters.has(it));
    return {
      ...cell,
      // The cause of a block is shown once, above all apps.
      problem: getProblemExceptBlock(stage),
      clusters: clusters.length === 0 ? undefined : clusters,
      ownVersion: selectAppVersion(getObjectName(app.name), cell.current.versions),
      isAsFirstSeen: isUnchangedSinceFirstSeen(stage.history) || undefined,
    };
  });
}

function listClusterNames({ history }: HistoryStage): readonly string[] {
  return (history.clusters ?? []).map((it) => it.name);
}
