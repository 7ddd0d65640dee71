import { describe, expect, test } from "vitest";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { startMs, useSimulatedCluster, write } from "../../test/support/kubernetes/simulated-cluster.ts";
import { isClusterKubeconfig } from "../core/fleet/is-kubeconfig.ts";
import { listReadableClusters } from "./readable-clusters.ts";
import { SecretReader } from "./secret-reader.ts";

const cluster = useSimulatedCluster();
const token = { namespace: "default", name: "hook", key: "token" };
const url = { ...token, key: "url" };
const labels = { "signalman.dev/secret": "true" };
const encoded = (text: string) => Buffer.from(text).toString("base64");

function newReader(signal = new AbortController().signal, requiresLabel = false): SecretReader {
  const isKubeconfig = async (namespace: string, name: string) =>
    isClusterKubeconfig(await listReadableClusters(cluster().client, signal), namespace, name);
  return new SecretReader({ client: cluster().client, policy: { requiresLabel, isKubeconfig }, signal });
}

function writeSecret(): void {
  write(cluster().objects, kinds.secret, {
    metadata: { namespace: "default", name: "hook", labels },
    data: { token: encoded("t"), url: encoded("u") },
  });
}

const reads = () => cluster().api.requests.filter((it) => it.path.includes("/secrets/")).length;

describe("reading Secrets for many messages", () => {
  test("a thousand concurrent reads of one Secret share one request, and each gets its own key", async () => {
    writeSecret();
    const reader = newReader();
    const values = await Promise.all(Array.from({ length: 1_000 }, (_, index) => reader.read(index % 2 === 0 ? token : url)));
    expect([new Set(values), reads()]).toEqual([new Set(["t", "u"]), 1]);
  });

  test("nothing is cached: the next message uses the rotated Secret", async () => {
    writeSecret();
    const reader = newReader();
    expect(await reader.read(token)).toBe("t");
    const patch = { data: { token: encoded("größer") } };
    cluster().objects.patch(kinds.secret, { namespace: "default", name: "hook", patch }, { nowMs: startMs });
    expect(await reader.read(token)).toBe("größer");
  });

  test("a missing Secret fails each read with an error that names its key, and is requested again later", async () => {
    const reader = newReader();
    const failures = await Promise.allSettled([reader.read(token), reader.read(url)]);
    expect(failures.map((it) => (it.status === "rejected" ? String(it.reason) : ""))).toEqual([
      expect.stringContaining('Create it with the key "token"'),
      expect.stringContaining('Create it with the key "url"'),
    ]);
    writeSecret();
    expect(await reader.read(url)).toBe("u");
  });

  test("a missing Secret and a missing key give different errors", async () => {
    const reader = newReader();
    await expect(reader.read(token)).rejects.toThrow("Secret default/hook does not exist");
    write(cluster().objects, kinds.secret, { metadata: { namespace: "default", name: "hook" } });
    await expect(reader.read(token)).rejects.toThrow('Secret default/hook has no key "token"');
    await expect(reader.read({ ...token, key: "constructor" })).rejects.toThrow('has no key "constructor"');
  });

  test("reads in flight are aborted when the Lease is lost", async () => {
    writeSecret();
    const term = new AbortController();
    const reading = newReader(term.signal).read(token);
    term.abort();
    await expect(reading).rejects.toThrow(": aborted");
  });
});

describe("a Secret without the label", () => {
  const metadata = { namespace: "default", name: "hook" };
  const data = { token: encoded("t") };
  const remedy = "kubectl label secret hook --namespace default signalman.dev/secret=true";
  const label = () => cluster().objects.patch(kinds.secret, { ...metadata, patch: { metadata: { labels } } }, { nowMs: startMs });

  test.each(["Opaque", "kubernetes.io/tls", "kubernetes.io/basic-auth"])(
    "of type %s is used, unless labels are required",
    async (type) => {
      write(cluster().objects, kinds.secret, { metadata, type, data });
      expect(await newReader().read(token)).toBe("t");
      await expect(newReader(undefined, true).read(token)).rejects.toThrow(remedy);
      label();
      expect(await newReader(undefined, true).read(token)).toBe("t");
    },
  );

  const owner = { apiVersion: "provisioning.cattle.io/v1", kind: "Cluster", name: "oslo", uid: "u" };
  test.each([
    { type: "kubernetes.io/service-account-token" },
    { type: "bootstrap.kubernetes.io/token" },
    { type: "fleet.cattle.io/cluster-registration-values" },
    { type: "fleet.cattle.io/bundle-values/v1alpha1" },
    { type: "rke.cattle.io/cluster-state" },
    { type: "cluster.x-k8s.io/secret" },
    { type: "helm.sh/release.v1" },
    { data: { ...data, value: encoded("apiVersion: v1\nkind: Config\n") } },
    { type: "secret", data: { ...data, credential: encoded('{"users":[{"name":"host","user":{"token":"t"}}]}') } },
    { metadata: { ...metadata, ownerReferences: [owner] } },
  ])("is rejected with %j, until it is labelled", async (part) => {
    write(cluster().objects, kinds.secret, { metadata, data, ...part });
    await expect(newReader().read(token)).rejects.toMatchObject({
      code: "SecretMissing",
      message: expect.stringContaining(remedy),
    });
    label();
    expect(await newReader().read(token)).toBe("t");
  });

  test.each([
    ["default", {}, /contains cluster credentials/],
    ["fleet-default", { kubeConfigSecretNamespace: "default" }, /contains cluster credentials/],
    ["fleet-default", {}, /^t$/],
    ["team-a", { kubeConfigSecretNamespace: "default" }, /^t$/],
  ])("whose name a Cluster in %s has as kubeConfigSecret, with %j, gives %s", async (namespace, spec, result) => {
    write(cluster().objects, kinds.secret, { metadata, data });
    if (namespace !== "default") write(cluster().objects, kinds.namespace, { metadata: { name: namespace } });
    write(cluster().objects, kinds.cluster, {
      metadata: { namespace, name: "oslo" },
      spec: { kubeConfigSecret: "hook", ...spec },
    });
    expect(await newReader().read(token).catch(String)).toMatch(result);
  });
});
