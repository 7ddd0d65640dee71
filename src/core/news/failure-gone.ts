import { closingMessage } from "../delivery/deciding/orphan.ts";
import { enqueue } from "../delivery/stream/queue.ts";
import { standingOf } from "../delivery/stream/standing.ts";
import { type DeliveryState, markUnsaved } from "../delivery/stream/state.ts";
import type { StreamState } from "../delivery/stream/stream.ts";
import { mayAskFor } from "../message/asks-for.ts";
import type { Rule } from "../notification/rule.ts";

/**
 * Ends the failure of a GitRepo or target that is gone, so that no alert stays open. The message goes into the failure's own
 * stream, where it cannot overtake the failure. Calling this again is harmless.
 */
export function reportFailureGone(
  state: DeliveryState,
  { stream, rule }: { stream: StreamState; rule: Rule | null },
  now: number,
): void {
  if (rule?.config.type !== "webhook" || stream.identity.subject !== "") return;
  const isOpen = standingOf(stream, rule).hasOpenFailure || Boolean(stream.queue.at(-1)?.rollout.failure);
  const last = stream.queue.at(-1);
  // `when` has let the failure through. It is not asked about the GitRepo again, whose labels are gone with it.
  if ((!isOpen && last?.event !== "GitRepoRemoved") || !mayAskFor(rule, { type: "GitRepoRemoved", endsFailure: true })) return;
  stream.rule = rule;
  state.active.add(stream);
  const { kind } = enqueue(stream, rule, { ...closingMessage(stream, { fates: [], pullRequests: [] }, now), endsFailure: true });
  if (kind === "enqueued") markUnsaved(state, stream, { isUrgent: false, now });
}
