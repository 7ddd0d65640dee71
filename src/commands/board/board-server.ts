import { hash } from "node:crypto";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { pageHeaders } from "../../http/page-headers.ts";
import { closeServer, listen, getServerUrl } from "../../http/listening.ts";

export interface BoardServerOptions {
  readonly host: string;
  /** 0 picks a free port. */
  readonly port: number;
  /** The page's files, by name. */
  readonly files: Readonly<Record<string, string>>;
  /** The API handlers, by name. Each result is sent as JSON. */
  readonly handlers: Readonly<Record<string, (query: URLSearchParams) => Promise<unknown>>>;
  readonly onError: (error: unknown) => void;
}

export interface BoardServer {
  readonly url: string;
  /** True if only this machine can reach it. */
  readonly isLocal: boolean;
  close(): Promise<void>;
}

const securityHeaders = { ...pageHeaders, "cache-control": "private, no-cache" };

const contentTypes: Readonly<Record<string, string>> = {
  html: "text/html; charset=utf-8",
  css: "text/css; charset=utf-8",
  js: "text/javascript; charset=utf-8",
  svg: "image/svg+xml",
  json: "application/json",
};

/** Any port is allowed, because a tunnel may change it. */
const localHost = /^(localhost|127(\.\d{1,3}){3}|\[::1\])(:\d+)?$/i;
const compressFromBytes = 2_048;

/**
 * Serves the board. Only the last segment of a path counts, so it works below any prefix, whether or not a proxy strips it.
 * Responses are short and never streamed, because a proxy may buffer a stream.
 */
export async function startBoardServer(options: BoardServerOptions): Promise<BoardServer> {
  const { host, port } = options;
  const server = await listen(createServer(), options).catch((error: NodeJS.ErrnoException) => {
    const isPortError = error.code === "EADDRINUSE" || error.code === "EACCES";
    const remedy = isPortError
      ? "Set --port to another port, or to 0 for any free port."
      : "Set --host to an IP address of this machine.";
    throw new Error(`cannot listen on port ${port} of ${host} (${error.code ?? error.message}). ${remedy}`, { cause: error });
  });
  const { address } = server.address() as { address: string };
  const isLocal = /^((::ffff:)?127\.|::1$)/.test(address);
  server.on("request", (request: IncomingMessage, response: ServerResponse) => {
    handleRequest(request, response, { ...options, isLocal }).catch((error: unknown) => {
      options.onError(error);
      sendText(response, 500, "Internal server error. See the board's log for details.");
    });
  });
  return { url: `${getServerUrl(server)}/`, isLocal, close: () => closeServer(server) };
}

async function handleRequest(
  request: IncomingMessage,
  response: ServerResponse,
  { files, handlers, isLocal }: BoardServerOptions & { readonly isLocal: boolean },
): Promise<void> {
  for (const [name, value] of Object.entries(securityHeaders)) response.setHeader(name, value);
  // Another host name may belong to another site (DNS rebinding), whose pages must not read with the user's kubeconfig.
  if (isLocal && !localHost.test(request.headers.host ?? ""))
    return sendText(response, 421, "This board only accepts the host names localhost and 127.0.0.1. Use one of them in the URL.");
  if (request.method !== "GET" && request.method !== "HEAD")
    return sendText(response.setHeader("allow", "GET, HEAD"), 405, "The board is read-only.");
  const [, path = "", query = ""] = /^([^?]*)(.*)$/s.exec(request.url ?? "") ?? [];
  const name = path.slice(path.lastIndexOf("/") + 1) || "index.html";
  if (name === "healthz") return sendText(response, 200, "ok");
  const file = Object.hasOwn(files, name) ? files[name] : undefined;
  if (file !== undefined) return await sendBody(request, response, { name, text: file });
  const handler = Object.hasOwn(handlers, name) ? handlers[name] : undefined;
  if (handler !== undefined)
    return await sendBody(request, response, { name, text: JSON.stringify(await handler(new URLSearchParams(query))) });
  // A prefix needs a trailing slash, or the page's relative URLs would resolve outside of it.
  if (/^[\w-]+$/.test(name)) return sendText(response.setHeader("location", `./${name}/${query}`), 302, "");
  sendText(response, 404, "Not found.");
}

/** The page polls every few seconds, so an unchanged body gets a 304. */
async function sendBody({ headers }: IncomingMessage, response: ServerResponse, { name, text }: { name: string; text: string }) {
  const etag = `W/"${hash("sha1", text)}"`;
  response.setHeader("etag", etag).setHeader("vary", "accept-encoding");
  if (headers["if-none-match"] === etag) return void response.writeHead(304).end();
  response.setHeader("content-type", contentTypes[name.split(".").at(-1) ?? ""] ?? "text/plain");
  if (text.length < compressFromBytes || !/\bgzip\b/.test(headers["accept-encoding"] ?? "")) return void response.end(text);
  const compressed = await promisify(gzip)(text);
  response.setHeader("content-encoding", "gzip").end(compressed);
}

function sendText(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { "content-type": "text/plain; charset=utf-8" }).end(text);
}
