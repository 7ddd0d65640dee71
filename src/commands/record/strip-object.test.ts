import { expect, test } from "vitest";
import { computeVariant } from "../../core/fleet/version.ts";
import { ObjectStripper } from "./strip-object.ts";

/** As it is written to the file. */
const recorded = (object: object) => JSON.parse(JSON.stringify(new ObjectStripper().strip(object))) as Record<string, unknown>;

const values = { password: "x" };
const valuesFrom = [{ secretKeyRef: { name: "db", key: "values.yaml" } }];

test.each([
  [
    "Bundle",
    { resources: [{ content: "secret" }], helm: { values }, targets: [{ name: "t", helm: { values, valuesFrom } }] },
    { resources: { count: 1, secretAccess: "none" }, helm: { valuesFrom: [{ secretKeyRef: {} }] }, targets: [{ name: "t" }] },
  ],
  [
    "BundleDeployment",
    { helmChartOptions: {}, options: { helm: { repo: "oci://me:x@example.com/shop", version: "1.0.0", values } } },
    {
      helmChartOptions: {},
      valuesHash: "not recorded",
      options: { helm: { repo: "oci://example.com/shop", version: "1.0.0", valuesFrom: [] } },
    },
  ],
  [
    "BundleDeployment",
    { deploymentID: "d", options: { keepResources: true }, stagedOptions: { helm: { version: "2.0.0", values } } },
    {
      deploymentID: "d",
      valuesHash: "not recorded",
      options: { helm: { valuesFrom: [] }, keepResources: true },
      stagedOptions: { helm: { version: "2.0.0", valuesFrom: [] }, variant: computeVariant({ helm: { version: "2.0.0" } }) },
    },
  ],
  ["Job", { backoffLimit: 0, template: { spec: { containers: [] } } }, { backoffLimit: 0 }],
  [
    "Cluster",
    { paused: true, templateValues: values, agentEnvVars: [values] },
    { paused: true, templateValues: { values: "not recorded" } },
  ],
])("the spec of a %s has no values and no contents: %j", (kind, spec, stripped) => {
  expect(recorded({ kind, metadata: {}, spec })["spec"]).toEqual(stripped);
});

test("only the annotations that people wrote on a GitRepo stay", () => {
  const annotations = { channel: "shop", "kubectl.kubernetes.io/last-applied-configuration": "all" };
  const metadata = { name: "b", managedFields: [{}], annotations };
  expect(recorded({ kind: "GitRepo", metadata })["metadata"]).toEqual({ name: "b", annotations: { channel: "shop" } });
  expect(recorded({ kind: "Bundle", metadata })["metadata"]).toEqual({ name: "b" });
});

test("a drifted Secret keeps its fields, and loses its values", () => {
  const patch = JSON.stringify({ data: { password: btoa("tulip7Orbit") } });
  const resource = { apiVersion: "v1", kind: "Secret", namespace: "shop", name: "db" };
  const status = {
    modifiedStatus: [{ ...resource, patch }],
    conditions: [{ type: "Ready", status: "False", message: `secret.v1 shop/db modified ${patch}` }],
    display: { state: "Modified", message: patch },
  };
  expect(recorded({ kind: "BundleDeployment", status })["status"]).toEqual({
    modifiedStatus: [{ ...resource, patch: '{"data":{"password":0}}' }],
    conditions: [{ type: "Ready", status: "False", message: "secret.v1 shop/db modified [withheld]" }],
    display: { state: "Modified" },
  });
});

test("beside a Cluster with templateValues, a Bundle's conditions other than Ready are also redacted", () => {
  const stripper = new ObjectStripper();
  stripper.strip({
    kind: "Cluster",
    metadata: { uid: "c", namespace: "team-a", name: "oslo" },
    spec: { templateValues: values },
  });
  const metadata = { uid: "b", namespace: "team-a", name: "pay", labels: { "fleet.cattle.io/repo-name": "shop" } };
  const status = { conditions: [{ type: "Processed", status: "False", message: 'cannot parse "tulip7Orbit"' }] };
  const text = JSON.stringify(stripper.strip({ kind: "Bundle", metadata, status }));
  expect(text).toContain("[withheld]");
  expect(text).not.toContain("tulip7Orbit");
});
