import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import { type AddressInfo, connect, type Socket } from "node:net";

/** An HTTP proxy that supports only tunnels (CONNECT). It resolves every host to this machine. */
export interface ForwardProxy {
  /** Includes a user name and password. */
  readonly url: string;
  /** The requested targets, such as "hooks.example:443". */
  readonly asked: readonly string[];
  /** The headers of each request. */
  readonly headers: readonly IncomingMessage["headers"][];
  close(): Promise<void>;
}

export interface ForwardProxyOptions {
  /** The status of the proxy's response, 200 by default. With any other status it opens no tunnel. */
  readonly status?: number;
  /** Data that the proxy sends right after its response, before any data from the target. */
  readonly head?: string;
  /** The only targets that it connects to, such as "hooks.example:443". Any other gets 403. By default it allows all. */
  readonly allowed?: readonly string[];
}

export async function startForwardProxy({ status = 200, head = "", allowed }: ForwardProxyOptions = {}): Promise<ForwardProxy> {
  const asked: string[] = [];
  const headers: IncomingMessage["headers"][] = [];
  const sockets = new Set<Socket>();
  const keep = (socket: Socket) => {
    sockets.add(socket);
    socket.on("error", () => undefined).once("close", () => sockets.delete(socket));
  };
  const server = createServer();
  server.on("connect", (request: IncomingMessage, socket: Socket) => {
    asked.push(request.url ?? "");
    headers.push(request.headers);
    keep(socket);
    const answer = allowed?.includes(request.url ?? "") === false ? 403 : status;
    socket.write(`HTTP/1.1 ${answer} Answer\r\n\r\n${head}`);
    if (answer !== 200) return;
    const target = connect(Number(new URL(`http://${request.url}`).port || 80), "127.0.0.1");
    keep(target);
    socket.pipe(target).pipe(socket);
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    url: `http://ann:p%40ss@127.0.0.1:${(server.address() as AddressInfo).port}`,
    asked,
    headers,
    async close() {
      const closed = once(server, "close");
      server.close();
      server.closeAllConnections();
      for (const socket of sockets) socket.destroy();
      await closed;
    },
  };
}
