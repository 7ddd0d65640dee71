import { type Dispatcher, fetch as undiciFetch } from "undici";

/** One response from a GitHub server that a Notification names: 100 pull requests with texts of 64 KiB are 7 MiB. */
export const gitHubAnswerBytesMax = 16 * 2 ** 20;

/** The signature of the global `fetch`. */
export type Fetch = (input: string | URL | Request, init?: RequestInit) => Promise<Response>;

/** A `fetch` that follows no redirect; the caller handles timeouts. `ca` has the trusted CAs, or is null for the system's. */
export type FetchTrusting = (ca: string | null) => Fetch;

/** For `onDeparture`, see HttpClientOptions. A request may wait long for its connection, so it is called only after that. */
export function fetchThrough(agent: Dispatcher, onDeparture: () => void): Fetch {
  const dispatcher = agent.compose(
    (dispatch) => (options, handler) =>
      dispatch(options, {
        ...handler,
        onRequestStart(controller, context) {
          onDeparture();
          handler.onRequestStart?.call(this, controller, context);
        },
      }),
  );
  // Node's types of `fetch` are those of the undici inside of it, which may be another version.
  const fetch = undiciFetch as unknown as (input: unknown, init: object) => Promise<Response>;
  return async (input, init) => {
    // undici would also offer zstd, which Node 20 cannot read.
    const headers = { "accept-encoding": "gzip", ...Object.fromEntries(new Headers(init?.headers)) };
    return await fetch(input, { ...init, headers, dispatcher });
  };
}
