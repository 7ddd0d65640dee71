import { isConfirmation } from "../../verdict/reasons/reason-codes.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import type { ReceiverPosition } from "./receiver-position.ts";

export function isDeployedEvent(event: ReceiverPosition["event"]): boolean {
  return event === "GitRepoReady" || event === "GitRepoRolledBack";
}

export function isFailureEvent(event: ReceiverPosition["event"]): boolean {
  return event === "GitRepoFailed" || event === "GitRepoDegraded";
}

/** True if the event implies that the commit was deployed, even if it has degraded since. */
export function impliesDeployed(event: ReceiverPosition["event"]): boolean {
  return isDeployedEvent(event) || event === "GitRepoDegraded";
}

/** True if the receiver may have no outcome for the commit yet. */
export function isUnsettledEvent(event: ReceiverPosition["event"]): boolean {
  return event === "GitRepoDeploying" || event === "GitRepoWaiting" || event === "any";
}

/**
 * True if the rollout's phase is news to a receiver at the position `position`.
 *
 * | last reported               | the rollout is deploying | ready | failed |
 * |-----------------------------|--------------------------|-------|--------|
 * | another commit              | news                     | news  | news   |
 * | Deploying, or it may be any | -                        | news  | news   |
 * | Ready, RolledBack           | -                        | -     | news   |
 * | Failed, Degraded            | -                        | news  | -      |
 * | Removed (it was closed)     | news                     | news  | news   |
 *
 * So a new attempt (forceSync, a changed spec) at a deployed commit is news only if it fails; at a failed one, if it succeeds.
 */
export function isPhaseUnreported({ phase, key }: Rollout, position: ReceiverPosition): boolean {
  if (position.commit !== key.commit || position.event === "GitRepoRemoved") return true;
  if (phase === "deploying") return false;
  if (phase === "ready") return !isDeployedEvent(position.event);
  return isUnsettledEvent(position.event) || isDeployedEvent(position.event);
}

/**
 * True if the rollout seems deployed before Signalman saw it. Its progress is not reported
 * (docs/reference/guarantees-in-detail.md#discovery).
 */
export function isAlreadySettled(rollout: Rollout): boolean {
  const { clusters } = rollout;
  return clusters.total > 0 && clusters.ready === clusters.total && rollout.waitingFor.every(isConfirmation);
}
