import type { Clock } from "../../clock/clock.ts";
import { DeadlineExceededError, withinDeadline } from "../../clock/within-deadline.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";

/**
 * A `fetch` that ends after `afterMs` or when its signal is aborted, whether or not `fetch` honours the signal. It resolves
 * only when the body has ended, so reading the body cannot hang either. Nothing is sent once the signal is aborted.
 */
export function withFetchTimeout(fetch: Fetch, { clock, afterMs }: { clock: Clock; afterMs: number }): Fetch {
  return async (input, init = {}) => {
    init.signal?.throwIfAborted();
    const signal = init.signal ?? new AbortController().signal;
    const isRead = (init.method ?? "GET") === "GET" || new Request(input).url.endsWith("/graphql");
    try {
      return await withinDeadline({ clock, signal, afterMs }, async (deadline) =>
        bufferBody(await fetch(input, { ...init, signal: deadline.signal }), { isRead }),
      );
    } catch (error) {
      if (error instanceof DeadlineExceededError)
        throw new DOMException(`no response within ${afterMs / 1_000} s`, "TimeoutError");
      signal.throwIfAborted();
      throw error;
    }
  };
}

/**
 * Rejects if the body of a successful read is truncated, which Octokit would treat as an empty result. For a write or an error
 * response the status is what matters, so only a caller that reads such a body gets the error.
 */
async function bufferBody(response: Response, { isRead }: { isRead: boolean }): Promise<Response> {
  if (response.body === null) return response;
  const body = await response.arrayBuffer().catch((error: unknown) => {
    if (isRead && response.ok) throw new Error("the response was truncated", { cause: error });
    return new ReadableStream({ start: (it) => it.error(error) });
  });
  return Object.defineProperty(new Response(body, response), "url", { value: response.url });
}
