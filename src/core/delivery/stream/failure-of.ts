import { isLeftover } from "./leftover-identity.ts";
import { type StreamState, isPending } from "./stream.ts";

/**
 * Returns the last error if a message is pending, else the error of the rule's `when`, else "". A withdrawn message no longer
 * counts as failing. A leftover never does: the destination no longer writes there, so users have nothing to fix.
 */
export function failureOf(stream: StreamState): string {
  if (isLeftover(stream.identity)) return "";
  return (isPending(stream) ? stream.lastError : "") || stream.conditionError;
}
