import type { DeliveryState } from "../stream/state.ts";
import { becomeQueued } from "../stream/front.ts";
import type { StreamState } from "../stream/stream.ts";

/** Retries parked streams in the next step, after a change that may fix them (a Notification, an installation). O(streams). */
export function unpark(state: DeliveryState, concerns: (stream: StreamState) => boolean, now: number): void {
  for (const stream of state.streams.values()) if (stream.front.phase === "parked" && concerns(stream)) becomeQueued(stream, now);
}
