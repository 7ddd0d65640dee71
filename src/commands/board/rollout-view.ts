import { shortSha } from "../../core/message/sentences/names.ts";
import type { App, Stage } from "../../core/history/questions/apps.ts";
import type { PastRollout, RolloutHistory } from "../../core/history/rollout-history.ts";
import type { Address } from "./address.ts";
import { addressOf, appAddressOf, stageNow } from "./stages-now.ts";
import type { NothingView, RolloutView } from "./views.ts";

/** Statuses link here from every commit, also from one that has no rollout of its own. */
export function rolloutView({ app, stage }: { app: App; stage: Stage }, address: Address): RolloutView | NothingView {
  const { history } = stage;
  const { rollouts, current } = history;
  const found = rolloutOf(history, address);
  if (found === null) {
    return {
      kind: "nothing",
      title: `No rollout of ${shortSha(address.commit ?? "")} is known`,
      text: "The commit changed nothing here, went out with a later one, has not reached Fleet yet, or lies before the history.",
      link: { text: `All rollouts of ${app.name}`, address: appAddressOf(history) },
    };
  }
  const { commit, rollout } = found;
  const index = rollout === null ? -1 : rollouts.indexOf(rollout);
  const [newer, older] = [rollouts[index - 1], rollouts[index + 1]];
  const ends = rollouts.slice(0, index + 1).flatMap((it) => [it.removedMs, it === rollout ? undefined : it.deployedMs]);
  const known = ends.filter((it) => it !== undefined);
  return {
    kind: "rollout",
    appName: app.name,
    stage: stageNow(stage),
    commit,
    rollout,
    ranUntilMs: rollout?.deployedMs === undefined || known.length === 0 ? undefined : Math.min(...known),
    isCurrent: index <= 0 && current.state !== "removed",
    older: older && addressOf(history, older),
    newer: newer && addressOf(history, newer),
  };
}

/** The commit's own rollout, or else the one that brought it as a pull request. */
export function rolloutOf(
  { rollouts, current }: RolloutHistory,
  { commit: asked = "", started }: Address,
): { commit: string; rollout: PastRollout | null } | null {
  const isMeant = (commit: string) =>
    commit === asked || (/^[0-9a-f]{4,}$/i.test(asked) && commit.startsWith(asked.toLowerCase()));
  const own = rollouts.find((it) => isMeant(it.commit) && (started === undefined || started === String(it.startedMs)));
  if (started !== undefined && own === undefined) return null;
  if (own !== undefined) return { commit: own.commit, rollout: own };
  if (isMeant(current.commit)) return { commit: current.commit, rollout: null };
  for (const rollout of rollouts) {
    const merged = rollout.pullRequests.find((it) => isMeant(it.mergeCommit));
    if (merged !== undefined) return { commit: merged.mergeCommit, rollout };
  }
  return null;
}
