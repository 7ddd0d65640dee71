import { expect, test } from "vitest";
import { FedDeployments, deploymentSourceOf, isFedBySecret } from "./error-source.ts";

const fed = { helm: { valuesFrom: [{ configMapKeyRef: { name: "a" } }, { secretKeyRef: { name: "b" } }] } };

test.each([
  [{ options: fed }, true],
  [{ stagedOptions: fed }, true],
  [fed, true],
  [{ targets: [{}, fed] }, true],
  [{ options: { downstreamResources: [{ kind: "secret", name: "a" }] } }, true],
  [{ options: { downstreamResources: [{ kind: "ConfigMap", name: "a" }] } }, false],
  [{ options: { helm: { valuesFrom: [{ configMapKeyRef: { name: "a" }, secretKeyRef: null }] } } }, false],
  [{ valuesHash: "abc" }, false],
])("whether a Secret feeds %j: %s", (spec, isFed) => {
  expect(isFedBySecret(spec)).toBe(isFed);
});

test("a BundleDeployment counts as fed until it runs well without the Secret", () => {
  const deployments = new FedDeployments();
  const follow = (options: object, [wanted, applied]: string, deployed: string) =>
    deployments.follow({
      metadata: { uid: "u" },
      spec: { deploymentID: wanted, options },
      status: { appliedDeploymentID: applied, conditions: [{ type: "Deployed", status: deployed }] },
    });
  expect(follow({}, "aa", "True")).toBe(false);
  expect(follow(fed, "ba", "False")).toBe(true);
  // A revert: the ids are equal at once, and the error stays.
  expect(follow({}, "aa", "False")).toBe(true);
  expect(follow({}, "ca", "True")).toBe(true);
  expect(follow({}, "cc", "True")).toBe(false);
  expect(follow({}, "dc", "False")).toBe(false);
});

test("the command holds nothing that a shell would run", () => {
  expect(deploymentSourceOf({ metadata: { name: "a; rm x" } }, true).object).toMatch(/=NAME$/);
});
