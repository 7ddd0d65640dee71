import type { DeliveryState } from "../stream/state.ts";
import { setPhase } from "../stream/head.ts";
import type { StreamState } from "../stream/stream.ts";

/** Something changed that may heal what is parked (a Notification, an installation): it is tried again with the next step. Costs O(streams). */
export function unpark(state: DeliveryState, concerns: (stream: StreamState) => boolean, now: number): void {
  for (const stream of state.streams.values())
    if (stream.head.phase === "parked" && concerns(stream)) setPhase(stream, "queued", now);
}
