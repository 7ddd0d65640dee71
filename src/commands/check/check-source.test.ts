import { expect, test } from "vitest";
import { checkSource } from "./check-source.ts";

function findingsWith(metadata: string): readonly string[] {
  const text = `apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: pay
  namespace: fleet-default
  ${metadata}
spec:
  destinations: [{ name: hook, webhook: { url: "https://example.com" } }]
`;
  return checkSource({ file: "-", text }).findings.map((it) => `${it.line}:${it.column} ${it.message} [${it.code}]`);
}

test.each([
  ["overrides", 'It belongs under "spec".'],
  ["gitRepos", 'It belongs under "spec".'],
  ["spec", 'It belongs at the same level as "metadata".'],
  ["annotation", 'Did you mean "annotations"?'],
  ["constructor", "Remove it, or use one of name, namespace, labels, annotations."],
])("metadata.%s is an error: %s", (field, remedy) => {
  expect(findingsWith(`${field}: all`)).toEqual([`6:3 metadata.${field}: Unknown field "${field}". ${remedy} [UnknownField]`]);
});

test("the metadata that `kubectl get -o yaml` prints is accepted", () => {
  const printed = `annotations: { kubectl.kubernetes.io/last-applied-configuration: "{}" }
  creationTimestamp: "2026-01-01T00:00:00Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2026-01-02T00:00:00Z"
  finalizers: [example.com/backup]
  generateName: pay-
  generation: 2
  labels: { team: pay }
  managedFields: [{ manager: helm, operation: Apply }]
  ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: pay, uid: a }]
  resourceVersion: "17"
  selfLink: /apis/signalman.dev
  uid: b`;
  expect(findingsWith(printed)).toEqual([]);
});
