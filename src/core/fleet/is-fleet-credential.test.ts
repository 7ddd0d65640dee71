import { expect, test } from "vitest";
import { isFleetCredential } from "./is-fleet-credential.ts";

test.each([
  ["fleet-default", "gitcredential", true],
  ["fleet-default", "gitjob-webhook", true],
  ["cattle-fleet-system", "slack", true],
  ["cattle-fleet-local-system", "slack", true],
  ["fleet-default", "slack", false],
])("without any GitRepo, %s/%s belongs to Fleet: %s", (namespace, name, isCredential) => {
  expect(isFleetCredential([], { namespace, name })).toBe(isCredential);
});
