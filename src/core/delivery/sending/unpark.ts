import type { DeliveryState } from "../stream/state.ts";
import { markHeadQueued } from "../stream/queue-head.ts";
import type { StreamState } from "../stream/stream.ts";

/** Retries parked streams in the next step, after a change that may fix them (a Notification, an installation). O(streams). */
export function unparkStreams(state: DeliveryState, isAffected: (stream: StreamState) => boolean, now: number): void {
  for (const stream of state.streams.values())
    if (stream.head.phase === "parked" && isAffected(stream)) markHeadQueued(stream, now);
}
