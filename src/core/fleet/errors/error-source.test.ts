import { expect, test } from "vitest";
import { newDeploymentErrorSource, takesValuesFromSecret } from "./error-source.ts";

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

test("the kubectl command contains nothing that a shell would execute", () => {
  expect(newDeploymentErrorSource({ metadata: { name: "a; rm x" } }, true).object).toContainEqual({
    "-A": true,
    "--field-selector": "metadata.name=NAME",
  });
});
