import { isGrouping } from "../group/repository-group.ts";
import { asksOnlyForApps } from "../delivery/stream/told-apps.ts";
import { isHistory } from "../notification/resolving/context-conflicts.ts";
import { mayAskFor, readsStage } from "../message/asks-for.ts";
import { stageData } from "../message/stage-data.ts";
import type { Rule } from "../notification/rule.ts";
import type { Stage } from "../verdict/stage.ts";

/** `when` is asked once for each rule and stage. A `Staging` gives all clusters of a stage the same object. */
const answers = new WeakMap<Rule, WeakMap<Stage, boolean>>();

/**
 * Returns a test for the stages whose clusters count for a rule's rollouts; undefined if all count. That is so without a filter
 * on the stage, and if the filter refuses all `stages`: it then refuses each message too. The events of apps need no such test,
 * because they have a record for each stage.
 */
export function countingStages(rule: Rule, stages: readonly Stage[]): ((stage: Stage) => boolean) | undefined {
  if (stages.length < 2 || !readsStage(rule) || asksOnlyForApps(rule) || isGrouping(rule) || isHistory(rule)) return undefined;
  const known = answers.get(rule) ?? new WeakMap<Stage, boolean>();
  answers.set(rule, known);
  const isAccepted = (stage: Stage) => {
    const answer = known.get(stage) ?? [...rule.events].some((type) => mayAskFor(rule, { type, ...stageData([stage]) }));
    known.set(stage, answer);
    return answer;
  };
  return new Set(stages.map(isAccepted)).size === 2 ? isAccepted : undefined;
}
