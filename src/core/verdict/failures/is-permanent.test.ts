import { expect, test } from "vitest";
import { isPermanentError } from "./is-permanent.ts";

test.each([
  ["YAML parse error on web/templates/a.yaml: yaml: line 4: did not find expected key", true],
  ["failed to create typed patch object (shop/web; apps/v1, Kind=Deployment): .spec.replica: field not declared in schema", true],
  ['template: web/templates/a.yaml:7:20: executing "web/templates/a.yaml" at <.Values.image.tag>: nil pointer', true],
  ["execution error at (web/templates/a.yaml:3:4): tag is required", true],
  ['Deployment.apps "web" is invalid: spec.selector: Invalid value: {}: field is immutable', true],
  ['Service "web" is invalid: spec.ports[0].nodePort: Invalid value: 30080: provided port is already allocated', false],
  ['no matches for kind "Certificate" in version "cert-manager.io/v1"', false],
  [
    "execution error at (rancher-monitoring/templates/validate-install-crd.yaml:18:7): Required CRDs are missing. Please install the corresponding CRD chart before installing this chart.",
    false,
  ],
  [
    "failed to create typed patch object (m/x; monitoring.coreos.com/v1, Kind=ServiceMonitor): .spec.a: field not declared in schema",
    false,
  ],
  [
    "failed to create typed patch object (m/x; gateway.networking.k8s.io/v1, Kind=HTTPRoute): .spec.a: field not declared in schema",
    false,
  ],
  ["failed to create typed patch object (m/x; networking.k8s.io/v1, Kind=Ingress): .spec.a: field not declared in schema", true],
  ["failed to create typed patch object (m/x; /v1, Kind=Service): .spec.a: field not declared in schema", true],
  ['ValidationError(ServiceMonitor.spec): unknown field "a" in com.coreos.monitoring.v1.ServiceMonitor.spec', false],
  ['ValidationError(Deployment.spec): unknown field "a" in io.k8s.api.apps.v1.DeploymentSpec', true],
  ['Issuer in version "v1" cannot be handled as a Issuer: strict decoding error: unknown field "spec.a"', false],
  ['Job in version "v1" cannot be handled as a Job: strict decoding error: unknown field "spec.a"', true],
  [
    'template: web/templates/a.yaml:3:14: executing "web/templates/a.yaml" at <lookup "v1" "Secret" "ns" "db">: error calling lookup: the server is currently unable to handle the request',
    false,
  ],
  [
    'template: web/templates/a.yaml:3:14: executing "web/templates/a.yaml" at <(lookup "v1" "Secret" "ns" "db").data.key>: nil pointer',
    false,
  ],
  ["another operation (install/upgrade/rollback) is in progress", false],
])("%s: %s", (message, expected) => {
  expect(isPermanentError(message)).toBe(expected);
});
