import type { Server } from "node:http";
import type { AddressInfo } from "node:net";

/** The timeout for a request to our own servers. GitHub itself gives up after 10 s (30 s on a GHES). */
const requestTimeoutMs = 30_000;
/** At shutdown, connections that are still open after this time are closed by force. */
const serverCloseMs = 2_000;

/** Listens on `host`, or on all addresses if it is "". Rejects if the port cannot be bound. Slow requests time out. */
export async function listen(server: Server, { host, port }: { host: string; port: number }): Promise<Server> {
  server.requestTimeout = requestTimeoutMs;
  server.headersTimeout = requestTimeoutMs;
  // During shutdown, close each connection as soon as its last response is sent.
  server.on("request", (_, response) => {
    response.once("close", () => server.listening || setImmediate(() => server.closeIdleConnections()));
  });
  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    // Without a host, Node uses IPv4 and, if available, IPv6. "::" fails on a machine without IPv6, and "0.0.0.0" is IPv4 only.
    server.listen({ port, ...(host !== "" && { host }) }, () => {
      server.off("error", reject);
      resolve();
    });
  });
  return server;
}

/** The server's URL for clients on this machine, such as "http://127.0.0.1:3000". */
export function getServerUrl(server: Server): string {
  const { address, port, family } = server.address() as AddressInfo;
  const reachable = address === "0.0.0.0" || address === "::" ? "127.0.0.1" : address;
  return `http://${family === "IPv6" && reachable.includes(":") ? `[${reachable}]` : reachable}:${port}`;
}

/** Stops accepting connections, gives requests time to finish, then closes the remaining connections. */
export async function closeServer(server: Server): Promise<void> {
  const timer = setTimeout(() => server.closeAllConnections(), serverCloseMs);
  await new Promise<void>((resolve) => {
    server.close(() => resolve());
    server.closeIdleConnections();
  });
  clearTimeout(timer);
}
