import { getRolloutLandings, includesLanding } from "../landing-changes.ts";
import type { PastRollout, RolloutHistory, RolloutOutcome } from "../rollout-history.ts";

/**
 * The list of stored outcomes is fixed, and does not include "heldUp", for a rollout that was only blocked by an older failure.
 */
export type ShownOutcome = RolloutOutcome | "heldUp";

/**
 * The rollouts of a history, newest first. Those of one bundle include each change that Fleet's Job could not read in its folder.
 */
export function listPastRollouts({ rollouts, parent, bundle, knownSinceMs }: RolloutHistory): readonly PastRollout[] {
  if (parent === undefined || bundle === undefined) return rollouts;
  const app = bundle.app?.name ?? bundle.shortName;
  const isUnread = ({ failure, isHeldUp, startedMs }: PastRollout) =>
    failure?.unreadApps?.includes(app) === true && isHeldUp !== true && startedMs >= knownSinceMs;
  const unread = parent.rollouts.filter((it) => isUnread(it) && rollouts.every((own) => own.commit !== it.commit));
  // The versions and the changes of such a rollout are those of the whole GitRepo.
  const own = unread.map((it) => ({ ...it, versions: undefined, changes: undefined }));
  return own.length === 0 ? rollouts : [...rollouts, ...own].sort((one, other) => other.startedMs - one.startedMs);
}

/**
 * The outcome to show for one of `rollouts`. Every rollout that a rollback undoes is stored as "rolledBack". Its earlier outcome
 * is shown instead if it had failed, or if it was only undone along with a newer rollout and its change has been deployed again.
 */
export function getShownOutcome(rollout: PastRollout, rollouts: readonly PastRollout[]): ShownOutcome {
  const { outcome, isHeldUp } = rollout;
  if (outcome !== "rolledBack") return outcome === "failed" && isHeldUp === true ? "heldUp" : outcome;
  const earlierOutcome = getOutcomeBeforeRollback(rollout);
  const hasFailed = (earlierOutcome === "failed" || earlierOutcome === "degraded") && isHeldUp !== true;
  const isDeployedAgain =
    rollout.deployedMs !== undefined && !wasNewestAtRollback(rollout, rollouts) && hasReturned(rollout, rollouts);
  return hasFailed || isDeployedAgain ? earlierOutcome : outcome;
}

/** True for the rollout that was the newest when a rollback came. Each rollback has exactly one. */
export function wasNewestAtRollback(rollout: PastRollout, rollouts: readonly PastRollout[]): boolean {
  return rollout.outcome === "rolledBack" && rollouts[rollouts.indexOf(rollout) - 1]?.rolledBackFrom !== undefined;
}

function getOutcomeBeforeRollback({ failure, deployedMs }: PastRollout): RolloutOutcome {
  if (deployedMs === undefined) return failure === undefined ? "replaced" : "failed";
  if (failure === undefined) return "deployed";
  return failure.sinceMs < deployedMs ? "recovered" : "degraded";
}

/** True if the rollout's landings were deployed again after the last rollback that took them away. */
function hasReturned(rollout: PastRollout, rollouts: readonly PastRollout[]): boolean {
  const landings = getRolloutLandings(rollout).added;
  for (const newer of rollouts.slice(0, rollouts.indexOf(rollout))) {
    if (newer.deployedMs === undefined) continue;
    const { added, removed } = getRolloutLandings(newer);
    if (removed.some((it) => it.by === "rollback" && includesLanding(landings, it))) return false;
    if (added.some((it) => includesLanding(landings, it))) return true;
  }
  return false;
}
