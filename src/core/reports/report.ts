import type { CoreState } from "../state/core-state.ts";
import { reportApps } from "./apps/report-apps.ts";
import { type StreamInput, reconcileStream } from "./commits/reconcile-stream.ts";
import { reportGate } from "./gates.ts";
import { reconcileRelatedStreams } from "./origins/related-streams.ts";
import type { ReportResult } from "./context.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { getHealthyForMs } from "../gate/gate-durations.ts";

// The entry point of this folder for a verdict on a rollout. A rule has either a gate, or a stream of commits and possibly apps.

type ReportInput = Parameters<typeof reportGate>[1] &
  Parameters<typeof reconcileRelatedStreams>[1] & {
    /** The verdict on all clusters of the target. `rollout` may count only those of some stages. */
    readonly appsRollout: Rollout;
  };

/** Passes the verdict on one GitRepo to the streams of one rule. */
export function reportRollout(state: CoreState, input: ReportInput, now: number): ReportResult {
  if (getHealthyForMs(input.rule) > 0) return reportGate(state, input, now);
  const { reconciled, ...commitsResult } = reconcileRelatedStreams(state, input, now);
  const appsResult = reportApps(state.delivery, { reconciled, rollout: input.appsRollout }, now);
  return {
    ...commitsResult,
    wakeAtMs: Math.min(commitsResult.wakeAtMs, appsResult.wakeAtMs),
    effects: [...commitsResult.effects, ...appsResult.effects],
  };
}

/** Passes the combined verdict on a group of GitRepos to the group's stream. A group has neither a gate nor apps. */
export function reportGroup(state: CoreState, input: StreamInput, now: number): ReportResult {
  return reconcileStream(state.delivery, input, now);
}
