/** Errors of the commit's own files, in the words of Helm, Go's templates and the API server. */
const permanent = [
  /YAML parse error|MalformedYAMLError|error converting YAML to JSON|\byaml: line \d+/,
  /" is invalid: |field is immutable|unknown field|field not declared in schema|failed to create typed patch object/,
  /cannot unmarshal \w+ into Go |values don't meet the specifications of the schema|cannot be handled as a /,
  /\btemplate: \S+:\d+|\b(?:parse|execution) error at \(|\bexecuting "[^"]*" at </,
  /Progress deadline exceeded/,
];
/** These look like invalid values, but depend on what else runs on the cluster. */
const passing = /already allocated|failed to allocate|failed calling webhook/;

/** True if no retry mends the error, so that a grace period only delays the news. An unknown error may pass. */
export function isPermanent(message: string): boolean {
  return message !== "" && permanent.some((it) => it.test(message)) && !passing.test(message);
}
