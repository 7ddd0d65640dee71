import { expect, test } from "vitest";
import { toldOf } from "../../../../test/modules/notifications/told-of.ts";

const head = "apiVersion: signalman.dev/v1alpha1\nkind: Notification\nmetadata: { name: x }\n";

test.each([
  ["spec:", "Found nothing; expected an object. Write one of its fields under it: suspend, "],
  ["spec: { destinations: }", "Found nothing; expected a list. Write a value, or remove the field."],
  [
    "spec: { timing: , destinations: [{ name: a, github: { commitStatus: {} } }] }",
    "Write {} to set no fields, or remove the field.",
  ],
  [
    "spec: { destinations: [{ name: a, webhook: { url: https://a.example, auth: } }] }",
    "Write one of its fields under it: bearer, basic, header, body, or remove the field.",
  ],
  [
    "spec: { destinations: [{ name: a, webhook: { url: https://a.example, signing: } }] }",
    "Add its required fields: secretRef, or remove the field.",
  ],
])("the remedy suggested for an empty field is valid: %s", (spec, remedy) => {
  expect(toldOf(head + spec)).toContain(remedy);
});
