import { expect, test } from "vitest";
import { toldOf } from "../../../../test/modules/notifications/told-of.ts";

const head = "apiVersion: signalman.dev/v1alpha1\nkind: Notification\nmetadata: { name: x }\n";

test.each([
  ["spec:", "Found nothing; expected an object. Set one of its fields: suspend, "],
  ["spec: { destinations: }", "Found nothing; expected a list. Set a value, or remove the field."],
  [
    "spec: { timing: , destinations: [{ name: a, github: { commitStatus: {} } }] }",
    "Use {} for an empty object, or remove the field.",
  ],
  [
    "spec: { destinations: [{ name: a, webhook: { url: https://a.example, auth: } }] }",
    "Set one of its fields: bearer, basic, header, body, or remove the field.",
  ],
  [
    "spec: { destinations: [{ name: a, webhook: { url: https://a.example, signing: } }] }",
    "Add its required fields: secretRef, or remove the field.",
  ],
])("the remedy suggested for an empty field is valid: %s", (spec, remedy) => {
  expect(toldOf(head + spec)).toContain(remedy);
});
