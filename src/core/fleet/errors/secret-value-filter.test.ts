import { expect, test } from "vitest";
import type { SecretAccess } from "../bundle-record.ts";
import { Inventory } from "../inventory.ts";
import { projectObject } from "../project.ts";

const rejection = (value: string) => `ConfigMap "pay" is invalid: metadata.labels: Invalid value: "${value}": must be valid`;
const fromSecret = { options: { helm: { valuesFrom: [{ secretKeyRef: { name: "db" } }] } } };

function startFleet(namespace = "team-a") {
  const inventory = new Inventory();
  const put = (object: object, secretAccess: SecretAccess = "possible") =>
    inventory.apply({ kind: "put", record: projectObject(object, { readContent: () => ({ secretAccess }) })! });
  const get = (uid: string) => JSON.stringify(inventory.getRecord({ kind: "remove", recordKind: "Bundle", uid }));
  const labels = { "fleet.cattle.io/repo-name": "shop" };
  return {
    inventory,
    /** True if the inventory has the value anywhere in the object's record. */
    quotes: (value: string, uid = "oslo") => get(uid).includes(value),
    cluster: (templateValues: object, inNamespace = namespace) =>
      put({
        kind: "Cluster",
        metadata: { uid: `c-${inNamespace}`, namespace: inNamespace, name: "oslo" },
        spec: { templateValues },
      }),
    bundle(
      content: string,
      access: SecretAccess,
      { name = "pay", uid = name, observedGeneration = 2, spec = {} }: BundleOptions = {},
    ) {
      const conditions = [{ type: "Ready", status: "False", message: rejection("rendered") }];
      const status = { observedGeneration, resourcesSha256Sum: content, conditions };
      put({ kind: "Bundle", metadata: { uid, namespace, name, labels, generation: 2 }, spec, status }, access);
    },
    /** Without a value, the BundleDeployment is healthy. */
    deployment(content: string, value?: string, { spec = {}, cluster = "oslo", applied = content } = {}) {
      const location = { "bundle-namespace": namespace, "bundle-name": "pay", "cluster-namespace": namespace, cluster };
      const own = Object.fromEntries(Object.entries(location).map(([name, it]) => [`fleet.cattle.io/${name}`, it]));
      const error = value === undefined ? { status: "True" } : { status: "False", message: rejection(value) };
      put({
        kind: "BundleDeployment",
        metadata: { uid: cluster, namespace: `cluster-${namespace}-${cluster}`, name: "pay", labels: { ...labels, ...own } },
        spec: { deploymentID: `s-${content}:o`, ...spec },
        status: { appliedDeploymentID: `s-${applied}:o`, conditions: [{ type: "Deployed", ...error }] },
      });
    },
  };
}

interface BundleOptions {
  readonly name?: string;
  readonly uid?: string;
  readonly observedGeneration?: number;
  readonly spec?: object;
}

test.each<[SecretAccess, object, boolean]>([
  ["none", {}, true],
  ["none", { valuesHash: "a" }, true],
  ["none", fromSecret, false],
  ["none", { ociContents: true }, false],
  ["none", { helmChartOptions: { helmOpSecretName: "a" } }, false],
  ["possible", {}, false],
  ["throughValues", {}, true],
  ["throughValues", { valuesHash: "a" }, false],
  ["throughValues", { options: { helm: { values: { a: 1 } } } }, false],
  ["throughValues", { stagedOptions: { helm: { valuesFrom: [{ configMapKeyRef: { name: "a" } }] } } }, false],
])("with the access %s and the spec %j, a value is quoted: %s, in either order", (access, spec, isQuoted) => {
  const [first, second] = [startFleet(), startFleet()];
  first.bundle("a", access);
  first.deployment("a", "hunter2", { spec });
  second.deployment("a", "hunter2", { spec });
  expect(second.quotes("hunter2")).toBe(false);
  second.bundle("a", access);
  expect([first.quotes("hunter2"), second.quotes("hunter2")]).toEqual([isQuoted, isQuoted]);
});

test("only the Bundle's own status, for the same files, shows that a content reads no Secret", () => {
  const fleet = startFleet();
  fleet.bundle("a", "none");
  fleet.deployment("b", "hunter2");
  fleet.bundle("b", "none", { name: "other" });
  // The next commit has removed `lookup`, and the status still has the hash of the files with it.
  fleet.bundle("b", "none", { observedGeneration: 1 });
  expect(fleet.quotes("hunter2")).toBe(false);
});

test.each<[string, SecretAccess | undefined, object]>([
  ["lookup", "possible", {}],
  ["valuesFrom", "none", fromSecret],
  ["files that were never seen", undefined, {}],
])("after %s, errors stay redacted until the bundle is healthy without them", (_, access, spec) => {
  const fleet = startFleet();
  fleet.bundle("a", "none");
  if (access !== undefined) fleet.bundle("b", access);
  fleet.deployment("b", "hunter2", { spec, applied: "a" });
  // After a revert, the ids are equal at once, and the error stays.
  fleet.deployment("a", "hunter2");
  expect(fleet.quotes("hunter2")).toBe(false);
  fleet.deployment("a");
  fleet.deployment("a", "typo");
  expect(fleet.quotes("typo")).toBe(true);
});

test("a quoted error stays quoted while the next content is unknown, and a new error waits for the Bundle", () => {
  const fleet = startFleet();
  fleet.bundle("a", "none");
  fleet.deployment("a", "typo");
  fleet.deployment("b", "typo");
  expect(fleet.quotes("typo")).toBe(true);
  fleet.deployment("b", "another");
  expect(fleet.quotes("another")).toBe(false);
  fleet.bundle("b", "none");
  expect(fleet.quotes("another")).toBe(true);
});

test("a paused cluster is judged by the content that it still has", () => {
  const fleet = startFleet();
  fleet.bundle("a", "none");
  fleet.bundle("b", "possible");
  fleet.bundle("c", "none");
  fleet.deployment("a", "typo");
  fleet.deployment("b", "hunter2", { cluster: "rome" });
  expect([fleet.quotes("typo"), fleet.quotes("hunter2", "rome")]).toEqual([true, false]);
});

test("the late removal of a Bundle does not affect a new one of the same name", () => {
  const fleet = startFleet();
  fleet.bundle("a", "none", { uid: "old" });
  fleet.bundle("a", "none", { uid: "new" });
  fleet.inventory.apply({ kind: "remove", recordKind: "Bundle", uid: "old" });
  fleet.deployment("a", "typo");
  expect(fleet.quotes("typo")).toBe(true);
});

test("a Cluster's templateValues count as secret for its BundleDeployments", () => {
  const fleet = startFleet();
  fleet.cluster({ password: "x" });
  fleet.bundle("a", "none");
  fleet.deployment("a", "hunter2");
  fleet.deployment("a", "typo", { cluster: "rome" });
  fleet.cluster({});
  fleet.deployment("a", "hunter2");
  expect([fleet.quotes("hunter2"), fleet.quotes("typo", "rome")]).toEqual([false, true]);
});

test.each([
  ["team-a", {}, false],
  ["fleet-default", {}, false],
  ["team-b", {}, true],
  ["team-b", fromSecret.options, false],
])("with templateValues in %s and the spec %j, a Bundle of team-a quotes a value: %s", (namespace, spec, isQuoted) => {
  const fleet = startFleet();
  fleet.cluster({ password: "x" }, namespace);
  fleet.bundle("a", "possible", { spec });
  expect(fleet.quotes("rendered", "pay")).toBe(isQuoted);
});
