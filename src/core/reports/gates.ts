import { reconcileGate } from "./commits/reconcile-gate.ts";
import type { GitRepoView } from "../fleet/git-repo-view.ts";
import { type WatchedInterval, buildGateObservation } from "../gate/observation.ts";
import type { RolloutEvaluation } from "../verdict/evaluate.ts";
import type { CoreState } from "../state/core-state.ts";
import { toStreamKey } from "../delivery/stream/stream.ts";
import { toGateTime } from "../gate/gate-time.ts";
import { getHealthyForMs } from "../gate/gate-durations.ts";
import type { GateTime } from "../message/history/history-data.ts";
import { isHistoryRule } from "../notification/resolving/context-conflicts.ts";
import type { Rule, TargetSet } from "../notification/rule.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { listStageTargets } from "../state/stage-resolver.ts";
import type { ReportResult } from "./context.ts";
import type { StreamInput } from "./commits/reconcile-stream.ts";
import { clustersWakeKey } from "../state/watched.ts";

type EvaluatedGate = StreamInput & { readonly evaluation: RolloutEvaluation; readonly view: GitRepoView };

/** Passes a verdict to a gate's stream, with the interval that the watches have covered. */
export function reportGate({ delivery, watched, clusterWatch }: CoreState, evaluated: EvaluatedGate, now: number): ReportResult {
  const { fromMs } = watched.interval;
  const untilMs = Math.max(watched.interval.untilMs, clusterWatch.syncedMs);
  const observation = buildGateObservation(
    evaluated.evaluation,
    { view: evaluated.view, modified: evaluated.rule.modified },
    { fromMs, untilMs: Math.min(untilMs, now) },
  );
  const { wakeAtMs, checkAtMs, effects } = reconcileGate(delivery, { ...evaluated, observation }, now);
  // In a replay the watched interval extends to the end of the recording, so the clock must wake the gate.
  if (checkAtMs <= untilMs) return { wakeAtMs: Math.min(wakeAtMs, checkAtMs), effects, isReportDue: false };
  watched.wakes.setSooner(evaluated.view.gitRepo.uid, checkAtMs);
  return { wakeAtMs, effects, isReportDue: false };
}

/**
 * The gate's times that a history shows for its target. Of several gates, the one with the longest `healthyFor` counts. undefined
 * if the rule is not a history, or if the target has no gate.
 */
export function findHistoryGateTime(
  { delivery }: CoreState,
  { rule, rules, rollout }: { rule: Rule; rules: readonly Rule[]; rollout: Rollout },
): GateTime | undefined {
  if (!isHistoryRule(rule)) return undefined;
  // The unnamed target has the clusters that no named target has, so its key consists of the names of all targets.
  const toUnnamedKey = ({ targets }: TargetSet) => targets.map((it) => `/${it.name}`).join("");
  const toClustersKey = ({ target, targets }: Rule) => target || toUnnamedKey(targets.configured ?? targets);
  // A gate on the clusters of all stages appears in the history of each stage.
  const { configured } = rule.targets;
  const isStageTarget = configured !== undefined && listStageTargets(rule.targets).includes(rule.target);
  const clustersKeys = new Set([toClustersKey(rule), ...(isStageTarget ? [toUnnamedKey(configured)] : [])]);
  const gates = rules.filter((it) => getHealthyForMs(it) > 0 && clustersKeys.has(toClustersKey(it)));
  const [longest] = gates.sort((one, other) => getHealthyForMs(other) - getHealthyForMs(one));
  if (longest === undefined) return undefined;
  const { namespace: gitRepoNamespace, name: gitRepoName } = rollout.gitRepo;
  const gate = delivery.streams.get(toStreamKey({ ...longest, gitRepoNamespace, gitRepoName, subject: "" }))?.gate;
  return gate && toGateTime(gate, rollout, getHealthyForMs(longest));
}

/**
 * Records the interval that the watches have covered, and schedules an evaluation of the GitRepos whose gates waited for that.
 */
export function recordWatchProgress({ watched, toEvaluate, clusterWatch }: CoreState, interval: WatchedInterval): [] {
  watched.interval = interval;
  for (const uid of watched.wakes.listDue(interval.untilMs)) {
    watched.wakes.delete(uid);
    if (uid === clustersWakeKey) clusterWatch.dueMs = 0;
    else toEvaluate.add(uid);
  }
  return [];
}
