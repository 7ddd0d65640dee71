import { expect, test } from "vitest";
import { formatPatchedFields } from "./patched-fields.ts";

test.each([
  ['{"spec":{"replicas":1}}', "spec.replicas"],
  ['{"data":{"password":"aHVudGVyMg=="},"type":null}', "data.password, type"],
  ['{"a":1,"b":[{"c":1}],"d":{"e":1,"f":2}}', "a, b, d.e and 1 more"],
  ["{}", ""],
  ["no JSON", ""],
  [undefined, ""],
  [`{"a":"${"x".repeat(1_000_000)}"}`, ""],
])("the fields of a patch, and never their values: %.60s", (patch, fields) => {
  expect(formatPatchedFields(patch)).toBe(fields);
});
