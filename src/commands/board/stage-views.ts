import { type HistoryApp, getSourceKey, type HistoryStage } from "../../core/history/queries/apps.ts";
import { listStageGaps } from "../../core/history/queries/stage-gaps.ts";
import { formatStageNote, selectClusterVersions } from "../../core/history/queries/on-cluster.ts";
import { formatFewClusters } from "../../core/history/queries/stage-names.ts";
import { findWhatRuns } from "../../core/history/queries/what-runs.ts";
import { getDisplayTitle } from "../../core/history/display-texts.ts";
import type { PastRollout, RolloutHistory } from "../../core/history/rollout-history.ts";
import type { BoardAddress } from "./address.ts";
import { getUnhealthyCommit } from "./own-changes.ts";
import type { StageView } from "./views.ts";
import { mentionsEditedFields } from "../../core/released/cause.ts";

/** The stages of an app, each with at most `listedMax` of its missing changes or versions. */
export function buildStageViews(app: HistoryApp, listedMax: number): readonly StageView[] {
  const missingByStage = new Map(listStageGaps(app).map((it) => [it.to, it]));
  return app.stages.map((stage) => {
    const found = missingByStage.get(stage);
    if (found === undefined) return buildStageView(app.name, stage);
    const { from, changes, versions, isComplete } = found;
    const count = changes.length + (versions?.length ?? 0);
    const listed = { changes: changes.slice(0, listedMax), versions: versions?.slice(0, listedMax) };
    return {
      ...buildStageView(app.name, stage),
      ...((count > 0 || !isComplete) && { lacks: { from: from.name, count, ...listed, isComplete } }),
    };
  });
}

/** Does not read the `rollouts` of a healthy stage, because reading them decompresses them. */
export function buildStageView(appName: string, stage: HistoryStage): StageView {
  const { name, history, state, present, problem, unseenSinceMs, onCluster } = stage;
  const { target, gate } = history;
  const { clusters: _stored, groups: _groups, ...current } = selectClusterVersions(history.current, stage);
  const { runs: running, pending } = findWhatRuns(appName, stage);
  // An excluded cluster may have neither the commit's versions nor its change.
  const isExcluded = onCluster !== undefined && running === undefined && current.state === "deployed";
  const commitDetails = isExcluded
    ? { title: "", versions: undefined, lastChange: undefined }
    : { title: getDisplayTitle(current, history) };
  const clusters = onCluster?.name ?? formatFewClusters(history);
  return {
    name: name || clusters || "all clusters",
    isCluster: (name === "" && clusters !== "") || stage.isCluster,
    isUnnamed: (name === "" && clusters === "") || undefined,
    hasRemedy: [current.cause, problem ?? ""].some(mentionsEditedFields) || undefined,
    troubledCommit: getUnhealthyCommit(history),
    ...getAppAddress(history),
    target,
    state,
    present,
    problem,
    unseenSinceMs,
    current: { ...current, ...commitDetails },
    running:
      running && running !== history.current
        ? { ...selectClusterVersions(running, stage), groups: undefined, title: getDisplayTitle(running, history) }
        : undefined,
    pending,
    gate,
    remark: formatStageNote(stage) || undefined,
    silentCount: stage.offlineClusters?.length,
    leftOutCount: listExcludedClusters(stage).length || undefined,
  };
}

/**
 * The names of the clusters that a stage's success did not wait for. A view of one cluster shows that through its state instead.
 */
export function listExcludedClusters({ history: { current, clusters = [] }, onCluster }: HistoryStage): readonly string[] {
  return current.state === "deployed" && onCluster === undefined ? clusters.filter((it) => it.isBehind).map((it) => it.name) : [];
}

/** The address of a rollout. It includes the start time only if the commit was deployed again later. */
export function getRolloutAddress(history: RolloutHistory, rollout: PastRollout): BoardAddress {
  const { commit, startedMs } = rollout;
  const isNewest = history.rollouts.find((it) => it.commit === commit) === rollout;
  return { ...getAppAddress(history), target: history.target, commit, ...(!isNewest && { started: String(startedMs) }) };
}

export function getAppAddress(history: RolloutHistory): Pick<StageView, "app" | "bundle"> {
  return { app: getSourceKey(history), ...(history.parent && { bundle: history.bundle?.name }) };
}
