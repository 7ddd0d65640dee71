import { isGroupingRule } from "../group/repository-group.ts";
import { hasOnlyAppEvents } from "../delivery/stream/reported-apps.ts";
import { isHistoryRule } from "../notification/resolving/context-conflicts.ts";
import { mayAcceptEvent, filterReadsStage } from "../message/rule-filter.ts";
import { buildStageFields } from "../message/stage-data.ts";
import type { Rule } from "../notification/rule.ts";
import type { Stage } from "../verdict/stage.ts";

/** `when` is asked once for each rule and stage. A `StageResolver` gives all clusters of a stage the same object. */
const resultsByRule = new WeakMap<Rule, WeakMap<Stage, boolean>>();

/**
 * Returns a test for the stages whose clusters count for a rule's rollouts; undefined if all count. That is so without a filter
 * on the stage, and if the filter refuses all `stages`: it then refuses each message too. The events of apps need no such test,
 * because they have a record for each stage.
 */
export function createStageFilter(rule: Rule, stages: readonly Stage[]): ((stage: Stage) => boolean) | undefined {
  if (stages.length < 2 || !filterReadsStage(rule) || hasOnlyAppEvents(rule) || isGroupingRule(rule) || isHistoryRule(rule))
    return undefined;
  const cached = resultsByRule.get(rule) ?? new WeakMap<Stage, boolean>();
  resultsByRule.set(rule, cached);
  const isAccepted = (stage: Stage) => {
    const result =
      cached.get(stage) ?? [...rule.events].some((type) => mayAcceptEvent(rule, { type, ...buildStageFields([stage]) }));
    cached.set(stage, result);
    return result;
  };
  return new Set(stages.map(isAccepted)).size === 2 ? isAccepted : undefined;
}
