import { type ErrorText, readError } from "../../../src/core/fleet/errors/read-error.ts";

/** An error as a record has it, if no Secret is involved. */
export function errorOf(text: string): ErrorText {
  return readError(text, { mayQuoteSecret: false, object: ["bundle", "shop"] });
}

const quoted = (value: string) => JSON.stringify(value);
const applying = (kind: string) => `server-side apply failed for object shop/web /v1, Kind=${kind}: `;
const template = (action: string) => `template: web/templates/cm.yaml:7:14: executing "web/templates/cm.yaml" at <${action}>: `;
const label = "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.'";

export interface QuotingError {
  readonly text: (value: string) => string;
  /** The parts that must remain visible: the resource, the field and the cause, as far as the error has them. */
  readonly stays: readonly string[];
}

/** Errors that print a whole object. The object must not be shown for any bundle. */
export const dumpingErrors: Readonly<Record<string, QuotingError>> = {
  "a Pod template as JSON": {
    text: (value) =>
      `cannot patch "migrate" with kind Job: Job.batch "migrate" is invalid: spec.template: Invalid value: {"Spec":{"Containers":[{"Env":[{"Name":"PASSWORD","Value":${quoted(value)}}]}]}}: field is immutable`,
    stays: ['Job.batch "migrate"', "spec.template", "field is immutable"],
  },
  "a Pod template as Go prints it, longer than a message": {
    text: (value) =>
      `Job.batch "migrate" is invalid: spec.template: Invalid value: core.PodTemplateSpec{ObjectMeta:v1.ObjectMeta{Labels:map[string]string{"a":"b"}}, Env:[]core.EnvVar{core.EnvVar{Value:${quoted(value)}}}, ${'Name:"", '.repeat(900)}Overhead:core.ResourceList(nil)}: field is immutable`,
    stays: ["spec.template", "field is immutable"],
  },
  "a map of labels": {
    text: (value) =>
      `Deployment.apps "web" is invalid: spec.template.metadata.labels: Invalid value: map[string]string{"app":${quoted(value)}}: \`selector\` does not match template \`labels\``,
    stays: ["spec.template.metadata.labels", "`selector` does not match template"],
  },
  "the live Secret, as JSON within quotes": {
    text: (value) =>
      `cannot patch "db" with kind Secret:  "" is invalid: patch: Invalid value: ${quoted(JSON.stringify({ apiVersion: "v1", data: { password: value }, kind: "Secret" }))}: illegal base64 data at input byte 4`,
    stays: ['"db" with kind Secret', "patch", "illegal base64 data at input byte 4"],
  },
  "a live object, as a map within quotes": {
    text: (value) =>
      `cannot patch "web" with kind ConfigMap:  "" is invalid: patch: Invalid value: ${quoted(`map[data:map[a:${value} port:80] kind:ConfigMap]`)}: json: cannot unmarshal number into Go struct field ConfigMap.data of type string`,
    stays: ["cannot unmarshal number into Go struct field ConfigMap.data of type string"],
  },
  "a diff of the live spec": {
    text: (value) =>
      `PersistentVolumeClaim "db" is invalid: spec: Forbidden: spec is immutable after creation except resources.requests\n  core.PersistentVolumeClaimSpec{\n- \tVolumeName: ${quoted(value)},\n  }`,
    stays: ["spec: Forbidden: spec is immutable after creation"],
  },
  "a patch of drift": {
    text: (value) => `configmap.v1 shop/web modified ${JSON.stringify({ data: { a: value } })}`,
    stays: ["configmap.v1 shop/web modified"],
  },
  "the values that Fleet has rendered": {
    text: (value) =>
      `targeting error: cluster c1 in namespace fleet-default: failed to interpret rendered template as helm values: db:\n  password: ${value}\n, error converting YAML to JSON: yaml: line 2: did not find expected key`,
    stays: ["cluster c1", "yaml: line 2: did not find expected key"],
  },
};

