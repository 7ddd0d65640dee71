import { Agent } from "undici";
import type { Clock } from "../clock/clock.ts";
import { steadyClock } from "../clock/steady-clock.ts";
import { getAccountEgressUse } from "../core/destination/egress-use.ts";
import { limits } from "../core/limits.ts";
import type { HttpRequest, HttpResponse } from "./request.ts";
import { ConnectionPools, type ConnectorFactory } from "./connection-pools.ts";
import type { DnsResolver } from "./resolve.ts";
import { createEgressGuard, createOwnHostGuard, type EgressSettings, toConnectionUse } from "./egress.ts";
import { HttpExchange } from "./exchange.ts";
import { createGuardedConnector } from "./guarded-connector.ts";
import { type Fetch, type GuardedFetchFactory, createAgentFetch, hostResponseBytesMax } from "./guarded-fetch.ts";
import { HttpError } from "./http-error.ts";
import { noProxies, type ProxySettings } from "./proxy-choice.ts";

/** Covers the DNS lookup, TCP and TLS of one connection. */
const connectTimeoutMs = 5_000;

export interface HttpClientOptions {
  readonly egress: EgressSettings;
  /** None by default. */
  readonly proxies?: ProxySettings;
  /**
   * Called right before each request is written to its connection, including requests to a proxy. If it throws, nothing is
   * written.
   */
  readonly beforeSend?: () => void;
  /** For tests: the DNS resolver; `dns.lookup` by default. */
  readonly resolve?: DnsResolver;
  /** For tests: measures a request's `timeoutMs`. */
  readonly clock?: Clock;
}

/** The client for every request but those to Kubernetes. */
export interface HttpClient {
  /**
   * Sends one request and reads the response, whatever its status. Follows no redirect. `timeoutMs` covers the whole exchange. If
   * the status arrives but the body does not end, returns the partial response. A compressed body is not decoded.
   * @throws EgressRefusedError if the guard blocks the address; HttpError if there is no response.
   */
  request(request: HttpRequest, signal: AbortSignal): Promise<HttpResponse>;
  /** For a git host that a Notification names, with the same guard. A response above `hostResponseBytesMax` is an error. */
  readonly createGuardedFetch: GuardedFetchFactory;
  /** A `fetch` for the GitHub in the settings. It uses the proxies, and may reach any address (`createOwnHostGuard`). */
  readonly unguardedFetch: Fetch;
  /** Closes every connection at once. */
  close(): Promise<void>;
}

/** @throws RangeError for an entry of `egress.allow` that is neither an address, a CIDR nor a host suffix. */
export function createHttpClient({
  egress,
  proxies = noProxies,
  beforeSend = () => {},
  resolve,
  clock = steadyClock,
}: HttpClientOptions): HttpClient {
  const options = { timeoutMs: connectTimeoutMs, proxies, beforeSend, ...(resolve !== undefined && { resolve }) };
  const connector: ConnectorFactory = (tls, use) =>
    createGuardedConnector((protocol) => createEgressGuard(egress, toConnectionUse(use, protocol)), { ...options, tls });
  const pools = new ConnectionPools(connector, {
    connections: limits.hostInFlightMax,
    // The timer of each exchange covers headers and body.
    headersTimeout: 0,
    bodyTimeout: 0,
  });
  const hostPools = new ConnectionPools(connector, {
    connections: limits.ownerInFlightMax + limits.ownerQueriesMax,
    maxResponseSize: hostResponseBytesMax,
  });
  const ownConnector = createGuardedConnector((protocol) => createOwnHostGuard(egress, protocol), { ...options, tls: {} });
  const ownAgent = new Agent({ connect: ownConnector, allowH2: false });
  return {
    async request(request, signal) {
      const { method, body, receiver, timeoutMs, use = { isTenantUrl: false, hasCredentials: false } } = request;
      // A request without Accept-Encoding would allow the receiver every encoding.
      const headers = { "accept-encoding": "identity", ...request.headers };
      const { origin, pathname, search } = parseUrl(request.url, receiver);
      const exchange = new HttpExchange(receiver, beforeSend);
      return exchange.run({ clock, timeoutMs, signal }, () => {
        const sent = { origin, path: pathname + search, method, headers, ...(body !== "" && { body }) };
        pools.getAgent(request.tls, use, request.owner).dispatch(sent, exchange);
      });
    },
    createGuardedFetch:
      (ca, account = {}) =>
      async (input, init) => {
        const dispatcher = hostPools.getAgent(ca === null ? undefined : { ca, client: null }, getAccountEgressUse(account));
        return await createAgentFetch(dispatcher, beforeSend)(input, { ...init, redirect: "manual" });
      },
    unguardedFetch: createAgentFetch(ownAgent, beforeSend),
    async close() {
      await Promise.all([pools.close(), hostPools.close(), ownAgent.destroy()]);
    },
  };
}

/** Errors never quote the URL's path, because webhook paths are often secret. */
function parseUrl(text: string, receiver: string): URL {
  const url = URL.parse(text);
  if (url === null) throw createInvalidRequestError("The URL cannot be parsed. Allowed: https://host/path.");
  if (url.protocol !== "https:" && url.protocol !== "http:") {
    throw createInvalidRequestError(`The URL's scheme is ${url.protocol.slice(0, 20)} Allowed: https: and http:.`);
  }
  if (url.username !== "" || url.password !== "") {
    throw createInvalidRequestError(
      `The URL of ${receiver} contains credentials. Store them in a Secret and reference it in auth.basic.`,
    );
  }
  return url;
}

function createInvalidRequestError(message: string): HttpError {
  return new HttpError("InvalidRequest", { message, mayHaveArrived: false });
}
