import { limits } from "../limits.ts";
import type { MessageRollout } from "./message.ts";
import { isConfirming } from "./progress.ts";

/**
 * The time from which a commit is shown as pending, in milliseconds since the epoch: at once (-Infinity) if it changes something,
 * never (Infinity) if it changes nothing and its outcome is near, and otherwise after a delay.
 */
export function pendingFromMs(
  rollout: Pick<MessageRollout, "changed" | "applied" | "confirming" | "waitingFor" | "startedMs">,
): number {
  if (rollout.changed) return -Infinity;
  return rollout.applied && isConfirming(rollout) ? Infinity : rollout.startedMs + limits.pendingAfterMs;
}
