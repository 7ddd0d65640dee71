import { expect, test } from "vitest";
import { isPermanent } from "./is-permanent.ts";

test.each([
  ["YAML parse error on web/templates/a.yaml: yaml: line 4: did not find expected key", true],
  ["failed to create typed patch object (shop/web; apps/v1, Kind=Deployment): .spec.replica: field not declared in schema", true],
  ['template: web/templates/a.yaml:7:20: executing "web/templates/a.yaml" at <.Values.image.tag>: nil pointer', true],
  ["execution error at (web/templates/a.yaml:3:4): tag is required", true],
  ['Deployment.apps "web" is invalid: spec.selector: Invalid value: {}: field is immutable', true],
  ['Service "web" is invalid: spec.ports[0].nodePort: Invalid value: 30080: provided port is already allocated', false],
  ['no matches for kind "Certificate" in version "cert-manager.io/v1"', false],
  ["another operation (install/upgrade/rollback) is in progress", false],
])("%s: %s", (message, expected) => {
  expect(isPermanent(message)).toBe(expected);
});
