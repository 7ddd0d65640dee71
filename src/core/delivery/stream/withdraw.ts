import type { Rule } from "../../notification/rule.ts";
import { type DeliveryEffect, createUnsentNote } from "./effect.ts";
import { withdrawWaitingMessages } from "./queue.ts";
import { type DeliveryState, markUnsaved } from "./state.ts";
import type { StreamState } from "./stream.ts";

/** Withdraws waiting messages that may no longer be true. A message in flight stays, and under `every` all stay. */
export function withdrawStaleMessages(
  state: DeliveryState,
  { stream, rule }: { stream: StreamState; rule: Rule },
  now: number,
): DeliveryEffect[] {
  const count = rule.order === "every" ? 0 : withdrawWaitingMessages(stream);
  // The Delivery stores the counts of pending and failing streams.
  if (count > 0) markUnsaved(state, stream, { isUrgent: false, now });
  return createUnsentNote("superseded", stream.key, count);
}