/** Errors that quote one value, in the forms of the API server, Helm 3 and 4, Go's templates and admission webhooks. */
export const quotingErrors: Readonly<Record<string, QuotingError>> = {
  "an invalid value": {
    text: (value) =>
      `${applying("ConfigMap")}ConfigMap "web" is invalid: metadata.labels: Invalid value: ${quoted(value)}: ${label}`,
    stays: ['ConfigMap "web"', "metadata.labels", label],
  },
  "several fields": {
    text: (value) =>
      `Service "web" is invalid: [spec.type: Unsupported value: ${quoted(value)}: supported values: "ClusterIP", "NodePort", spec.ports[1].name: Duplicate value: ${quoted(value)}, spec.ports[0].port: Required value]`,
    stays: ["spec.type", 'supported values: "ClusterIP", "NodePort"', "spec.ports[1].name", "spec.ports[0].port: Required value"],
  },
  "a name": {
    text: (value) =>
      `server-side apply failed for object shop/${value} /v1, Kind=Service: Service ${quoted(value)} is invalid: metadata.name: Invalid value: ${quoted(value)}: must be no more than 63 characters`,
    stays: ["Service", "metadata.name", "must be no more than 63 characters"],
  },
  "a key": {
    text: (value) =>
      `ConfigMap "web" is invalid: data[${value}]: Invalid value: ${quoted(value)}: a valid config key must consist of alphanumeric characters`,
    stays: ["data", "a valid config key must consist of alphanumeric characters"],
  },
  "a cause that repeats the value": {
    text: (value) =>
      `CronJob.batch "web" is invalid: [spec.schedule: Invalid value: ${quoted(value)}: expected exactly 5 fields, found 1: [${value}], spec.jobTemplate: Required value]`,
    stays: ["spec.schedule", "expected exactly", "spec.jobTemplate: Required value"],
  },
  "a custom resource's schema": {
    text: (value) =>
      `Database.example.com "db" is invalid: spec.size: Invalid value: ${quoted(value)}: spec.size in body should match '^[0-9]+Gi$'`,
    stays: ["spec.size in body should match '^[0-9]+Gi$'"],
  },
  "a port that another Service has": {
    text: (value) =>
      `Service "web" is invalid: spec.ports[0].nodePort: Invalid value: ${quoted(value)}: provided port is already allocated`,
    stays: ["spec.ports[0].nodePort", "provided port is already allocated"],
  },
  "an address that cannot be given out": {
    text: (value) =>
      `Service "web" is invalid: spec.clusterIPs: Invalid value: []string{${quoted(value)}}: failed to allocate IP ${value}: not in range`,
    stays: ["spec.clusterIPs", "failed to allocate"],
  },
  "the key of a list's entry": {
    text: (value) => `.spec.ports[port=${quoted(value)},protocol="TCP"].port: expected numeric (int or float), got string`,
    stays: [".spec.ports", "expected numeric (int or float), got string"],
  },
  "a wrong type in server-side apply": {
    text: (value) =>
      `${applying("Pod")}failed to create typed patch object (shop/web; /v1, Kind=Pod): .spec.containers[name="web"].ports: expected list, got &value.valueUnstructured{Value:${quoted(value)}}`,
    stays: ['.spec.containers[name="web"].ports', "expected list"],
  },
  "a range without quotes": {
    text: (value) => `${template(".Values.hosts")}range can't iterate over ${value}`,
    stays: ["web/templates/cm.yaml:7:14", ".Values.hosts", "range can't iterate over"],
  },
  "the same in Helm 4": {
    text: (value) =>
      `web/templates/cm.yaml:7:14\n  executing "web/templates/cm.yaml" at <.Values.hosts>:\n    range can't iterate over ${value}`,
    stays: ["web/templates/cm.yaml:7:14", ".Values.hosts", "range can't iterate over"],
  },
  "a function's argument": {
    text: (value) => `${template("mustToDate")}error calling mustToDate: parsing time ${quoted(value)} as "2006"`,
    stays: ["web/templates/cm.yaml:7:14", "error calling mustToDate"],
  },
  "a value as a template": {
    text: (value) =>
      `${template("tpl .Values.url .")}error calling tpl: cannot parse template ${quoted(value)}: template: gotpl:1: function ${quoted(value)} not defined`,
    stays: ["tpl .Values.url", "cannot parse template"],
  },
  "a chart's own words": {
    text: (value) => `execution error at (web/templates/cm.yaml:3:4): the password ${value} is too short`,
    stays: ["execution error at (web/templates/cm.yaml:3:4)"],
  },
  "a chart's schema": {
    text: (value) =>
      `values don't meet the specifications of the schema(s) in the following chart(s):\nweb:\n- at '/db/password': '${value}' does not match pattern '^[a-z]+$'\n- at '/port': got string, want integer`,
    stays: ["/db/password", "does not match pattern", "at '/port': got string, want integer"],
  },
  "YAML of another type": {
    text: (value) =>
      `YAML parse error on web/templates/cm.yaml: error converting YAML to JSON: yaml: unmarshal errors:\n  line 4: cannot unmarshal !!str \`${value}\` into map`,
    stays: ["YAML parse error on web/templates/cm.yaml", "line 4: cannot unmarshal !!str"],
  },
  "YAML that takes the value for an anchor": {
    text: (value) => `error while running post render on files: yaml: unknown anchor '${value}' referenced`,
    stays: ["yaml: unknown anchor"],
  },
  "an admission webhook": {
    text: (value) => `admission webhook "policy.example.com" denied the request: ${value} is not an approved registry`,
    stays: ['admission webhook "policy.example.com" denied the request'],
  },
  "a form that nobody knows": { text: (value) => `frobnicating ${value} went wrong`, stays: [] },
};
