import { describe, expect, test } from "vitest";
import { jobErrors } from "../../../../test/support/samples/job-errors.ts";
import { truncateError } from "./truncate-error.ts";
import { formatErrorBlock, summarizeError, shortenError } from "./error-text.ts";
import { errorOf } from "../../../../test/support/samples/fleet-errors.ts";

/** Every message here but those marked "in the wild" is from a recording of a real Fleet. */
const notFound =
  'resource mapping not found for name: "x" namespace: "" from "": no matches for kind "Nothing" in version "nosuch.example.test/v1"\nensure CRDs are installed first';
const immutable = 'ConfigMap "im" is invalid: data: Forbidden: field is immutable when `immutable` is set';

describe("the summary of Fleet's errors", () => {
  test.each([
    [notFound, 'no matches for kind "Nothing" in version "nosuch.example.test/v1"'],
    [immutable, 'ConfigMap "im": data: field is immutable when `immutable` is set'],
    [`cannot patch "im" with kind ConfigMap: ${immutable}`, 'ConfigMap "im": data: field is immutable when `immutable` is set'],
    [
      `server-side apply failed for object s05/im /v1, Kind=ConfigMap: ${immutable}`,
      'ConfigMap "im": data: field is immutable when `immutable` is set',
    ],
    [
      "error while running post render on files: yaml: line 2: mapping values are not allowed in this context",
      "yaml: line 2: mapping values are not allowed in this context",
    ],
    [
      "failed to process bundle: reading fleet.yaml: error converting YAML to JSON: yaml: line 1: did not find expected ',' or ']'",
      "invalid fleet.yaml: line 1: did not find expected ',' or ']'",
    ],
    [jobErrors.gitDown, 'retrieving file from "git::https://charts.example.test/charts.git//keystore": status code: 503'],
    [
      jobErrors.tagGone,
      'downloading OCI chart from "oci://charts.example.test/keystore": charts.example.test/keystore:4.2.0: not found',
    ],
    ["dependent bundle(s) are not ready: [s20-a]", "dependent bundle(s) are not ready: [s20-a]"],
    ["deployment.apps s16/web [progressing] Replicas: 0/1", "deployment.apps s16/web: Replicas: 0/1"],
    ['configmap.v1 s25/cm-a modified {"data":{"value":"v"}}', "configmap.v1 s25/cm-a modified"],
    ["Request entity too large: limit is 3145728", "Request entity too large: limit is 3145728"],
    ["Job has reached the specified backoff limit", "Job has reached the specified backoff limit"],
    [
      'Get "https://github.com/acme/s23.git/info/refs?service=git-upload-pack": dial tcp github.com:443: connect: connection refused',
      "https://github.com/acme/s23.git/info/refs: connect: connection refused",
    ],
    [
      "disallowed repo https://github.com/acme/s22.git: https://github.com/acme/s22.git not in allowed set [^https://allowed\\.example\\.test/.*]",
      "disallowed repo https://github.com/acme/s22.git: https://github.com/acme/s22.git not in allowed set [^https://allowed\\.example\\.test/.*]",
    ],
    [
      'Bundle.fleet.cattle.io "s27-zz" is invalid: [metadata.labels: Invalid value: "bad/label/x": a valid label key must consist of alphanumeric characters',
      'Bundle.fleet.cattle.io "s27-zz": metadata.labels: "bad/label/x": a valid label key must consist of alphanumeric characters',
    ],
    // In the wild: an immutable selector, with Go's dump of it.
    [
      'cannot patch "web" with kind Deployment: Deployment.apps "web" is invalid: spec.selector: Invalid value: v1.LabelSelector{MatchLabels:map[string]string{"app":"web"}, MatchExpressions:[]v1.LabelSelectorRequirement(nil)}: field is immutable',
      'Deployment.apps "web": spec.selector: field is immutable',
    ],
    [
      "deployment.apps boom/boom error] ReplicaSet has timed out progressing.",
      "deployment.apps boom/boom: ReplicaSet has timed out progressing.",
    ],
    [
      'failed to clone main repo from branch repo="https://github.com/acme/shop" branch="main" revision="" path="/workspace": unexpected error: aborting due to possible repository corruption on the remote side. , skipping submodule clone',
      "aborting due to possible repository corruption on the remote side",
    ],
    // In the wild: the log of a Job.
    [
      'time="2026-11-23T12:00:00Z" level=info msg="cloning"\ntime="2026-11-23T12:00:01Z" level=fatal msg="authentication required: \\"no credentials\\""',
      'authentication required: "no credentials"',
    ],
    // In the wild: Helm.
    ["not installed: UPGRADE FAILED: timed out waiting for the condition", "timed out waiting for the condition"],
    ["", ""],
    ["error: ", "error:"],
  ])("%s", (message, essence) => {
    expect(summarizeError(errorOf(message))).toBe(essence);
  });

  test("control characters, direction marks and line breaks are removed", () => {
    expect(summarizeError("a\u001b[31mred\u202Eevil\r\nnext\u0000")).toBe("a[31mredevil next");
  });

  test("hostile text is read in linear time", () => {
    const began = process.cpuUsage();
    for (const unit of ["[", "]; ", ": ", "Invalid value: ", 'level=fatal msg="', "error ", " modified {", "\\"])
      summarizeError(unit.repeat(100_000));
    expect(process.cpuUsage(began).user).toBeLessThan(500_000);
  });
});

