import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

/** One chunk of data that a client sent through the relay. */
export interface Passed {
  readonly ms: number;
  /** Its first line. */
  readonly what: string;
}

/** A TCP relay for one client. It forwards data unchanged and records the times. */
export interface Relay {
  /** The target's URL, with the relay's port. */
  readonly url: string;
  readonly sent: readonly Passed[];
  close(): Promise<void>;
}

/** Starts a relay to a local port. If nothing listens there, connections are cut. */
export async function startRelay(targetUrl: string): Promise<Relay> {
  const url = new URL(targetUrl);
  const port = Number(url.port);
  const sent: Passed[] = [];
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    const target = connect(port, "127.0.0.1");
    for (const [end, other] of [
      [socket, target],
      [target, socket],
    ] as const) {
      sockets.add(end);
      end.on("error", () => other.destroy()).once("close", () => sockets.delete(end));
    }
    socket.on("data", (data) => sent.push({ ms: Date.now(), what: data.toString("latin1", 0, 100).split("\r\n")[0] ?? "" }));
    socket.pipe(target).pipe(socket);
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  url.port = String((server.address() as AddressInfo).port);
  return {
    url: url.href.replace(/\/$/, ""),
    sent,
    async close() {
      const closed = once(server, "close");
      server.close();
      for (const socket of sockets) socket.destroy();
      await closed;
    },
  };
}
