import { expect, test } from "vitest";
import { useSimulatedCluster, write } from "../../../test/support/kubernetes/simulated-cluster.ts";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { SecretReader } from "../../kubernetes/secret-reader.ts";
import { SecretMissingError } from "../../secrets/secret-missing-error.ts";
import { createSecretResolver } from "./secret-resolver.ts";

const cluster = useSimulatedCluster();

/** The error for each name, with the name removed. */
async function errorsIn(namespace: string, isCredential = false): Promise<readonly string[]> {
  const { client, objects } = cluster();
  write(objects, kinds.namespace, { metadata: { name: namespace } });
  write(objects, kinds.secret, { metadata: { namespace, name: "unlabelled" }, data: { url: "" } });
  write(objects, kinds.secret, { metadata: { namespace, name: "release" }, type: "helm.sh/release.v1" });
  write(objects, kinds.secret, { metadata: { namespace, name: "offered", labels: { "signalman.dev/secret": "true" } } });
  const secret = createSecretResolver(
    new SecretReader({ client, signal: new AbortController().signal }),
    "signalman",
    () => isCredential,
  );
  const errorOf = (name: string) =>
    secret({ namespace, name, key: "url" }).then(String, (error: Error) => error.message.replaceAll(name, "NAME"));
  return await Promise.all(["absent", "unlabelled", "release", "offered"].map(errorOf));
}

test("a tenant cannot distinguish a Secret that it may not use from one that does not exist", async () => {
  const [absent, unlabelled, reserved, offered] = await errorsIn("team-a");
  expect(absent).toContain("does not exist, or is not labeled for use by Signalman");
  expect(absent).toContain("Never label the credentials of a cluster or a GitRepo");
  expect([unlabelled, reserved]).toEqual([absent, absent]);
  expect(offered).toContain('has no key "url"');
});

test.each(["fleet-default", "signalman"])("in %s, each problem has its own message", async (namespace) => {
  expect(new Set(await errorsIn(namespace)).size).toBe(4);
});

test.each(["fleet-default", "team-a"])("in %s, the error never advises labelling a GitRepo's credentials", async (namespace) => {
  const [absent, unlabelled, reserved] = await errorsIn(namespace, true);
  expect(unlabelled).toContain("contains the credentials of a GitRepo or HelmOp");
  expect(unlabelled).not.toContain("kubectl");
  expect([absent, reserved]).toEqual([unlabelled, unlabelled]);
});

test("a Secret that Signalman may not read counts as missing, so its messages wait until a check finds it fixed", async () => {
  const { client, api } = cluster();
  api.faults.add({ fault: { kind: "status", code: 403, reason: "Forbidden", message: "no" } });
  const secret = createSecretResolver(
    new SecretReader({ client, signal: new AbortController().signal }),
    "signalman",
    () => false,
  );
  const error: unknown = await secret({ namespace: "fleet-local", name: "pager", key: "key" }).catch((it: unknown) => it);
  expect(error).toBeInstanceOf(SecretMissingError);
  expect(String(error)).toMatch(/Grant "get" on it.* add fleet-local to secrets\.namespaces/);
});
