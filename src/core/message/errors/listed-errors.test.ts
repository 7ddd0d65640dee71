import { describe, expect, test } from "vitest";
import { sanitizeError } from "../../fleet/errors/read-error.ts";
import { truncateError } from "./truncate-error.ts";
import { summarizeError, shortenError } from "./error-text.ts";

/** A real Fleet 0.16.1 gave this error for a changed selector. The others are made up. */
const selector =
  'server-side apply failed for object storm-prod/cart apps/v1, Kind=Deployment: Deployment.apps "cart" is invalid: [spec.template.metadata.labels: Invalid value: {"app":"cart","v":"1"}: `selector` does not match template `labels`, spec.selector: Invalid value: {"matchLabels":{"app":"carts"}}: field is immutable]';
const replicas = 'Deployment.apps "cart" is invalid: spec.replicas: Invalid value: -1: must be greater than or equal to 0';
const address = 'Service "web" is invalid: spec.clusterIP: Invalid value: "hunter2": field is immutable';
const applying = "server-side apply failed for object shop/web /v1, Kind=Service: ";
const objects = [
  `cannot patch "cart" with kind Deployment: ${replicas} && cannot patch "web" with kind Service: ${address}`,
  `${replicas} && ${applying}${address}`,
  `${replicas}\n${applying}${address}`,
  `2 errors occurred:\n\t* ${replicas}\n\t* ${address}\n\n`,
];
const unrooted = (value: string) =>
  `StorageClass.storage.k8s.io "disk" is invalid: [metadata.labels: Invalid value: ${value}: zorp, provisioner: Invalid value: "hunter2": field is immutable]`;

test("each rejected field keeps its own cause", () => {
  expect(summarizeError(sanitizeError(selector, false))).toBe(
    'Deployment.apps "cart": spec.template.metadata.labels: `selector` does not match template `labels` • spec.selector: field is immutable',
  );
});

test.each(objects)("each rejected object keeps its own cause: %#", (error) => {
  expect(summarizeError(error)).toBe(`${summarizeError(replicas)} • ${summarizeError(address)}`);
});

test.each([
  [
    '[a: Invalid value: "x, b: Forbidden": too odd, c[0]: Required value]',
    'a: "x, b: Forbidden": too odd • c[0]: Required value',
  ],
  ['a: Invalid value: "x && cannot patch y": use a && b', 'a: "x && cannot patch y": use a && b'],
  ["[a: Required value, b: Forbidden: not in [x y]]", "a: Required value • b: not in [x y]"],
  ["[a: Required value, b: Forbidden: [withheld]", "a: Required value • b: [withheld]"],
])("a value or a rule stays whole: %s", (fields, line) => {
  expect(summarizeError(`Job "j" is invalid: ${fields}`)).toBe(`Job "j": ${line}`);
});

describe.each([false, true])("with values withheld: %s", (isGuarded) => {
  test.each([selector, ...objects, unrooted("hunter2"), unrooted('"hunter2"')])(
    "truncation never mixes two errors: %#",
    (error) => {
      const text = sanitizeError(error, isGuarded);
      const line = summarizeError(text);
      expect(line).toMatch(/ • .*field is immutable$/);
      expect(summarizeError(line)).toBe(line);
      expect(sanitizeError(text, isGuarded)).toBe(text);
      expect(text).not.toMatch(isGuarded ? /carts|hunter2/ : /carts/);
      for (let max = 1; max <= text.length; max += 1)
        for (const stored of [text, shortenError(text, max), shortenError(text, max + 30)]) {
          const shown = truncateError(summarizeError(stored), max);
          expect(shown.length).toBeLessThanOrEqual(max);
          expect(shown.split(" • ")[0]).not.toMatch(/table|spec\.selector|clusterIP|provisioner/);
        }
    },
  );
});

test("each unknown kind keeps its own version", () => {
  const missing = (kind: string) =>
    `resource mapping not found for name: "x" namespace: "" from "": no matches for kind "${kind}" in version "v1"\nensure CRDs are installed first`;
  expect(summarizeError(`unable to build kubernetes objects from release manifest: [${missing("A")}, ${missing("B")}]`)).toBe(
    'no matches for kind "A" in version "v1" • no matches for kind "B" in version "v1"',
  );
});

test("errors that are joined in an unknown way both stay in the line", () => {
  expect(summarizeError(`${replicas}; ${address}`)).toMatch(
    /spec\.replicas: -1: must be .* spec\.clusterIP: field is immutable$/,
  );
});

test("a truncated error names a field only once", () => {
  const label = (value: string) => `metadata.labels: Invalid value: "${value}": must be ${"very ".repeat(30)}plain`;
  expect(truncateError(summarizeError(`Job "j" is invalid: [${label("a b")}, ${label("c d")}]`), 100)).toMatch(
    /"a b": must be .*… • …$/,
  );
});
