import { type ClientRequestArgs, request as requestPlain } from "node:http";
import { request as requestTls } from "node:https";
import type { Socket } from "node:net";
import { stripBrackets } from "./strip-brackets.ts";

/** Why a tunnel failed, with the remedy. It names neither the proxy nor the target, because both URLs may come from a Secret. */
export class ProxyError extends Error {
  override readonly name = "ProxyError";
  readonly code: "ERR_PROXY_UNREACHABLE" | "ERR_PROXY_REFUSED" | "ERR_PROXY_LOOKUP";

  constructor(code: ProxyError["code"], message: string) {
    super(message);
    this.code = code;
  }
}

export const allowHostAdvice = "add the host to --allow-egress (the chart's egress.allow)";
const bypassProxyAdvice = "add the host to NO_PROXY (the chart's proxy.exclude)";

interface TunnelOptions {
  readonly proxy: URL;
  /** The target's protocol, which decides the setting that `proxy` comes from. */
  readonly protocol: string;
  /** The target that the proxy connects to: an address, or a name that the proxy is trusted to resolve. */
  readonly host: string;
  /** True if `host` is an address in place of the URL's host name. */
  readonly isResolved: boolean;
  readonly port: string;
  readonly timeoutMs: number;
  /** See HttpClientOptions. */
  readonly beforeSend: () => void;
}

/**
 * Requests a tunnel from a proxy (CONNECT, RFC 9110 §9.3.6). Calls the callback once, with an error or a socket to the target.
 * The proxy's own address is not guarded, because the administrator configures it.
 */
export function openTunnel(tunnel: TunnelOptions, callback: (error: Error | null, socket: Socket | null) => void): void {
  const { proxy, host, port, timeoutMs, beforeSend } = tunnel;
  const isTls = proxy.protocol === "https:";
  const authority = `${host.includes(":") ? `[${host}]` : host}:${port}`;
  const options: ClientRequestArgs = {
    host: stripBrackets(proxy.hostname),
    port: proxy.port || (isTls ? 443 : 80),
    method: "CONNECT",
    path: authority,
    headers: { host: authority, ...buildProxyAuthHeader(proxy) },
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
  const failUnreachable = (what: string) =>
    done(
      new ProxyError("ERR_PROXY_UNREACHABLE", `${what}. Check ${describeProxySetting(tunnel)}, or ${bypassProxyAdvice}`),
      null,
    );
  const failRejected = (status = 0) => done(new ProxyError("ERR_PROXY_REFUSED", explainRejection(status, tunnel)), null);
  const timer = setTimeout(() => failUnreachable("the proxy did not respond in time"), timeoutMs);
  request.once("connect", ({ statusCode = 0 }, socket: Socket, head) => {
    // Bytes that arrive before we have sent anything are not from the target.
    const isOpen = statusCode >= 200 && statusCode < 300 && head.length === 0 && !isDone;
    if (isOpen) return done(null, socket);
    socket.destroy();
    failRejected(statusCode);
  });
  // An ordinary response instead of a tunnel, from a server that does not support CONNECT.
  request.once("response", ({ statusCode }) => failRejected(statusCode));
  request.on("error", ({ code = "no response" }: NodeJS.ErrnoException) =>
    failUnreachable(`the proxy cannot be reached: ${code}`),
  );
  const send = () => {
    try {
      beforeSend();
      request.end();
    } catch (error) {
      done(error as Error, null);
    }
  };
  request.once("socket", (socket) => socket.once(isTls ? "secureConnect" : "connect", send));
}

function explainRejection(status: number, tunnel: TunnelOptions): string {
  const statusText = `the proxy returned ${status}`;
  if (status === 407)
    return `${statusText}. Set its username and password in ${describeProxySetting(tunnel)}, preferably through a Secret`;
  if (status < 400)
    return `${statusText}, but did not open a tunnel. Check that ${describeProxySetting(tunnel)} points to an HTTP proxy`;
  const remedy = `that the proxy allows and can reach the host and port, or ${bypassProxyAdvice}`;
  if (!tunnel.isResolved) return `${statusText}. Check ${remedy}`;
  return `${statusText} for the host's IP address. To send it the host name instead, ${allowHostAdvice}. Otherwise check ${remedy}`;
}

function describeProxySetting({ protocol }: TunnelOptions): string {
  return protocol === "https:" ? "HTTPS_PROXY (the chart's proxy.https)" : "HTTP_PROXY (the chart's proxy.http)";
}

function buildProxyAuthHeader({ username, password }: URL): Readonly<Record<string, string>> {
  if (username === "") return {};
  const credentials = `${decodeURIComponent(username)}:${decodeURIComponent(password)}`;
  return { "proxy-authorization": `Basic ${Buffer.from(credentials).toString("base64")}` };
}
