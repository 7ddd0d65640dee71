import { isIP, type LookupFunction } from "node:net";
import { buildConnector } from "undici";
import { createCheckedLookup } from "./checked-lookup.ts";
import { type EgressGuard, EgressRefusedError } from "./egress.ts";
import { selectProxy, type ProxySettings } from "./proxy-choice.ts";
import { openTunnel, allowHostAdvice, ProxyError } from "./proxy-tunnel.ts";
import type { DnsResolver } from "./resolve.ts";
import { stripBrackets } from "./strip-brackets.ts";

export interface ConnectorOptions {
  /** Options of Node's `tls.connect`; {} for the system's. */
  readonly tls: { readonly ca?: string; readonly cert?: string; readonly key?: string };
  readonly timeoutMs: number;
  readonly proxies: ProxySettings;
  /** See HttpClientOptions. */
  readonly beforeSend: () => void;
  readonly resolve?: DnsResolver;
}

const unresolvedText = `the host could not be resolved locally. To let the proxy resolve it, ${allowHostAdvice}`;

/**
 * An undici connector that checks the address before it connects, with or without a proxy. undici does not call `lookup` for IP
 * literals (github-facts §6.3), so those are checked here. A name is resolved once, and the connection uses the checked address.
 * A proxy also gets that address, unless `--allow-egress` allows the name (src/http/why-a-proxy-is-given-addresses.md).
 */
export function createGuardedConnector(
  getGuard: (protocol: string) => EgressGuard,
  options: ConnectorOptions,
): buildConnector.connector {
  const connectSecure = createProtocolConnector(getGuard("https:"), options);
  const connectPlain = createProtocolConnector(getGuard("http:"), options);
  return (target, callback) => (target.protocol === "https:" ? connectSecure : connectPlain)(target, callback);
}

function createProtocolConnector(guard: EgressGuard, options: ConnectorOptions): buildConnector.connector {
  const { tls, timeoutMs, proxies, beforeSend } = options;
  const lookup = createCheckedLookup(guard, options.resolve);
  const connect = buildConnector({ ...tls, allowH2: false, lookup: toNodeLookup(lookup), timeout: timeoutMs });
  return (target, callback) => {
    const hostname = stripBrackets(target.hostname);
    const reason = isIP(hostname) === 0 ? null : guard.getBlockReason(hostname, hostname);
    if (reason !== null) return callback(new EgressRefusedError(hostname, reason), null);
    const port = target.port || (target.protocol === "https:" ? "443" : "80");
    const { protocol } = target;
    const proxy = selectProxy(proxies, { protocol, hostname, port });
    if (proxy === null) return connect(target, callback);
    const connectThroughProxy = (host: string) =>
      openTunnel({ proxy, protocol, host, isResolved: host !== hostname, port, timeoutMs, beforeSend }, (error, socket) => {
        if (socket === null) callback(error ?? new Error("no tunnel"), null);
        else if (protocol === "https:") connect({ ...target, httpSocket: socket }, callback);
        else callback(null, socket);
      });
    if (isIP(hostname) !== 0 || guard.trustsName(hostname)) return connectThroughProxy(hostname);
    lookup(hostname, (error, addresses) => {
      if (error instanceof EgressRefusedError) return callback(error, null);
      if (error !== null) return callback(new ProxyError("ERR_PROXY_LOOKUP", unresolvedText), null);
      // Proxies have IPv4 more often than IPv6.
      connectThroughProxy((addresses.find((it) => it.family === 4) ?? addresses[0])?.address ?? "");
    });
  };
}

function toNodeLookup(lookup: DnsResolver): LookupFunction {
  return (hostname, { all }, callback) =>
    lookup(hostname, (error, addresses) => {
      const [first] = addresses;
      if (error !== null || first === undefined) return callback(error, "");
      return all === true ? callback(null, [...addresses]) : callback(null, first.address, first.family);
    });
}
