import { setTimeout as delay } from "node:timers/promises";
import type { ApiClient, WatchLine } from "./contract/api-client.ts";

/** A watch on the API server that runs until `stop`. */
export interface Followed {
  /** Rejects if the watch failed. */
  stop(): Promise<void>;
}

/** Reports the current state of each object under a path, and then each change to it. */
export function follow(
  { client, path }: { client: ApiClient; path: string },
  onObject: (object: WatchLine["object"]) => void,
): Followed {
  const ending = new AbortController();
  const { signal } = ending;
  const ended = followUntil(signal);
  return {
    async stop() {
      ending.abort();
      await ended;
    },
  };

  async function followUntil(stopped: AbortSignal): Promise<void> {
    try {
      // A server that has just started rejects or closes a watch while it fills its cache.
      for (;;) {
        for await (const { object } of client.watch(`${path}?watch=1`, { signal: stopped }))
          if (object?.metadata?.name !== undefined) onObject(object);
        await delay(100, undefined, { signal: stopped });
      }
    } catch (error) {
      if (!stopped.aborted) throw error;
    }
  }
}
