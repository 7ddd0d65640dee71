import type { Clock } from "../../clock/clock.ts";
import { getCheckinGapMaxMs } from "../../core/fleet/checkins.ts";
import type { ClusterRecord } from "../../core/fleet/record.ts";
import type { CoreState } from "../../core/state/core-state.ts";
import type { Engine } from "../../engine/engine.ts";

/**
 * Simulates the agents' check-ins after a recording's last line. Otherwise every cluster would go offline. An agent that is
 * overdue gets none. Nor does one that a bundle still waits for: a check-in would confirm its outdated status.
 */
export function continueCheckins(state: CoreState, engine: Engine, clock: Clock): void {
  const schedule = ({ isLastSeenEstimated: _replaced, ...cluster }: ClusterRecord) =>
    clock.wakeAt(Math.max(clock.now(), cluster.lastSeenMs + cluster.checkinIntervalMs), () => {
      const record = { ...cluster, lastSeenMs: clock.now() };
      engine.feed({ kind: "fleet", change: { kind: "put", record } });
      schedule(record);
    });
  const unanswered = findUnansweredClusters(state);
  for (const it of state.inventory.clusters())
    if (clock.now() - it.lastSeenMs <= getCheckinGapMaxMs(it) && !unanswered.includes(it.name)) schedule(it);
}

function findUnansweredClusters({ memories }: CoreState): readonly string[] {
  const deployments = [...memories.values()].flatMap((it) =>
    [...it.awaitingAgent.keys()].flatMap((uid) => it.deployments.get(uid) ?? []),
  );
  return deployments.filter((it) => it.health.code !== null).map((it) => it.clusterName);
}
