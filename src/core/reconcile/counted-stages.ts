import { isGroupingRule } from "../group/repository-group.ts";
import { hasOnlyAppEvents } from "../delivery/stream/reported-apps.ts";
import { isHistoryRule } from "../notification/resolving/context-conflicts.ts";
import { mayAcceptEvent, filterReadsStage } from "../message/rule-filter.ts";
import { buildStageFields } from "../message/stage-data.ts";
import type { Rule } from "../notification/rule.ts";
import type { Stage } from "../verdict/stage.ts";

/** `when` is evaluated once for each rule and stage. A `StageResolver` returns the same object for all clusters of a stage. */
const resultsByRule = new WeakMap<Rule, WeakMap<Stage, boolean>>();

/**
 * Returns a predicate for the stages whose clusters count for a rule's rollouts; undefined if all count. All count if there is no
 * filter on the stage, or if the filter rejects all `stages`: it then rejects each message too. App events need no such
 * predicate, because they have a record for each stage.
 */
export function createStageFilter(rule: Rule, stages: readonly Stage[]): ((stage: Stage) => boolean) | undefined {
  // A group and a history also count the clusters of all stages.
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
  const acceptsOnlySome = new Set(stages.map(isAccepted)).size === 2;
  return acceptsOnlySome ? isAccepted : undefined;
}
