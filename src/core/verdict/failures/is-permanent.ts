/** The messages of Helm, Go's templates and the API server for errors in the commit's own files. */
const permanentErrors = [
  /YAML parse error|MalformedYAMLError|error converting YAML to JSON|\byaml: line \d+/,
  /" is invalid: |field is immutable|unknown field|field not declared in schema|failed to create typed patch object/,
  /cannot unmarshal \w+ into Go |values don't meet the specifications of the schema|cannot be handled as a /,
  /\btemplate: \S+:\d+|\b(?:parse|execution) error at \(|\bexecuting "[^"]*" at </,
  /Progress deadline exceeded/,
];
/**
 * Errors that look like invalid values, but may go away, because they depend on what else runs on the cluster. For example, a
 * chart can check for CRDs, or look up objects.
 */
const temporaryErrors =
  /already allocated|failed to allocate|failed calling webhook|\bCRDs?\b|error calling lookup|\bat <[^>]*\blookup /;

/** A custom resource's field may come with a newer CRD, which another bundle is about to install. */
const unknownField = /unknown field|field not declared in schema/;
/** Schemas that no CRD changes: a file that Go decodes, and the API groups of Kubernetes itself. */
const fixedSchema = [
  /\bjson: unknown field| in io\.k8s\.api\./,
  /[ (](?:[a-z]*|(?:networking|rbac\.authorization|storage|scheduling|admissionregistration|apiextensions)\.k8s\.io)\/v\w+, Kind=/,
  /cannot be handled as a (?:Deployment|StatefulSet|DaemonSet|Job|CronJob|Pod|Service|Ingress|ConfigMap|Secret):/,
];

/** True if no retry fixes the error, so that a grace period would only delay the report. An unknown error counts as temporary. */
export function isPermanentError(message: string): boolean {
  if (unknownField.test(message) && !fixedSchema.some((it) => it.test(message))) return false;
  return permanentErrors.some((it) => it.test(message)) && !temporaryErrors.test(message);
}
