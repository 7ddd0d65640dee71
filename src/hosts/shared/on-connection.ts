import { subscribe, unsubscribe } from "node:diagnostics_channel";

/** Node publishes each new `fetch` connection on this channel, before anything is written to it. */
const channel = "undici:client:connected";

/**
 * Calls `listener` after a connection is made, just before the waiting request is sent. The machine may have been suspended since
 * `fetch` was called. A request that the listener aborts is not sent. The returned function unsubscribes.
 */
export function onConnection(listener: () => void): () => void {
  const connected = () => listener();
  subscribe(channel, connected);
  return () => unsubscribe(channel, connected);
}
