import type { CoreState } from "../state/core-state.ts";
import { reportApps } from "./apps/report-apps.ts";
import { type Considered, consider } from "./commits/consider.ts";
import { reportGate } from "./gates.ts";
import { considerConcerned } from "./origins/concerned.ts";
import type { Reported } from "./pass.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { healthyForMsOf } from "../gate/gate-times.ts";

// The one entry of this folder for a verdict on a rollout. A rule has a gate, or else it has a stream of commits and maybe apps.

type Judged = Parameters<typeof reportGate>[1] &
  Parameters<typeof considerConcerned>[1] & {
    /** The verdict on all clusters of the target. `rollout` may count only those of some stages. */
    readonly ofApps: Rollout;
  };

/** Passes the verdict on one GitRepo to the streams of one rule. */
export function report(state: CoreState, judged: Judged, now: number): Reported {
  if (healthyForMsOf(judged.rule) > 0) return reportGate(state, judged, now);
  const { followed, ...ofCommits } = considerConcerned(state, judged, now);
  const ofApps = reportApps(state.delivery, { followed, rollout: judged.ofApps }, now);
  return {
    ...ofCommits,
    wakeAtMs: Math.min(ofCommits.wakeAtMs, ofApps.wakeAtMs),
    effects: [...ofCommits.effects, ...ofApps.effects],
  };
}

/** Passes the combined verdict on a group of GitRepos to the group's stream. A group has neither a gate nor apps. */
export function reportGroup(state: CoreState, considered: Considered, now: number): Reported {
  return consider(state.delivery, considered, now);
}
