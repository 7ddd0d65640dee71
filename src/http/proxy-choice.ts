import { isIP } from "node:net";
import ipaddr from "ipaddr.js";
import { stripBrackets } from "./strip-brackets.ts";

/** HTTPS_PROXY, HTTP_PROXY and NO_PROXY; "" and [] if unset. */
export interface ProxySettings {
  readonly https: string;
  readonly http: string;
  readonly except: readonly ProxyException[];
}

/** One entry of NO_PROXY. */
export type ProxyException =
  | { readonly kind: "all" }
  | { readonly kind: "unreadable"; readonly entry: string }
  | { readonly kind: "cidr"; readonly cidr: readonly [ipaddr.IPv4 | ipaddr.IPv6, number] }
  | { readonly kind: "host"; readonly name: string; readonly isSubdomainsOnly: boolean; readonly port: string };

export const noProxies: ProxySettings = { https: "", http: "", except: [] };

/** Where a request goes. `hostname` is without brackets, `port` is never "". */
export interface ProxyTarget {
  readonly protocol: string;
  readonly hostname: string;
  readonly port: string;
}

/** The proxy for a request; null for a direct connection. Reads the variables as curl and Go programs (kubectl, Fleet) do. */
export function selectProxy({ https, http, except }: ProxySettings, target: ProxyTarget): URL | null {
  const proxy = target.protocol === "https:" ? https : http;
  return proxy === "" || except.some((it) => isExcepted(it, target)) ? null : new URL(proxy);
}

/**
 * Parses the comma-separated entries of NO_PROXY. A host may end with a port.
 * - `*` matches everything.
 * - An address or CIDR matches requests to an IP literal.
 * - `example.com` matches that host and its subdomains.
 * - `.example.com` and `*.example.com` match only the subdomains.
 * - Any other entry matches nothing.
 */
export function parseNoProxy(text: string): readonly ProxyException[] {
  return text
    .split(",")
    .map((it) => it.trim().toLowerCase())
    .filter((it) => it !== "")
    .map(parseProxyException);
}

function parseProxyException(entry: string): ProxyException {
  if (entry === "*") return { kind: "all" };
  if (ipaddr.isValidCIDR(entry)) return { kind: "cidr", cidr: ipaddr.parseCIDR(entry) };
  const bare = stripBrackets(entry);
  if (isIP(bare) !== 0) return { kind: "cidr", cidr: [ipaddr.parse(bare), isIP(bare) === 4 ? 32 : 128] };
  const [, dot, name, port = ""] = /^(\*?\.)?([a-z0-9_][-a-z0-9_.]*?)\.?(?::(\d{1,5}))?$/.exec(entry) ?? [];
  if (name !== undefined) return { kind: "host", name, isSubdomainsOnly: dot !== undefined, port };
  return { kind: "unreadable", entry };
}

function isExcepted(exception: ProxyException, { hostname, port }: ProxyTarget): boolean {
  switch (exception.kind) {
    case "all":
      return true;
    case "unreadable":
      return false;
    case "cidr": {
      if (isIP(hostname) === 0) return false;
      const address = ipaddr.process(hostname);
      return address.kind() === exception.cidr[0].kind() && address.match(...exception.cidr);
    }
    case "host": {
      const host = hostname.toLowerCase().replace(/\.$/, "");
      const isSubdomain = host.endsWith(`.${exception.name}`);
      const isHost = isSubdomain || (!exception.isSubdomainsOnly && host === exception.name);
      return isHost && (exception.port === "" || exception.port === port);
    }
  }
}
