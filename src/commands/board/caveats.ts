import type { HistoryApp, HistoryStage } from "../../core/history/queries/apps.ts";
import { getProblemExceptBlock } from "../../core/history/queries/blocks.ts";
import { hasUnhealthyBundle } from "../../core/history/queries/bundle-apps.ts";
import { formatOfflineClusters } from "../../core/history/queries/offline-clusters.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import { formatNameList } from "../../core/message/sentences/names.ts";
import { capitalize } from "../../core/text/letter-case.ts";
import { listExcludedClusters } from "./stage-views.ts";
import type { BoardView } from "./views.ts";

/**
 * The caveats of the front page. Each is shown once, because an expired token or an offline cluster can affect a hundred apps.
 */
export function collectBoardCaveats(apps: readonly HistoryApp[]): NonNullable<BoardView["caveats"]> {
  const all = apps.flatMap((app) => app.stages.flatMap(listStageCaveats).map((text) => ({ app, text })));
  return [...Map.groupBy(all, (it) => it.text)].map(([text, group]) => {
    const names = [...new Set(group.map((it) => it.app))].map((it) => it.name);
    return { text, apps: formatNameList(names, names.length) };
  });
}

/** Warnings about a stage that is deployed. */
export function listStageCaveats(stage: HistoryStage): readonly string[] {
  if (stage.state !== "deployed") return [];
  const texts = [
    getProblemExceptBlock(stage),
    capitalize(formatOfflineClusters(stage.offlineClusters)),
    describeExcludedClusters(stage),
    describeStuckGitRepo(stage.history.parent),
  ];
  return texts.flatMap((it) => it || []);
}

function describeExcludedClusters(stage: HistoryStage): string {
  const names = listExcludedClusters(stage);
  return names.length === 0
    ? ""
    : `Excluded clusters, which may be running an older commit: ${formatNameList(names, names.length)}`;
}

/** A GitRepo can be stuck while each of its bundles is healthy on an older commit. A block is shown above the apps instead. */
function describeStuckGitRepo(parent: RolloutHistory | undefined): string {
  if (parent === undefined || parent.blocked !== undefined || hasUnhealthyBundle(parent)) return "";
  const { state, cause } = parent.current;
  return state === "waiting" || state === "degraded" ? `${parent.gitRepo} is ${state}: ${cause}` : "";
}
