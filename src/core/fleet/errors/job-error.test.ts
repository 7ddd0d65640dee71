import { expect, test } from "vitest";
import { jobErrors, ofDependency, ofDownload, ofGit, ofIndex, ofRegistry } from "../../../../test/support/samples/job-errors.ts";
import { type JobError, isRetryableJobError, parseJobErrors } from "./job-error.ts";

const ofCache = 'failed to process bundle: failed reading resources for "apps/cache": ';
const ofChart = `${ofCache}failed to resolve URL of repo=https://charts.example.com chart=keystore version=4.2.0: `;
const index = "failed to read helm repo from https://charts.example.com/index.yaml";
const invalid = "yaml: line 1: did not find expected ',' or ']'";

test.each<[string, JobError["cause"], string | undefined]>([
  [`${ofChart}${index}, error code: 503`, "server", "apps/cache"],
  [`${ofChart}${index}, error code: 429`, "server", "apps/cache"],
  [`${ofChart}dial tcp 192.0.2.1:443: connect: connection refused`, "server", "apps/cache"],
  [`${ofChart}${index}, error code: 401`, "chart", "apps/cache"],
  [`${ofChart}no chart version found for keystore-4.2.0`, "chart", "apps/cache"],
  [`level=fatal msg="${ofChart.replaceAll('"', String.raw`\"`)}${index}, error code: 502"`, "server", "apps/cache"],
  [`failed to process bundle: reading existing fleet.yaml in "./apps/cart/": ${invalid}`, "fleetYaml", "apps/cart"],
  [`failed to process bundle: reading existing fleet.yaml in ".": ${invalid}`, "fleetYaml", ""],
  [ofIndex("EOF"), "chart", "apps/cache"],
  [ofGit("authentication required"), "chart", "apps/cache"],
  [ofRegistry("x509: certificate has expired"), "chart", "apps/cache"],
  [ofDownload("failed to read https://a.test/b.tgz relative to c: updating helm dependencies: EOF"), "chart", "apps/cache"],
  [ofDownload('retrieving file from "./chart": no such file or directory'), "unknown", "apps/cache"],
  [ofDependency('could not download b: Get "https://a.test/api/b.tgz": EOF'), "dependency", "apps/cache"],
  [ofDependency("could not download b: failed to fetch https://a.test/b.tgz : 502 Bad Gateway"), "server", "apps/cache"],
  [jobErrors.brokenValues, "unknown", "apps/cache"],
  ['Put "https://192.0.2.1:443/apis/fleet.cattle.io/v1alpha1/bundles/a": unexpected EOF', "server", undefined],
  ["etcdserver: leader changed", "server", undefined],
  ["etcdserver: request is too large", "unknown", undefined],
  ["failed to clone repo from branch: unexpected client error: status code: 503", "clone", undefined],
  ["no resource found at the following paths to deploy: [apps]", "unknown", undefined],
  ["", "unknown", undefined],
])("%s: %s in %s", (message, cause, folder) => {
  expect(parseJobErrors(message)).toEqual([{ cause, folder }]);
  expect(isRetryableJobError(message)).toBe(cause !== "fleetYaml" && cause !== "unknown");
});

test("each of the errors that Fleet 0.17 joins has its own folder, and one permanent error makes the Job not retryable", () => {
  const message = `apps/cache: ${ofChart}${index}, error code: 503\napps/cart: failed to process bundle: fleet.yaml: ${invalid}`;
  expect(parseJobErrors(message)).toEqual([
    { cause: "server", folder: "apps/cache" },
    { cause: "fleetYaml", folder: "apps/cart" },
  ]);
  expect(isRetryableJobError(message)).toBe(false);
});
