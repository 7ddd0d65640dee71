import { type App, gitRepoOf, type Stage } from "../../core/history/questions/apps.ts";
import { lackingIn } from "../../core/history/questions/lacking.ts";
import { remarkOn, withOwnVersions } from "../../core/history/questions/on-cluster.ts";
import { fewClustersOf } from "../../core/history/questions/stage-names.ts";
import { findWhatRuns } from "../../core/history/questions/what-runs.ts";
import { titleOf } from "../../core/history/recognised.ts";
import type { PastRollout, RolloutHistory } from "../../core/history/rollout-history.ts";
import type { Address } from "./address.ts";
import { troubledCommitOf } from "./own-changes.ts";
import type { StageNow } from "./views.ts";
import { namesEditedFields } from "../../core/released/cause.ts";

/** The stages of an app, each with at most `listedMax` of the changes or versions that it lacks. */
export function stagesNow(app: App, listedMax: number): readonly StageNow[] {
  const lacking = new Map(lackingIn(app).map((it) => [it.to, it]));
  return app.stages.map((stage) => {
    const found = lacking.get(stage);
    if (found === undefined) return stageNow(app.name, stage);
    const { from, changes, versions, isComplete } = found;
    const count = changes.length + (versions?.length ?? 0);
    const listed = { changes: changes.slice(0, listedMax), versions: versions?.slice(0, listedMax) };
    return {
      ...stageNow(app.name, stage),
      ...((count > 0 || !isComplete) && { lacks: { from: from.name, count, ...listed, isComplete } }),
    };
  });
}

/** It reads the `rollouts` of no healthy stage, because they are unpacked only when they are read. */
export function stageNow(appName: string, stage: Stage): StageNow {
  const { name, history, state, present, trouble, unseenSinceMs, onCluster } = stage;
  const { target, gate } = history;
  const { clusters: _stored, groups: _groups, ...current } = withOwnVersions(history.current, stage);
  const { runs: running, pending } = findWhatRuns(appName, stage);
  // A cluster that was left out may have neither the commit's versions nor its change.
  const isLeftOut = onCluster !== undefined && running === undefined && current.state === "deployed";
  const recognised = isLeftOut ? { title: "", versions: undefined, lastChange: undefined } : { title: titleOf(current, history) };
  const clusters = onCluster?.name ?? fewClustersOf(history);
  return {
    name: name || clusters || "all clusters",
    isCluster: (name === "" && clusters !== "") || stage.isCluster,
    isUnnamed: (name === "" && clusters === "") || undefined,
    hasRemedy: [current.cause, trouble ?? ""].some(namesEditedFields) || undefined,
    troubledCommit: troubledCommitOf(history),
    ...appAddressOf(history),
    target,
    state,
    present,
    trouble,
    unseenSinceMs,
    current: { ...current, ...recognised },
    running:
      running && running !== history.current
        ? { ...withOwnVersions(running, stage), groups: undefined, title: titleOf(running, history) }
        : undefined,
    pending,
    gate,
    remark: remarkOn(stage) || undefined,
    silentCount: stage.silent?.length,
    leftOutCount: leftOutOf(stage).length || undefined,
  };
}

/** The names of the clusters that a stage's success did not wait for. The answer about one cluster says that by its state. */
export function leftOutOf({ history: { current, clusters = [] }, onCluster }: Stage): readonly string[] {
  return current.state === "deployed" && onCluster === undefined ? clusters.filter((it) => it.isBehind).map((it) => it.name) : [];
}

/** The address of a rollout. It names the start only if the commit came again later. */
export function addressOf(history: RolloutHistory, rollout: PastRollout): Address {
  const { commit, startedMs } = rollout;
  const isNewest = history.rollouts.find((it) => it.commit === commit) === rollout;
  return { ...appAddressOf(history), target: history.target, commit, ...(!isNewest && { started: String(startedMs) }) };
}

export function appAddressOf(history: RolloutHistory): Pick<StageNow, "app" | "bundle"> {
  return { app: gitRepoOf(history), ...(history.whole && { bundle: history.bundle?.name }) };
}
