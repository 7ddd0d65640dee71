import { reasonCodes } from "../rollout/reason-codes.ts";
import type { Rollout } from "../rollout/rollout.ts";

/**
 * Whether a GitRepo has anything to report in one target, if a Notification divides its clusters.
 *
 * - occupied: it has clusters there. A GitRepo without any cluster occupies the unnamed target once it has failed or is known to
 *   have none, because that must be reported somewhere.
 * - vacant: it has no cluster there, and none is about to come. Its stream ends, and resumes when a cluster comes.
 * - unsettled: no cluster is seen, but Fleet is still working (bundles come and go with a commit). No message is queued or
 *   withdrawn meanwhile.
 */
export type Occupancy = "occupied" | "vacant" | "unsettled";

export function occupancyOf({ rollout, deployments }: { rollout: Rollout; deployments: number }): Occupancy {
  const { clusters, phase, target, waitingFor } = rollout;
  if (clusters.total > 0) return "occupied";
  const isSettled =
    phase === "failed" || waitingFor.every(({ code }) => code === "NoTargets" || reasonCodes[code].work === "proof");
  if (!isSettled) return "unsettled";
  return target === "" && deployments === 0 ? "occupied" : "vacant";
}
