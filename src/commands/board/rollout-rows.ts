import { getCauseError, joinCauses } from "../../core/history/queries/cause-parts.ts";
import type { AppStage, ListedRollout } from "./views.ts";

/** A rollout that starts at least this long after the first rollout of a row counts as a promotion, and gets its own row. */
const groupWindowMs = 3_600_000;

type StageRollout = ListedRollout & { readonly name: string };

/** The rows of an app's rollouts, newest first. Stages that got a change together, with the same outcome, share a row. */
export function groupRollouts(stages: readonly Pick<AppStage, "name" | "rollouts">[]) {
  const getKey = (it: StageRollout) =>
    JSON.stringify([it.commit, it.outcome, it.title, it.versions, it.rolledBackFrom, it.wasFound]);
  const all = stages.flatMap(({ name, rollouts }) => rollouts.map((it) => ({ ...it, name })));
  const groups: [StageRollout, ...StageRollout[]][] = [];
  for (const it of all.sort((one, other) => one.startedMs - other.startedMs)) {
    const group = groups.findLast(([first]) => it.startedMs - first.startedMs < groupWindowMs && getKey(first) === getKey(it));
    if (group === undefined || group.some(({ name }) => name === it.name)) groups.push([it]);
    else group.push(it);
  }
  return groups.reverse().map((group) => ({
    first: group[0],
    stages: stages.flatMap(({ name }) => group.filter((it) => it.name === name)),
    causes: [
      ...Map.groupBy(
        group.flatMap((it) => it.failure ?? []),
        getCauseError,
      ).values(),
    ].map(joinCauses),
    tookMs: Math.max(...group.map(({ startedMs, endedMs = startedMs }) => endedMs - startedMs)),
  }));
}
