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
 * True if the rollout's phase must be reported to a receiver at `position`.
 *
 * | last reported               | the rollout is deploying | ready  | failed |
 * |-----------------------------|--------------------------|--------|--------|
 * | another commit              | report                   | report | report |
 * | Deploying, or it may be any | -                        | report | report |
 * | Ready, RolledBack           | -                        | -      | report |
 * | Failed, Degraded            | -                        | report | -      |
 * | Removed (it was closed)     | report                   | report | report |
 *
 * So a new attempt (forceSync, a changed spec) at a deployed commit is reported only if it fails, and at a failed commit only if
 * it succeeds.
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
