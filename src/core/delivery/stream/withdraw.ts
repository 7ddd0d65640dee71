import type { Rule } from "../../notification/rule.ts";
import { type DeliveryEffect, noteUnsent } from "./effect.ts";
import { withdrawWaiting } from "./queue.ts";
import { type DeliveryState, markUnsaved } from "./state.ts";
import type { StreamState } from "./stream.ts";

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
