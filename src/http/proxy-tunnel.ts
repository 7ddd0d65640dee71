import { type ClientRequestArgs, request as requestPlain } from "node:http";
import { request as requestTls } from "node:https";
import type { Socket } from "node:net";

/** Why a tunnel failed. `connectText` (exchange.ts) explains each `code`. Never contains the proxy's credentials. */
export class ProxyError extends Error {
  override readonly name = "ProxyError";
  readonly code: "ERR_PROXY_UNREACHABLE" | "ERR_PROXY_REFUSED" | "ERR_PROXY_LOOKUP";

  constructor(code: ProxyError["code"], message: string) {
    super(message);
    this.code = code;
  }
}

interface Tunnel {
  readonly proxy: URL;
  /** The target that the proxy connects to: an address, or a name that the proxy is trusted to resolve. */
  readonly host: string;
  readonly port: string;
  readonly timeoutMs: number;
  /** See HttpClientOptions. */
  readonly onDeparture: () => void;
}

/**
 * Asks a proxy for a tunnel (CONNECT, RFC 9110 §9.3.6). Calls the callback once, with an error or a socket to the target. The
 * proxy's own address is not guarded, because the administrator configures it.
 */
export function openTunnel(
  { proxy, host, port, timeoutMs, onDeparture }: Tunnel,
  callback: (error: Error | null, socket: Socket | null) => void,
): void {
  const isTls = proxy.protocol === "https:";
  const authority = `${host.includes(":") ? `[${host}]` : host}:${port}`;
  const options: ClientRequestArgs = {
    host: proxy.hostname.replace(/^\[(.*)\]$/, "$1"),
    port: proxy.port || (isTls ? 443 : 80),
    method: "CONNECT",
    path: authority,
    headers: { host: authority, ...authorizationOf(proxy) },
    agent: false,
  };
  const request = isTls ? requestTls(options) : requestPlain(options);
  let isDone = false;
  const done = (error: Error | null, socket: Socket | null) => {
    if (isDone) return;
    isDone = true;
    clearTimeout(timer);
    if (error !== null) request.destroy();
    callback(error, socket);
  };
  const unreachable = (what: string) => done(new ProxyError("ERR_PROXY_UNREACHABLE", what), null);
  const refused = (status = 0) => done(new ProxyError("ERR_PROXY_REFUSED", `the proxy answered ${status}`), null);
  const timer = setTimeout(() => unreachable("the proxy did not answer in time"), timeoutMs);
  request.once("connect", ({ statusCode = 0 }, socket: Socket, head) => {
    // Bytes that arrive before we have sent anything are not from the target.
    const isOpen = statusCode >= 200 && statusCode < 300 && head.length === 0 && !isDone;
    if (isOpen) return done(null, socket);
    socket.destroy();
    refused(statusCode);
  });
  // An answer in place of the tunnel, by a server that does not know CONNECT.
  request.once("response", ({ statusCode }) => refused(statusCode));
  request.on("error", () => unreachable("the proxy cannot be reached"));
  const depart = () => {
    try {
      onDeparture();
      request.end();
    } catch (error) {
      done(error as Error, null);
    }
  };
  request.once("socket", (socket) => socket.once(isTls ? "secureConnect" : "connect", depart));
}

function authorizationOf({ username, password }: URL): Readonly<Record<string, string>> {
  if (username === "") return {};
  const credentials = `${decodeURIComponent(username)}:${decodeURIComponent(password)}`;
  return { "proxy-authorization": `Basic ${Buffer.from(credentials).toString("base64")}` };
}
