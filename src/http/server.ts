import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { HealthProbes } from "../telemetry/health.ts";
import type { Log } from "../telemetry/log.ts";
import type { Metrics } from "../telemetry/metrics.ts";
import { BoundedBodyReader } from "./bounded-bodies.ts";
import { closeServer, listen, getServerUrl } from "./listening.ts";

/** The largest webhook payload that GitHub delivers (github-facts §1.9). */
export const hookBytesMax = 26_214_400;
/** The body of a rejected request is read for this long before the connection is closed, so that the response can arrive. */
const rejectedBodyDrainMs = 1_000;
/** All webhook bodies that are being read at once: a sender without the secret can send bodies too, and the heap is small. */
const hooksInFlightBytesMax = 67_108_864;

/** Handles a request of GitHub's webhooks; false if it was for another path. */
export type HookHandler = (request: IncomingMessage, response: ServerResponse) => Promise<boolean>;

export interface ServerOptions {
  /** "": all addresses, of IPv4 and, if the machine has it, of IPv6. */
  readonly host: string;
  /** For GitHub's webhooks; null: that server is not started. */
  readonly port: number | null;
  /** /metrics, /healthz, /readyz. */
  readonly opsPort: number;
  readonly hooks: HookHandler | null;
  readonly health: HealthProbes;
  readonly metrics: Metrics;
  readonly log: Log;
}

export interface RunningServer {
  readonly opsUrl: string;
  /** "" if the server for GitHub's webhooks is not started. */
  readonly appUrl: string;
  /** Stops accepting connections, gives requests time to finish, then closes the remaining connections. */
  close(): Promise<void>;
}

/** Starts the only two servers: for GitHub's webhooks and for operations. If a port cannot be bound, frees both and rejects. */
export async function startServer(options: ServerOptions): Promise<RunningServer> {
  const { host, port, opsPort, hooks, log } = options;
  const opsServer = createSafeServer(log, (request, response) => handleOpsRequest(options, request, response));
  const ops = await listen(opsServer, { host, port: opsPort });
  let app: Server | null = null;
  try {
    if (port !== null && hooks !== null) app = await listen(createHookServer(hooks, log), { host, port });
  } catch (error) {
    await closeServer(ops);
    throw error;
  }
  const servers = [ops, app].filter((it) => it !== null);
  return {
    opsUrl: getServerUrl(ops),
    appUrl: app === null ? "" : getServerUrl(app),
    async close() {
      await Promise.all(servers.map(closeServer));
    },
  };
}

function createHookServer(hooks: HookHandler, log: Log): Server {
  const bodies = new BoundedBodyReader({ bytesMax: hookBytesMax, allBytesMax: hooksInFlightBytesMax });
  return createSafeServer(log, (request, response) => handleHookRequest({ hooks, bodies }, request, response));
}

/** The server turns an error into a 500 and one log line, without the request body. Other requests are not affected. */
function createSafeServer(log: Log, handle: (request: IncomingMessage, response: ServerResponse) => Promise<void>): Server {
  return createServer((request, response) => {
    handle(request, response).catch((error: unknown) => {
      log.error({ error, method: request.method }, "failed to handle a request");
      if (!response.headersSent) sendResponse(response, { status: 500, body: "error\n" });
      else if (!response.writableEnded) response.destroy();
    });
  });
}

async function handleOpsRequest(
  { health, metrics }: ServerOptions,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  request.resume();
  if (request.method !== "GET" && request.method !== "HEAD")
    return sendResponse(response, { status: 405, body: "method not allowed; use GET\n" });
  switch (URL.parse(request.url ?? "", "http://ops")?.pathname) {
    case "/healthz":
      return sendResponse(response, health.getLiveness());
    case "/readyz":
      return sendResponse(response, health.getReadiness());
    case "/metrics": {
      const { contentType, body } = await metrics.scrape();
      return sendResponse(response, { status: 200, body, contentType });
    }
    default:
      return sendResponse(response, { status: 404, body: "try /metrics, /healthz or /readyz\n" });
  }
}

/**
 * Reads the body with a size limit, because Probot has none (github-facts §2.6). Probot then checks the signature. The body is
 * never logged.
 */
async function handleHookRequest(
  { hooks, bodies }: { hooks: HookHandler; bodies: BoundedBodyReader },
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const read = await bodies.read(request);
  if (read.kind === "gone") return;
  if (read.kind === "refused") return rejectRequest(read.status, request, response);
  const isHandled = await hooks(Object.assign(request, { body: read.text }), response);
  if (!isHandled && !response.headersSent) sendResponse(response, { status: 404, body: "not found\n" });
}

/** Discards the rest of the body for a while. Closing a connection with unread bytes resets it, which loses the response. */
function rejectRequest(status: 413 | 503, request: IncomingMessage, response: ServerResponse): void {
  const timer = setTimeout(() => request.destroy(), rejectedBodyDrainMs);
  request.once("close", () => clearTimeout(timer));
  request.resume();
  sendResponse(response, { status, body: status === 413 ? "too large\n" : "too busy\n" });
}

function sendResponse(
  response: ServerResponse,
  { status, body, contentType = "text/plain; charset=utf-8" }: { status: number; body: string; contentType?: string },
): void {
  response.writeHead(status, { "content-type": contentType, "x-content-type-options": "nosniff" });
  response.end(body);
}
