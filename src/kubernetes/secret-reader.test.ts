import { describe, expect, test } from "vitest";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { startMs, useSimulatedCluster, write } from "../../test/support/kubernetes/simulated-cluster.ts";
import { SecretReader } from "./secret-reader.ts";

const cluster = useSimulatedCluster();
const token = { namespace: "default", name: "hook", key: "token" };
const url = { ...token, key: "url" };
const labels = { "signalman.dev/secret": "true" };
const encoded = (text: string) => Buffer.from(text).toString("base64");

function newReader(signal = new AbortController().signal): SecretReader {
  return new SecretReader({ client: cluster().client, signal });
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
    write(cluster().objects, kinds.secret, { metadata: { namespace: "default", name: "hook", labels } });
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
    "of type %s is rejected until it is labeled",
    async (type) => {
      write(cluster().objects, kinds.secret, { metadata, type, data });
      await expect(newReader().read(token)).rejects.toThrow(remedy);
      await expect(newReader().read(token)).rejects.toThrow("Never label the credentials of a cluster or a GitRepo");
      label();
      expect(await newReader().read(token)).toBe("t");
    },
  );

  test.each([
    "kubernetes.io/service-account-token",
    "bootstrap.kubernetes.io/token",
    "fleet.cattle.io/cluster-registration-values",
    "fleet.cattle.io/bundle-values/v1alpha1",
    "rke.cattle.io/cluster-state",
    "cluster.x-k8s.io/secret",
    "helm.sh/release.v1",
  ])("of type %s is rejected without advice to label it", async (type) => {
    write(cluster().objects, kinds.secret, { metadata, data, type });
    const error = await newReader().read(token).catch(String);
    expect(error).toContain("Use a dedicated Secret");
    expect(error).not.toContain("kubectl");
  });
});
