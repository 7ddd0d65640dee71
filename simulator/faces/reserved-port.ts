import { randomInt } from "node:crypto";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { createServer } from "node:net";

/**
 * These ports are below those that systems assign to `listen(0)` and to outgoing connections, and below Kubernetes' node ports.
 */
const [portMin, portMax] = [20_000, 30_000];
const triesMax = 100;

export interface ReservedPort {
  readonly port: number;
  readonly release: () => void;
}

/**
 * Reserves a TCP port that stays free while its server starts, or while it is down. A port from `listen(0)` can go to another
 * process in that time. The UDP port of the same number stays bound, so that other callers on this machine detect that the port
 * is taken.
 */
export async function reservePort(host = "127.0.0.1"): Promise<ReservedPort> {
  for (let tries = 1; ; tries += 1) {
    const port = randomInt(portMin, portMax);
    const mark = createSocket("udp4").unref();
    try {
      await once(mark.bind(port, "127.0.0.1"), "listening");
      const probe = createServer().listen(port, host);
      await once(probe, "listening");
      await once(probe.close(), "close");
      let isHeld = true;
      const release = () => {
        if (isHeld) mark.close();
        isHeld = false;
      };
      return { port, release };
    } catch (error) {
      mark.close();
      if ((error as NodeJS.ErrnoException).code !== "EADDRINUSE" || tries === triesMax) throw error;
    }
  }
}
