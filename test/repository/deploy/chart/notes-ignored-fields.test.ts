import { expect, test } from "vitest";
import { notificationSpecSchema } from "../../../../src/core/notification/schema/schema.ts";
import { renderNotes } from "./notes-in-cluster.ts";

const spec = { destinations: [{ name: "hook", webhook: { url: "https://example.com" } }] };
const valuesWith = (metadata: object, fields: object = {}) => ({
  notifications: [{ metadata: { name: "pay", namespace: "fleet-default", ...metadata }, spec: { ...spec, ...fields } }],
});

test("each field of a spec under metadata gets a warning, and so does a misspelt field", async () => {
  const fields = Object.keys(notificationSpecSchema.shape);
  const annotation = { "helm.sh/resource-policy": "keep" };
  const notes = await renderNotes(valuesWith({ ...Object.fromEntries(fields.map((it) => [it, "all"])), annotation }));
  for (const field of fields)
    expect(notes).toContain(`notifications[0].metadata has the field ${field}, which is ignored. Move it to spec.`);
  expect(notes).toContain("has the field annotation, which is ignored. Use name, namespace, labels or annotations");
});

test("the metadata that the API server adds gets no warning", async () => {
  const added = { uid: "a", resourceVersion: "1", generation: 1, creationTimestamp: null, managedFields: [], labels: {} };
  const notes = await renderNotes(valuesWith(added));
  expect(notes).toContain("is installed");
  expect(notes).not.toContain("notifications[0]");
});

test("an entry that overrides its own name gets a warning, unless a ClusterNotification has that name", async () => {
  const values = valuesWith({}, { overrides: "pay" });
  expect(await renderNotes(values)).toContain("notifications[0] overrides nothing: spec.overrides is its own name, pay,");
  const inCluster = await renderNotes(values, [{ kind: "ClusterNotification", metadata: { name: "pay" }, spec }]);
  const inValues = await renderNotes(valuesWith({ name: "deployments" }, { overrides: "deployments" }));
  for (const notes of [inCluster, inValues]) expect(notes).toMatch(/^(?![^]*overrides nothing)Signalman/);
});
