import { describe, expect, test } from "vitest";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { startMs, useSimulatedCluster, write } from "../../test/kubernetes/simulated-cluster.ts";
import { SecretReader } from "./secret-reader.ts";

const cluster = useSimulatedCluster();
const token = { namespace: "default", name: "hook", key: "token" };
const url = { ...token, key: "url" };
const encoded = (text: string) => Buffer.from(text).toString("base64");

function newReader(signal = new AbortController().signal): SecretReader {
  return new SecretReader({ client: cluster().client, signal });
}

function writeSecret(): void {
  write(cluster().objects, kinds.secret, {
    metadata: { namespace: "default", name: "hook" },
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

  test("a Secret that is missing, or lacks the key, gives an error that says which", async () => {
    const reader = newReader();
    await expect(reader.read(token)).rejects.toThrow("Secret default/hook does not exist");
    write(cluster().objects, kinds.secret, { metadata: { namespace: "default", name: "hook" } });
    await expect(reader.read(token)).rejects.toThrow('Secret default/hook has no key "token"');
    await expect(reader.read({ ...token, key: "constructor" })).rejects.toThrow('has no key "constructor"');
  });

  test("a Secret that may not be read gives an error that names the missing permission", async () => {
    cluster().api.faults.add({ fault: { kind: "status", code: 403, reason: "Forbidden", message: "no" } });
    await expect(newReader().read(token)).rejects.toThrow('Grant "get" on it');
  });

  test("reads in flight are aborted when the Lease is lost", async () => {
    writeSecret();
    const term = new AbortController();
    const reading = newReader(term.signal).read(token);
    term.abort();
    await expect(reading).rejects.toThrow(": aborted");
  });
});
