import { isLeftover } from "./leftover-identity.ts";
import { type StreamState, isPending } from "./stream.ts";

/**
 * Why the stream fails: it has something to say, and the last attempt failed; or whether it has cannot be told, since the rule's `when` cannot be asked.
 * "" where it does not fail. What was taken back does not fail any more, whatever came of its attempts. Nor does what was left in a place where the
 * destination no longer writes: people have nothing to mend there.
 */
export function failureOf(stream: StreamState): string {
  if (isLeftover(stream.identity)) return "";
  return (isPending(stream) ? stream.lastError : "") || stream.conditionError;
}
