import type { Rule } from "../../notification/rule.ts";
import { type DeliveryEffect, noteUnsent } from "../stream/effect.ts";
import { withdrawWaiting } from "../stream/queue.ts";
import { type DeliveryState, markUnsaved } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";

/** Withdraws waiting messages that may no longer be true. A message in flight stays, and under `every` all stay. */
export function withdraw(
  state: DeliveryState,
  { stream, rule }: { stream: StreamState; rule: Rule },
  now: number,
): DeliveryEffect[] {
  const count = rule.order === "every" ? 0 : withdrawWaiting(stream);
  // The Delivery stores the counts of pending and failing streams.
  if (count > 0) markUnsaved(state, stream, { isUrgent: false, now });
  return noteUnsent("superseded", stream.key, count);
}
