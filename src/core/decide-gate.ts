import { considerGate } from "./delivery/deciding/consider-gate.ts";
import type { consider } from "./delivery/deciding/consider.ts";
import type { GitRepoView } from "./fleet/inventory.ts";
import { type WatchedSpan, sightOf } from "./gate/sight.ts";
import type { Judgement } from "./rollout/judge.ts";
import type { CoreState } from "./state/core-state.ts";

type Judged = Parameters<typeof consider>[1] & { readonly judgement: Judgement; readonly view: GitRepoView };

/** Passes a verdict to a gate's stream, with what the watches have seen. */
export function decideGate(
  { delivery, watched, clusterWatch }: CoreState,
  judged: Judged,
  now: number,
): ReturnType<typeof consider> {
  const { fromMs } = watched.span;
  const untilMs = Math.max(watched.span.untilMs, clusterWatch.syncedMs);
  const sight = sightOf(
    judged.judgement,
    { view: judged.view, modified: judged.rule.modified },
    { fromMs, untilMs: Math.min(untilMs, now) },
  );
  const { wakeAtMs, lookAtMs, effects } = considerGate(delivery, { ...judged, sight }, now);
  // A recording is known to its end, so the clock decides there.
  if (lookAtMs <= untilMs) return { wakeAtMs: Math.min(wakeAtMs, lookAtMs), effects, isReportDue: false };
  watched.wakes.setSooner(judged.view.gitRepo.uid, lookAtMs);
  return { wakeAtMs, effects, isReportDue: false };
}

export function takeWatched({ watched, toJudge }: CoreState, span: WatchedSpan): [] {
  watched.span = span;
  for (const uid of watched.wakes.due(span.untilMs)) {
    watched.wakes.delete(uid);
    toJudge.add(uid);
  }
  return [];
}
