import { type App, gitRepoOf, type Stage } from "../../core/rollout-history/questions/apps.ts";
import { lackingIn } from "../../core/rollout-history/questions/lacking.ts";
import type { PastRollout, RolloutHistory } from "../../core/rollout-history/rollout-history.ts";
import type { Address } from "./address.ts";
import type { StageNow } from "./views.ts";

/** The stages of an app, each with at most `listedMax` of the changes that it lacks. */
export function stagesNow(app: App, listedMax: number): readonly StageNow[] {
  const lacking = lackingIn(app).filter((it) => it.changes.length > 0 || !it.isComplete);
  return app.stages.map((stage) => {
    const found = lacking.find((it) => it.to === stage);
    if (found === undefined) return stageNow(stage);
    const { from, changes, isComplete } = found;
    return {
      ...stageNow(stage),
      lacks: { from: from.name, count: changes.length, changes: changes.slice(0, listedMax), isComplete },
    };
  });
}

/** It leaves `rollouts` alone, which are unpacked only when they are read. */
export function stageNow({ name, history }: Stage): StageNow {
  const { target, current, running, gate } = history;
  return { name: name || "all clusters", app: gitRepoOf(history), target, current, running, gate };
}

/** The address of a rollout. It names the start only if the commit came again later. */
export function addressOf(history: RolloutHistory, rollout: PastRollout): Address {
  const { commit, startedMs } = rollout;
  const isNewest = history.rollouts.find((it) => it.commit === commit) === rollout;
  return { app: gitRepoOf(history), target: history.target, commit, ...(!isNewest && { started: String(startedMs) }) };
}
