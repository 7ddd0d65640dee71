import type { Clock } from "../../clock/clock.ts";
import { Deadline } from "../../clock/deadline.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";

/**
 * A `fetch` that ends after `afterMs` or when its signal is aborted, whether or not `fetch` honours the signal. It resolves
 * only when the body has ended, so reading the body cannot hang either. Nothing is sent once the signal is aborted.
 */
export function timedFetch(fetch: Fetch, { clock, afterMs }: { clock: Clock; afterMs: number }): Fetch {
  return async (input, init = {}) => {
    init.signal?.throwIfAborted();
    const deadline = new Deadline({ clock, parent: init.signal ?? new AbortController().signal, afterMs });
    try {
      return await deadline.race(fetch(input, { ...init, signal: deadline.signal }).then(withBodyRead));
    } catch (error) {
      if (deadline.isOver) throw new DOMException(`no answer within ${afterMs / 1_000} s`, "TimeoutError");
      init.signal?.throwIfAborted();
      throw error;
    } finally {
      deadline.release();
    }
  };
}

/** The status of a write counts even if its body breaks off. So only a caller that reads such a body gets the error. */
async function withBodyRead(response: Response): Promise<Response> {
  if (response.body === null) return response;
  const body = await response.arrayBuffer().catch((error: unknown) => new ReadableStream({ start: (it) => it.error(error) }));
  return Object.defineProperty(new Response(body, response), "url", { value: response.url });
}
