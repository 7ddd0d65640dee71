import type { Rollout } from "../../rollout/rollout.ts";
import type { ReceiverPosition } from "./receiver-position.ts";

/** True where the receiver was told that the commit is deployed. */
export function saysDeployed(event: ReceiverPosition["event"]): boolean {
  return event === "GitRepoReady" || event === "GitRepoRolledBack";
}

/** True where the receiver was told that the commit was deployed, whatever became of it since. */
export function wasDeployed(event: ReceiverPosition["event"]): boolean {
  return saysDeployed(event) || event === "GitRepoDegraded";
}

/** True where what was told may still change: the commit has no outcome. */
export function saysUnsettled(event: ReceiverPosition["event"]): boolean {
  return event === "GitRepoDeploying" || event === "any";
}

/**
 * True where a receiver that was told this last does not know the rollout's phase.
 *
 * | it was told last            | the rollout is deploying | ready | failed |
 * |-----------------------------|--------------------------|-------|--------|
 * | of another commit           | news                     | news  | news   |
 * | Deploying, or it may be any | -                        | news  | news   |
 * | Ready, RolledBack           | -                        | -     | news   |
 * | Failed, Degraded            | -                        | news  | -      |
 * | Removed (it was closed)     | news                     | news  | news   |
 *
 * So on a commit that was told as deployed a new attempt (forceSync, a changed spec) is silent until it fails, and on a failed one only its recovery is news.
 */
export function isNews({ phase, key }: Rollout, told: ReceiverPosition): boolean {
  if (told.commit !== key.commit || saysClosed(told.event)) return true;
  if (phase === "deploying") return false;
  if (phase === "ready") return !saysDeployed(told.event);
  return saysUnsettled(told.event) || saysDeployed(told.event);
}

/** True where the commit was closed ("No longer reported"): it is reported again, so nothing of it is known to the receiver. */
function saysClosed(event: ReceiverPosition["event"]): boolean {
  return event === "GitRepoRemoved";
}

/** What is only waited for when everything else of the rule holds: at first sight such a rollout is not "in progress" yet. */
const waitsThatPass = new Set(["AwaitingPoll", "AwaitingBranchHead", "Settling", "JobNotSeen"]);

/** True for a rollout that looks as if it had been deployed before Signalman saw it: it is waited for in silence (docs/guarantees.md#first-sight). */
export function looksSettled(rollout: Rollout): boolean {
  const { clusters } = rollout;
  return clusters.total > 0 && clusters.ready === clusters.total && rollout.waitingFor.every((it) => waitsThatPass.has(it.code));
}
