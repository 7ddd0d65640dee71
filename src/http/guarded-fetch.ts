import { type Dispatcher, fetch as undiciFetch } from "undici";
import type { HostAccount } from "../core/destination/account.ts";
import { ContentEncodingError, checkContentEncoding, parseContentEncodings, type AcceptedEncoding } from "./content-encoding.ts";

/** One response from a GitHub server that a Notification names: 100 pull requests with texts of 64 KiB are 7 MiB. */
export const hostResponseBytesMax = 16 * 2 ** 20;

/** The signature of the global `fetch`. */
export type Fetch = (input: string | URL | Request, init?: RequestInit) => Promise<Response>;

/** A `fetch` that follows no redirect; the caller handles timeouts. `ca` has the trusted CAs, or is null for the system's. */
export type GuardedFetchFactory = (ca: string | null, account?: Pick<HostAccount, "isTenantUrl">) => Fetch;

/**
 * A `fetch` that offers gzip, unless the caller requests "identity", and rejects a response in any other encoding. For
 * `beforeSend`, see HttpClientOptions. A request may wait a long time for its connection, so the hook is called only after that.
 */
export function createAgentFetch(agent: Dispatcher, beforeSend: () => void): Fetch {
  // Node's types of `fetch` are those of the undici inside of it, which may be another version.
  const fetch = undiciFetch as unknown as (input: unknown, init: object) => Promise<Response>;
  return async (input, init) => {
    const headers = Object.fromEntries(new Headers(init?.headers));
    const offered = headers["accept-encoding"] === "identity" ? "identity" : "gzip";
    const dispatcher = agent.compose(createInterceptor(offered, beforeSend));
    return await fetch(input, { ...init, headers: { ...headers, "accept-encoding": offered }, dispatcher });
  };
}

/** undici's `fetch` decodes any encoding that a response names, so the response is checked before `fetch` sees it. */
function createInterceptor(offered: AcceptedEncoding, beforeSend: () => void): Dispatcher.DispatcherComposeInterceptor {
  return (dispatch) => (options, handler) =>
    dispatch(options, {
      ...handler,
      onRequestStart(controller, context) {
        beforeSend();
        handler.onRequestStart?.call(this, controller, context);
      },
      onResponseStart(controller, ...response) {
        const [status, headers] = response;
        if (status >= 200 && headers["content-encoding"] !== undefined) {
          const reason = checkContentEncoding({ status, headers }, { sender: new URL(options.origin ?? "").host, offered });
          if (reason !== null) return controller.abort(new ContentEncodingError(reason));
          // `fetch` reads the raw headers, and would leave "gzip, identity" undecoded. It gets the encoding that was checked.
          headers["content-encoding"] = parseContentEncodings({ status, headers })[0] ?? "identity";
          controller.rawHeaders = headers;
        }
        handler.onResponseStart?.call(this, controller, ...response);
      },
    });
}
