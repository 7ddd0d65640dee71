import { considerGate } from "./commits/consider-gate.ts";
import type { GitRepoView } from "../fleet/inventory.ts";
import { type WatchedSpan, observationOf } from "../gate/observation.ts";
import type { Judgement } from "../verdict/judge.ts";
import type { CoreState } from "../state/core-state.ts";
import { streamKey } from "../delivery/stream/stream.ts";
import { gateTimeOf } from "../gate/gate-time.ts";
import { healthyForMsOf } from "../gate/gate-times.ts";
import type { GateTime } from "../message/history/for-history.ts";
import { isHistory } from "../notification/resolving/context-conflicts.ts";
import type { Rule, TargetSet } from "../notification/rule.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { stageTargetsIn } from "../state/staging.ts";
import type { Reported } from "./pass.ts";
import type { Considered } from "./commits/consider.ts";
import { clustersWake } from "../state/watched.ts";

type Judged = Considered & { readonly judgement: Judgement; readonly view: GitRepoView };

/** Passes a verdict to a gate's stream, with what the watches have seen. */
export function reportGate({ delivery, watched, clusterWatch }: CoreState, judged: Judged, now: number): Reported {
  const { fromMs } = watched.span;
  const untilMs = Math.max(watched.span.untilMs, clusterWatch.syncedMs);
  const observation = observationOf(
    judged.judgement,
    { view: judged.view, modified: judged.rule.modified },
    { fromMs, untilMs: Math.min(untilMs, now) },
  );
  const { wakeAtMs, checkAtMs, effects } = considerGate(delivery, { ...judged, observation }, now);
  // In a replay the watched span reaches to the end of the recording, so the clock must wake the gate.
  if (checkAtMs <= untilMs) return { wakeAtMs: Math.min(wakeAtMs, checkAtMs), effects, isReportDue: false };
  watched.wakes.setSooner(judged.view.gitRepo.uid, checkAtMs);
  return { wakeAtMs, effects, isReportDue: false };
}

/**
 * The gate's times that a history shows for its target. Of several gates, the one with the longest `healthyFor` counts. undefined
 * if the rule is not a history, or if the target has no gate.
 */
export function gateTimeFor(
  { delivery }: CoreState,
  { rule, rules, rollout }: { rule: Rule; rules: readonly Rule[]; rollout: Rollout },
): GateTime | undefined {
  if (!isHistory(rule)) return undefined;
  // The unnamed target has other clusters in a Notification with other targets.
  const unnamedIn = ({ targets }: TargetSet) => targets.map((it) => `/${it.name}`).join("");
  const clustersOf = ({ target, targets }: Rule) => target || unnamedIn(targets.written ?? targets);
  // A gate on the clusters of all stages shows in the history of each.
  const { written } = rule.targets;
  const isOfStage = written !== undefined && stageTargetsIn(rule.targets).includes(rule.target);
  const own = new Set([clustersOf(rule), ...(isOfStage ? [unnamedIn(written)] : [])]);
  const gates = rules.filter((it) => healthyForMsOf(it) > 0 && own.has(clustersOf(it)));
  const [longest] = gates.sort((one, other) => healthyForMsOf(other) - healthyForMsOf(one));
  if (longest === undefined) return undefined;
  const { namespace: gitRepoNamespace, name: gitRepoName } = rollout.gitRepo;
  const gate = delivery.streams.get(streamKey({ ...longest, gitRepoNamespace, gitRepoName, subject: "" }))?.gate;
  return gate && gateTimeOf(gate, rollout, healthyForMsOf(longest));
}

/** Records how far the watches have come, and schedules a verdict for the GitRepos whose gates waited for that. */
export function takeWatched({ watched, toJudge, clusterWatch }: CoreState, span: WatchedSpan): [] {
  watched.span = span;
  for (const uid of watched.wakes.due(span.untilMs)) {
    watched.wakes.delete(uid);
    if (uid === clustersWake) clusterWatch.dueMs = 0;
    else toJudge.add(uid);
  }
  return [];
}
