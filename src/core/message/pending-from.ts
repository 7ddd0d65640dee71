import { limits } from "../limits.ts";
import type { MessageRollout } from "./message.ts";

/**
 * The time from which a commit is shown as pending, in milliseconds since the epoch: at once (-Infinity) if it changes something,
 * after a delay if that is not known yet, never (Infinity) if it changes nothing. A paused deployment is only staged and keeps
 * its deploymentID, so its changes are unknown until the pause ends.
 */
export function pendingFromMs({
  changed,
  applied,
  clusters,
  startedMs,
}: Pick<MessageRollout, "changed" | "applied" | "clusters" | "startedMs">): number {
  if (changed) return -Infinity;
  return applied && clusters.paused === 0 ? Infinity : startedMs + limits.pendingAfterMs;
}
