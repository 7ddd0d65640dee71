import type { Rule } from "../../notification/rule.ts";
import type { DeliveryEffect } from "../stream/effect.ts";
import { takeBackWaiting } from "../stream/queue.ts";
import { type DeliveryState, markUnsaved } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";

/**
 * What waits in the stream's queue is not known to be so any more, and nothing can be told instead: it is taken back, but for what is on the wire.
 * Under `every` nothing is taken back.
 */
export function takeBack(
  state: DeliveryState,
  { stream, rule }: { stream: StreamState; rule: Rule },
  now: number,
): DeliveryEffect[] {
  const count = rule.order === "every" ? 0 : takeBackWaiting(stream);
  if (count === 0) return [];
  // What is stored says how many wait, and fail.
  markUnsaved(state, stream, { isUrgent: false, now });
  return [{ kind: "note", note: { kind: "superseded", stream: stream.key, count } }];
}
