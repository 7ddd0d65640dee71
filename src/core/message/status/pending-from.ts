import type { MessageRollout } from "../message.ts";
import { isConfirming } from "../sentences/progress.ts";

/** A rollout that has not been applied for this long is shown as pending even if it may turn out to change nothing. */
export const pendingAfterMs = 30_000;

/**
 * The time from which a commit is shown as pending, in milliseconds since the epoch: at once (-Infinity) if it changes something,
 * never (Infinity) if it changes nothing and its outcome is near, and otherwise after a delay.
 */
export function getPendingFromMs(
  rollout: Pick<MessageRollout, "changed" | "applied" | "confirming" | "waitingFor" | "startedMs">,
): number {
  if (rollout.changed) return -Infinity;
  return rollout.applied && isConfirming(rollout) ? Infinity : rollout.startedMs + pendingAfterMs;
}
