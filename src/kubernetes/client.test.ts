import { getEventListeners } from "node:events";
import { gzipSync } from "node:zlib";
import { Agent } from "undici";
import { afterEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { credentialsOf } from "../../test/support/kubernetes/credentials-of.ts";
import { startScriptedServer } from "../../test/support/kubernetes/scripted-server.ts";
import { startMs, until, useSimulatedCluster } from "../../test/support/kubernetes/simulated-cluster.ts";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { KubernetesClient } from "./client.ts";
import { fetchClusterUid } from "./cluster-uid.ts";
import { type KubernetesCredentials, loadCredentials } from "./credentials.ts";
import { KubernetesError } from "./kubernetes-error.ts";
import { toResourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";

const cluster = useSimulatedCluster();
const { signal } = new AbortController();
const bundles = toResourcePath(resources.bundles, { namespace: "default" });
const bundle = (name: string) => toResourcePath(resources.bundles, { namespace: "default", name });
const object = (name: string) => ({
  apiVersion: "fleet.cattle.io/v1alpha1",
  kind: "Bundle",
  metadata: { name },
  spec: { size: 1 },
});

async function failureOf(work: Promise<unknown>): Promise<KubernetesError> {
  const error = await work.then(
    () => null,
    (reason: unknown) => reason,
  );
  expect(error).toBeInstanceOf(KubernetesError);
  return error as KubernetesError;
}

describe("the client", () => {
  test("creates, reads, replaces, patches and deletes", async () => {
    const { client } = cluster();
    const created = await client.create(bundles, object("a"), { signal });
    expect(created.spec).toEqual({ size: 1 });
    const replaced = await client.replace(bundle("a"), { ...created, spec: { size: 2 } }, { signal });
    expect(replaced.spec).toEqual({ size: 2 });
    expect((await client.patch(bundle("a"), { spec: { size: null, more: 1 } }, { signal })).spec).toEqual({ more: 1 });
    expect((await client.get(bundle("a"), { signal })).spec).toEqual({ more: 1 });
    const { resourceVersion } = replaced.metadata;
    expect(await failureOf(client.delete(bundle("a"), { signal, preconditions: { resourceVersion } }))).toMatchObject({
      status: 409,
    });
    await client.delete(bundle("a"), { signal });
    expect(await failureOf(client.get(bundle("a"), { signal }))).toMatchObject({
      status: 404,
      reason: "NotFound",
      code: "KubernetesNotFound",
      message: 'bundles.fleet.cattle.io "a" not found',
      isOutcomeUnknown: false,
    });
  });

  test("leaves no listener on the signal after a request succeeds or fails", async () => {
    const options = { signal: new AbortController().signal };
    await cluster().client.create(bundles, object("a"), options);
    await failureOf(cluster().client.get(bundle("missing"), options));
    expect(getEventListeners(options.signal, "abort")).toEqual([]);
  });

  test("reports whether a failed request was rejected, was disconnected, timed out or was aborted", async () => {
    const { client, api, clock } = cluster();
    api.faults.add({ fault: { kind: "tooManyRequests", retryAfterSeconds: 3 }, times: 1 });
    expect(await failureOf(client.get(bundle("a"), { signal }))).toMatchObject({
      status: 429,
      retryAfterMs: 3_000,
      isOutcomeUnknown: false,
    });
    api.faults.add({ fault: { kind: "cut" }, times: 1 });
    expect(await failureOf(client.get(bundle("a"), { signal }))).toMatchObject({
      status: 0,
      reason: "Disconnected",
      isOutcomeUnknown: true,
    });
    api.faults.add({ fault: { kind: "silence" }, times: 2 });
    const slow = failureOf(client.get(bundle("a"), { signal }));
    await until(() => api.requests.length === 3);
    clock.moveTo(startMs + 10_000);
    expect(await slow).toMatchObject({ status: 0, reason: "Timeout", isOutcomeUnknown: true });
    const controller = new AbortController();
    const abandoned = failureOf(client.get(bundle("a"), { signal: controller.signal }));
    await until(() => api.requests.length === 4);
    controller.abort();
    expect(await abandoned).toMatchObject({ status: 0, reason: "Aborted", isOutcomeUnknown: true });
  });

  test("leaves no timer behind", async () => {
    const { client, clock } = cluster();
    await client.get(toResourcePath(resources.namespaces), { signal });
    await failureOf(client.get(bundle("none"), { signal }));
    expect(clock.nextMs()).toBe(Infinity);
  });

  test("sends nothing if the signal is already aborted", async () => {
    const { client, api } = cluster();
    expect(await failureOf(client.get(bundle("a"), { signal: AbortSignal.abort() }))).toMatchObject({ reason: "Aborted" });
    expect(api.requests).toEqual([]);
  });

  test("does not quote a malformed response in the error, because it may be a Secret", async () => {
    const clock = new VirtualClock(startMs);
    const { kubeconfig } = await startScriptedServer({ lists: [(response) => response.end('{"data":"c2VjcmV0"')], watches: [] });
    const client = new KubernetesClient({ credentials: await credentialsOf(kubeconfig, clock), clock });
    onTestFinished(() => client.close());
    const failure = await failureOf(client.get("/api/v1/namespaces/a/secrets/b", { signal }));
    expect(failure).toMatchObject({ reason: "InvalidAnswer", isOutcomeUnknown: true });
    expect(failure.message).not.toContain("c2VjcmV0");
  });

  test.each([
    [200, { status: 0, reason: "InvalidAnswer" }],
    [409, { status: 409 }],
  ])("rejects a compressed response with the status %i, without waiting for its end", async (status, expected) => {
    const clock = new VirtualClock(startMs);
    const { kubeconfig } = await startScriptedServer({
      lists: [(response) => response.writeHead(status, { "content-encoding": "gzip" }).write(gzipSync("{}"))],
      watches: [],
    });
    const client = new KubernetesClient({ credentials: await credentialsOf(kubeconfig, clock), clock });
    onTestFinished(() => client.close());
    const message = `GET /api/v1/x: the API server returned ${status} with "gzip" as its Content-Encoding. Allowed: no encoding. Configure the server, or the proxy in front of it, to honor Accept-Encoding`;
    expect(await failureOf(client.get("/api/v1/x", { signal }))).toMatchObject({ ...expected, message });
  });

  test("rejects an endless response", async () => {
    const clock = new VirtualClock(startMs);
    const { kubeconfig } = await startScriptedServer({
      lists: [
        (response) => {
          const more = () => response.write("x".repeat(1_000_000), (error) => error ?? more());
          more();
        },
      ],
      watches: [],
    });
    const client = new KubernetesClient({ credentials: await credentialsOf(kubeconfig, clock), clock });
    onTestFinished(() => client.close());
    expect(await failureOf(client.get("/api/v1/x", { signal }))).toMatchObject({ reason: "InvalidAnswer" });
  });

  test("escapes names, whatever is in them", () => {
    expect(bundle("../../secrets/x?y#z")).toBe(
      "/apis/fleet.cattle.io/v1alpha1/namespaces/default/bundles/..%2F..%2Fsecrets%2Fx%3Fy%23z",
    );
    expect(toResourcePath(resources.namespaces, { name: "kube-system" })).toBe("/api/v1/namespaces/kube-system");
  });
});

test("the cluster is identified by the uid of kube-system", async () => {
  const { objects, client } = cluster();
  const found = objects.find(kinds.namespace, { namespace: "", name: "kube-system" });
  expect(await fetchClusterUid(client, signal)).toBe(found?.metadata.uid);
});

test("a rejected token is read again for the next request", async () => {
  const { api, clock } = cluster();
  const token = (value: string) => ({ headers: { authorization: `Bearer ${value}` }, dispatcher: new Agent() });
  let current = token("old");
  let reads = 0;
  const client = new KubernetesClient({
    clock,
    credentials: {
      server: api.url,
      namespace: "default",
      authorize: () => Promise.resolve(current),
      invalidate() {
        reads += 1;
        current = token(api.token);
      },
      close: () => current.dispatcher.destroy(),
    } as unknown as KubernetesCredentials,
  });
  onTestFinished(() => client.close());
  expect(await failureOf(client.get(bundles, { signal }))).toMatchObject({ status: 401 });
  await client.get(bundles, { signal });
  await failureOf(client.get(bundle("none"), { signal }));
  expect(reads).toBe(1);
});

describe("credentials", () => {
  afterEach(() => vi.unstubAllEnvs());

  test("keep one dispatcher, and with it the connections, for as long as nothing changes", async () => {
    const { api, clock } = cluster();
    const credentials = await credentialsOf(api.kubeconfig, clock);
    const first = await credentials.authorize();
    clock.moveTo(startMs + 60_000);
    const second = await credentials.authorize();
    expect(second).not.toBe(first);
    expect(second.dispatcher).toBe(first.dispatcher);
    expect(first.dispatcher).toBeInstanceOf(Agent);
    expect(second.headers).toEqual({ authorization: `Bearer ${api.token}` });
    await credentials.close();
  });

  test("that are missing give an error with the remedy", async () => {
    vi.stubEnv("KUBECONFIG", "");
    vi.stubEnv("HOME", "/nonexistent");
    const failure = await failureOf(loadCredentials("", cluster().clock));
    expect(failure).toMatchObject({ code: "KubernetesNoCredentials", isOutcomeUnknown: false });
    expect(failure.message).toContain("Set KUBECONFIG to a file that kubectl can use");
  });

  test("from an invalid or missing kubeconfig are rejected, and a missing file is named", async () => {
    for (const kubeconfig of ["{", "[]", '{"clusters":[]}', "42", ""]) {
      const failure = await failureOf(credentialsOf(kubeconfig, cluster().clock));
      expect(failure.code).toBe("KubernetesNoCredentials");
    }
    const missing = await failureOf(loadCredentials("/nonexistent/config", cluster().clock));
    expect(missing.message).toContain("/nonexistent/config");
  });

  test("are sent over plain HTTP only to the local machine", async () => {
    const kubeconfig = cluster().api.kubeconfig.replace(',"insecure-skip-tls-verify":true', "");
    const local = await credentialsOf(kubeconfig, cluster().clock);
    expect((await local.authorize()).headers).toHaveProperty("authorization");
    await local.close();
    const remote = await credentialsOf(kubeconfig.replace("127.0.0.1", "api.example.com"), cluster().clock);
    expect(await failureOf(remote.authorize())).toMatchObject({ code: "KubernetesNoCredentials" });
    await remote.close();
  });
});
