import { once } from "node:events";
import { createServer } from "node:net";
import { expect, test } from "vitest";
import { credentialsOf } from "../../test/support/kubernetes/credentials-of.ts";
import { systemClock } from "../clock/system-clock.ts";
import { KubernetesClient } from "../kubernetes/client.ts";
import { LiveCluster } from "./live-cluster.ts";

test("an abort ends the wait for an unresponsive cluster at once", async () => {
  const server = createServer((socket) => void socket.on("error", () => {})).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as { port: number };
  const kubeconfig = JSON.stringify({
    clusters: [{ name: "silent", cluster: { server: `http://127.0.0.1:${port}` } }],
    users: [{ name: "nobody", user: {} }],
    contexts: [{ name: "silent", context: { cluster: "silent", user: "nobody" } }],
    "current-context": "silent",
  });
  const credentials = await credentialsOf(kubeconfig, systemClock);
  const stop = new AbortController();
  server.once("connection", () => stop.abort());

  const look = LiveCluster.load(new KubernetesClient({ credentials, clock: systemClock }), {
    checkinIntervalMs: 900_000,
    signal: stop.signal,
  });

  await expect(look).rejects.toMatchObject({ reason: "Aborted" });
  await credentials.close();
  server.close();
});
