import { expect, test } from "vitest";
import { SecretValueTracker, newDeploymentErrorSource, takesValuesFromSecret } from "./error-source.ts";

const secretValueUsers = { helm: { valuesFrom: [{ configMapKeyRef: { name: "a" } }, { secretKeyRef: { name: "b" } }] } };

test.each([
  [{ options: secretValueUsers }, true],
  [{ stagedOptions: secretValueUsers }, true],
  [secretValueUsers, true],
  [{ targets: [{}, secretValueUsers] }, true],
  [{ options: { downstreamResources: [{ kind: "secret", name: "a" }] } }, true],
  [{ options: { downstreamResources: [{ kind: "ConfigMap", name: "a" }] } }, false],
  [{ options: { helm: { valuesFrom: [{ configMapKeyRef: { name: "a" }, secretKeyRef: null }] } } }, false],
  [{ valuesHash: "abc" }, false],
])("whether %j takes values from a Secret: %s", (spec, hasSecretValues) => {
  expect(takesValuesFromSecret(spec)).toBe(hasSecretValues);
});

test("a BundleDeployment counts as using a Secret until it is healthy without the Secret", () => {
  const deployments = new SecretValueTracker();
  const follow = (options: object, [wanted, applied]: string, deployed: string) =>
    deployments.observe("BundleDeployment", {
      metadata: { uid: "u" },
      spec: { deploymentID: wanted, options },
      status: { appliedDeploymentID: applied, conditions: [{ type: "Deployed", status: deployed }] },
    });
  expect(follow({}, "aa", "True")).toBe(false);
  expect(follow(secretValueUsers, "ba", "False")).toBe(true);
  // A revert: the ids are equal at once, and the error stays.
  expect(follow({}, "aa", "False")).toBe(true);
  expect(follow({}, "ca", "True")).toBe(true);
  expect(follow({}, "cc", "True")).toBe(false);
  expect(follow({}, "dc", "False")).toBe(false);
});

test("a Cluster's templateValues count as secret for its BundleDeployments, and for the Bundles that can target it", () => {
  const objects = new SecretValueTracker();
  const cluster = (namespace: string, templateValues: object) =>
    objects.observe("Cluster", { metadata: { namespace, name: "oslo" }, spec: { templateValues } });
  const bundleIn = (namespace: string) => objects.observe("Bundle", { metadata: { namespace } });
  const failingOn = (name: string) =>
    objects.observe("BundleDeployment", {
      metadata: { uid: name, labels: { "fleet.cattle.io/cluster-namespace": "team-a", "fleet.cattle.io/cluster": name } },
      status: { conditions: [{ status: "False" }] },
    });
  cluster("team-a", { password: "x" });
  expect([failingOn("oslo"), failingOn("rome"), bundleIn("team-a"), bundleIn("team-b")]).toEqual([true, false, true, false]);
  cluster("team-a", {});
  expect([failingOn("oslo"), bundleIn("team-a")]).toEqual([true, false]);
  cluster("fleet-default", { password: "x" });
  expect(bundleIn("team-b")).toBe(true);
});

test("the kubectl command contains nothing that a shell would execute", () => {
  expect(newDeploymentErrorSource({ metadata: { name: "a; rm x" } }, true).object).toContainEqual({
    "-A": true,
    "--field-selector": "metadata.name=NAME",
  });
});