describe("the whole text, for a fenced block", () => {
  test("keeps line breaks and marks where it was truncated", () => {
    expect(formatErrorBlock("one\r\ntwo\u0000\tthree", 12)).toBe("one\ntwo\tthr…");
  });
});

test("if it does not fit, the cause is kept instead of the beginning", () => {
  const dump = `Deployment.apps "web" is invalid: spec.selector: Invalid value: v1.LabelSelector{${"x".repeat(300)}}: field is immutable`;
  expect(shortenError(dump, 500)).toBe(dump);
  expect(shortenError(dump, 200)).toBe('Deployment.apps "web": spec.selector: field is immutable');
});

test("the command that shows the withheld text survives truncation, but is not part of the summary", () => {
  const hint = "\nWithheld, as it may come from a Secret. See: kubectl get bundle -n shop web -o yaml";
  const error = `${immutable}${hint}`;
  expect(shortenError(error, 80)).toBe(summarizeError(immutable) + hint);
  expect(formatErrorBlock(error, 10)).toBe(`ConfigMap…${hint}`);
  expect(summarizeError(error)).toBe(summarizeError(immutable));
});

describe("an error that names a field", () => {
  const rule = "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.'";
  const label = (value: string) => `logs: ConfigMap "logs": metadata.labels: "${value}": ${rule}`;
  const limit =
    'pay: Deployment.apps "web": spec.template.spec.containers[0].resources.requests: "2Gi": must be less than or equal to memory limit of 1Gi';

  test.each([
    [label("not valid!"), 90, 'logs: ConfigMap "logs": metadata.labels: "not valid!": a valid label must be an empty str…'],
    [label("not valid!"), 70, 'logs: metadata.labels: "not valid!": a valid label must be an empty s…'],
    [label("x".repeat(500)), 80, `logs: metadata.labels: "${"x".repeat(34)}…": a valid label mus…`],
    [limit, 90, 'pay: …resources.requests: "2Gi": must be less than or equal to memory limit of 1Gi'],
    [limit, 70, 'pay: …resources.requests: "2Gi": must be … to memory limit of 1Gi'],
  ])("%#", (error, max, shown) => {
    expect(truncateError(error, max)).toBe(shown);
  });

  test("loses Kubernetes' examples and regular expression", () => {
    expect(summarizeError(`${label("x y")} (e.g. 'MyValue',  or '12345', regex used for validation is '([a-z])?')`)).toBe(
      label("x y"),
    );
  });
});
