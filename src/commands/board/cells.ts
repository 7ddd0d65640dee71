import { appVersionOf } from "../../core/app/version.ts";
import { objectNameOf } from "../../core/fleet/helm-op.ts";
import type { App, Stage } from "../../core/history/questions/apps.ts";
import { troubleBesideBlock } from "../../core/history/questions/blocks.ts";
import { fewClustersOf } from "../../core/history/questions/stage-names.ts";
import { isAsFirstSeen } from "./own-changes.ts";
import { stageNow, stagesNow } from "./stages-now.ts";
import type { StageNow } from "./views.ts";

/** A tooltip names this many of the changes that a stage lacks. */
const lackingListed = 3;

/** The clusters that stand in for a stage of these apps, and so may head a column. */
export function columnClustersOf(apps: readonly App[]): ReadonlySet<string> {
  const isNamedByClusters = (it: Stage) => (it.isCluster ?? it.name === "") && fewClustersOf(it.history) !== "";
  const stages = apps.flatMap((app) => app.stages).filter(isNamedByClusters);
  return new Set(stages.flatMap(clusterNamesIn));
}

interface Page {
  /** True if the page is about one cluster. It then does not compare the stages. */
  readonly isOfCluster: boolean;
  readonly columnClusters: ReadonlySet<string>;
}

/** The app's line on the front page: one cell for each of its stages. */
export function cellsOf(app: App, { isOfCluster, columnClusters }: Page): readonly StageNow[] {
  const cells = isOfCluster ? app.stages.map((it) => stageNow(app.name, it)) : stagesNow(app, lackingListed);
  return cells.map((cell, index) => {
    const stage = app.stages[index] as Stage;
    const clusters = columnClusters.size === 0 ? [] : clusterNamesIn(stage).filter((it) => columnClusters.has(it));
    return {
      ...cell,
      // The cause of a block stands once, above all apps.
      trouble: troubleBesideBlock(stage),
      clusters: clusters.length === 0 ? undefined : clusters,
      ownVersion: appVersionOf(objectNameOf(app.name), cell.current.versions),
      isAsFirstSeen: isAsFirstSeen(stage.history) || undefined,
    };
  });
}

function clusterNamesIn({ history }: Stage): readonly string[] {
  return (history.clusters ?? []).map((it) => it.name);
}
