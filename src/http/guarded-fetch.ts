import { type Dispatcher, fetch as undiciFetch } from "undici";
import { limits } from "../core/limits.ts";
import { ConnectionPools, type MakeConnector } from "./connection-pools.ts";

/** One response from a GitHub server that a Notification names: 100 pull requests with texts of 64 KiB are 7 MiB. */
export const gitHubAnswerBytesMax = 16 * 2 ** 20;

/** The signature of the global `fetch`. */
export type Fetch = (input: string | URL | Request, init?: RequestInit) => Promise<Response>;

export interface GuardedFetch {
  /**
   * For libraries that need a `fetch` (Octokit). Follows no redirect; the caller handles timeouts. `ca` has the trusted CA
   * certificates, or is null for the system's.
   */
  readonly fetchTrusting: (ca: string | null) => Fetch;
  /** Closes every connection at once. */
  close(): Promise<void>;
}

/** `fetch` with connections that are made by a connector of ours. An answer above `gitHubAnswerBytesMax` is an error. */
export function guardedFetch(connector: MakeConnector, onDeparture: () => void): GuardedFetch {
  const pools = new ConnectionPools(connector, {
    connections: limits.ownerInFlightMax + limits.ownerQuestionsMax,
    maxResponseSize: gitHubAnswerBytesMax,
  });
  return {
    fetchTrusting: (ca) => async (input, init) => {
      const dispatcher = pools.of(ca === null ? undefined : { ca, client: null });
      return await fetchThrough(dispatcher, onDeparture)(input, { ...init, redirect: "manual" });
    },
    close: () => pools.close(),
  };
}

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
