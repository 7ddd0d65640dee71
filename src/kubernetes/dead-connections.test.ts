import { createSecureServer } from "node:http2";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { createAuthority } from "../../simulator/world/certificates.ts";
import { credentialsOf } from "../../test/support/kubernetes/credentials-of.ts";
import { until } from "../../test/support/kubernetes/simulated-cluster.ts";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { KubernetesClient } from "./client.ts";
import type { KubernetesError } from "./kubernetes-error.ts";

const { signal } = new AbortController();
const authority = createAuthority("ca");

/** Listens on this machine until the test is over; returns the port. */
async function listen(server: Pick<Server, "listen" | "address" | "close">): Promise<number> {
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

async function clientOf(port: number) {
  const clock = new VirtualClock(Date.UTC(2026, 10, 23));
  const certificate = Buffer.from(authority.certificate).toString("base64");
  const cluster = { server: `https://127.0.0.1:${port}`, "certificate-authority-data": certificate };
  const kubeconfig = JSON.stringify({
    "current-context": "it",
    contexts: [{ name: "it", context: { cluster: "it", user: "it" } }],
    clusters: [{ name: "it", cluster }],
    users: [{ name: "it", user: { token: "any" } }],
  });
  const client = new KubernetesClient({ credentials: await credentialsOf(kubeconfig, clock), clock });
  onTestFinished(() => client.close());
  return { client, clock };
}

test("a connection that died silently fails only one request, even if the API server supports HTTP/2", async () => {
  const { certificate: cert, key } = authority.issue("api", { hosts: ["127.0.0.1"] });
  const api = createSecureServer({ cert, key, allowHTTP1: true }, (_, response) => response.end('{"metadata":{"name":"it"}}'));
  const apiPort = await listen(api);
  // A load balancer that drops its connections without notifying either end.
  const alive = new Set<Socket>();
  let dropped = 0;
  const balancer = createServer((inward) => {
    const outward = connect(apiPort, "127.0.0.1");
    alive.add(inward);
    inward.on("data", (chunk) => (alive.has(inward) ? outward.write(chunk) : (dropped += 1)));
    outward.on("data", (chunk) => alive.has(inward) && inward.write(chunk));
    for (const [one, other] of [
      [inward, outward],
      [outward, inward],
    ] as const) {
      one.on("close", () => other.destroy()).on("error", () => {});
    }
  });
  const { client, clock } = await clientOf(await listen(balancer));
  const ask = async () => {
    const droppedBefore = dropped;
    let said = "";
    client.get("/it", { signal, timeoutMs: 5_000 }).then(
      () => (said = "answered"),
      ({ reason }: KubernetesError) => (said = reason),
    );
    await until(() => said !== "" || dropped > droppedBefore);
    if (said === "") clock.moveTo(clock.now() + 5_000);
    await until(() => said !== "");
    return said;
  };
  await ask();
  alive.clear();
  const answers = [await ask(), await ask(), await ask(), await ask()];
  expect(answers.toSorted()).toEqual(["Timeout", "answered", "answered", "answered"]);
});

test("a request times out even if the TLS handshake is never answered", async () => {
  let connections = 0;
  const sockets = new Set<Socket>();
  const silent = createServer((socket) => {
    connections += 1;
    sockets.add(socket.on("error", () => {}));
  });
  const { client, clock } = await clientOf(await listen(silent));
  onTestFinished(() => sockets.forEach((it) => it.destroy()));
  const asked = client.get("/it", { signal, timeoutMs: 1_000 }).catch((error: unknown) => error);
  await until(() => connections === 1);
  clock.moveTo(clock.now() + 1_000);
  // undici would time out by itself after 10 s, so the result must be available in this iteration of the event loop.
  expect(await Promise.race([asked, nextTurn("still waiting")])).toMatchObject({ reason: "Timeout" });
});
