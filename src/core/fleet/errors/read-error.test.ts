import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { dumpingErrors, quotingErrors } from "../../../../test/support/samples/fleet-errors.ts";
import { readError, sanitizeError, splitKubectlHint } from "./read-error.ts";

/** Each has the marker at both ends, so that any half of it is found. */
const values = ["", " 4 ", '": ', "'", "`", "\\", "}", "]", "}]: ", "\n", ", ", "; must be ", ": field is immutable, "].map(
  (middle) => `zq7${middle}zq7`,
);

describe.each(Object.entries({ ...quotingErrors, ...dumpingErrors }))("%s, if the bundle uses a Secret", (_, { text, stays }) => {
  test("redacts the value", () => {
    for (const value of values) expect(sanitizeError(text(value), true), text(value)).not.toContain("zq7");
  });

  test.each(["tulip7Orbit", "maple 4 Comet", "hunter2"])("keeps the resource, the field and the cause around %s", (value) => {
    const read = sanitizeError(text(value), true);
    for (const part of stays) expect(read).toContain(part);
    expect(read).toContain("[withheld]");
    for (const part of value.split(" ").filter((it) => it.length > 1)) expect(read).not.toContain(part);
  });

  test("is unchanged by a second redaction", () => {
    for (const read of values.map((it) => sanitizeError(text(it), true))) expect(sanitizeError(read, true)).toBe(read);
  });
});

test("a value that consists of known words is redacted wherever a pattern identifies it as a value", () => {
  const forms = ["an invalid value", "a range without quotes", "a chart's schema", "YAML of another type"];
  for (const form of forms) expect(sanitizeError(quotingErrors[form]?.text("default secret"), true)).not.toContain("default");
});

describe.each([
  "execution error at (web/templates/cm.yaml:3:4)",
  'template: web/templates/cm.yaml:3:4: executing "web/templates/cm.yaml" at <fail $text>: error calling fail',
  'admission webhook "policy.example.com" denied the request',
])("in the text after %s", (start) => {
  test.each([
    'Password "zq7": too short',
    'credentials "zq7" not found',
    "zq7: expected a number",
    "zq7: Invalid value",
    "the pin must be greater than 4711",
    'unknown field "zq7"',
  ])("a value is not mistaken for a name, a field or a limit: %s", (words) => {
    const read = sanitizeError(`${start}: ${words}`, true);
    expect(read).toContain(start);
    expect(read).not.toMatch(/zq7|4711/);
  });

  test("a field's whole path stays", () => {
    expect(sanitizeError(`${start}: spec.size: Invalid value: "zq7": must be set`, true)).toBe(
      `${start}: spec.size: Invalid value: "[withheld]": must be set`,
    );
  });
});

test("a number that is the key of a list's entry is withheld", () => {
  expect(sanitizeError('.spec.ports[port=4711,protocol="TCP"].name: expected string', true)).toBe(
    '.spec.ports[port=[withheld],protocol="TCP"].name: expected string',
  );
});

test("no random value leaks through any pattern, and a second redaction changes nothing", () => {
  const forms = fc.constantFrom(...Object.values({ ...quotingErrors, ...dumpingErrors }));
  const middle = fc.string({ unit: fc.constantFrom(..."\"'`\\{}[]():,;. \n-/=1a".split(""), "must ", "value") });
  fc.assert(
    fc.property(forms, middle, ({ text }, between) => {
      const read = sanitizeError(text(`zq7${between}zq7`), true);
      expect(read).not.toContain("zq7");
      expect(sanitizeError(read, true)).toBe(read);
    }),
    { seed: 48, numRuns: 3_000 },
  );
});

test.each([
  "execution error at (web/templates/ingress.yaml:3:4): ingress.host is required",
  'template: web/templates/cm.yaml:7:14: executing "web/templates/cm.yaml" at <.Values.db.host>: nil pointer evaluating interface {}.host',
  'ConfigMap "im" is invalid: data: Forbidden: field is immutable when `immutable` is set',
  'Deployment.apps "web" is invalid: spec.template.spec.containers[0].image: Required value',
  'Ingress.networking.k8s.io "web" is invalid: spec.rules[0].http.paths[0].pathType: Required value: pathType must be specified',
  "failed to create typed patch object (shop/web; apps/v1, Kind=Deployment): .spec.replica: field not declared in schema",
  'resource mapping not found for name: "x" namespace: "" from "": no matches for kind "Nothing" in version "example.test/v1"\nensure CRDs are installed first',
  'secrets "web-values" not found',
  "key values.yaml is missing from secret shop/web-values, can't use it in valuesFrom",
  "dependent bundle(s) are not ready: [shop-db shop-queue]",
  "waiting for dependent bundle(s) to reach an accepted state: infra-postgres (state: NotReady, accepted: Ready); mq (state: WaitingForDependency, accepted: Ready, Modified)",
  "pre-upgrade hooks failed: resource Job/shop/migrate not ready. status: Failed, message: Job Failed. failed: 1/1",
  "pre-upgrade hooks failed: 1 error occurred:\n\t* job migrate failed: BackoffLimitExceeded",
  "not installed: timed out waiting for the condition",
  "deployment.apps shop/web [progressing] Deployment does not have minimum availability., Available: 0/1",
  'ReplicaSet "web-ddd8c889b" has timed out progressing.',
])("an error without a value is kept whole: %s", (error) => {
  expect(sanitizeError(error, true)).toBe(error);
});

describe("where no Secret is involved", () => {
  test.each(Object.entries(quotingErrors))("%s stays as it is", (_, { text }) => {
    expect(sanitizeError(text("not valid!"), false)).toBe(text("not valid!"));
  });

  test.each(Object.entries(dumpingErrors))("%s is dropped, and its cause stays", (_, { text, stays }) => {
    for (const value of values.filter((it) => !it.includes("\n"))) {
      const read = sanitizeError(text(value), false);
      expect(read).not.toContain("zq7");
      for (const part of stays) expect(read).toContain(part);
    }
  });

  test.each([
    'Secret "db" is invalid: metadata.labels: Invalid value: "zq7": must be no more than 63 characters',
    'failed to create typed patch object (shop/db; /v1, Kind=Secret): .stringData.pin: expected string, got &value.valueUnstructured{Value:"zq7"}',
    'Secret in version "v1" cannot be handled as a Secret: zq7',
    'secrets "db" is forbidden: zq7 is too weak',
    'admission webhook "a.example.com" denied the request: resource Secret/shop/db was blocked: zq7',
  ])("a resource of kind Secret is still redacted: %s", (error) => {
    expect(sanitizeError(error, false)).toMatch(/^(?!.*zq7).*\[withheld\]/);
  });

  test.each([
    ['Get "https://s3.example.com/c.tgz?X-Amz-Signature=abc&b=c": EOF', 'Get "https://s3.example.com/c.tgz": EOF'],
    [
      "failed to fetch https://blob.example.com/c.tgz?sv=1&sig=abc%3D: 403",
      "failed to fetch https://blob.example.com/c.tgz: 403",
    ],
    ["fetch s3.example.com/c.tgz?X-Amz-Signature=abc failed", "fetch s3.example.com/c.tgz failed"],
    ['Get "/c.tgz?sig=abc": EOF', 'Get "/c.tgz": EOF'],
    ["git@example.com:acme/shop?sshkey=abc", "git@example.com:acme/shop"],
    ["authorization: bearer abc123def456", "authorization: bearer ***"],
    ["User=a;Password=abc;AccountKey=abc==", "User=a;Password=***;AccountKey=***"],
    ["bad object {'data': {'a': 'abc'}}: refused", "bad object {…}: refused"],
    ["got apiVersion: v1\r\ndata:\r\n  a: abc\r\n", "got {…}"],
    ["cloning https://bot:pw@example.com/shop", "cloning https://example.com/shop"],
    [`bad credentials ghp_${"a".repeat(36)}`, "bad credentials ***"],
    [`refused: glpat-${"a".repeat(20)}`, "refused: ***"],
    ["Authorization: Bearer abc123def456", "Authorization: Bearer ***"],
    ["jwt eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.c2ln expired", "jwt *** expired"],
    ["dial host=db password=abc port=5432", "dial host=db password=*** port=5432"],
    ["key -----BEGIN PRIVATE KEY-----\nabc\n-----END PRIVATE KEY----- is bad", "key *** is bad"],
    ["post https://hooks.slack.com/services/T0/B0/abc failed", "post https://hooks.slack.com/*** failed"],
  ])("a token or a dump is dropped: %s", (error, read) => {
    expect(sanitizeError(error, false)).toBe(read);
  });

  test.each([
    "Basic authentication is off, and the token exchange failed",
    'Get "https://github.com/acme/shop.git/info/refs?service=git-upload-pack": EOF',
    'Invalid value: []string{"a", "b"}: must match [a-z]{1,63}, not {{ .Values.x }}',
    "wrong type for value; expected map[string]interface {}; got string",
    'failed to look up clientSecretName, error: Secret "git-auth" not found',
    "execution error at (web/templates/secret.yaml:3:4): the Secret needs a user",
  ])("what only looks like a token or a dump stays: %s", (error) => {
    expect(sanitizeError(error, false)).toBe(error);
  });
});

test("a summary keeps only its first count, because it does not show whether the bundles that it quotes use a Secret", () => {
  expect(sanitizeError("ErrApplied(2) [Cluster fleet-default/c1: zq7]; NotReady(1) [Cluster fleet-default/c2]", false)).toBe(
    "ErrApplied(2)",
  );
  expect(sanitizeError("ErrApplied(2)", true)).toBe("ErrApplied(2)");
});

test("the command follows only if a part is withheld", () => {
  const source = { mayQuoteSecret: true, object: ["bundle", { "-n": "shop" }, "web"] };
  expect(splitKubectlHint(readError("range can't iterate over zq7", source))).toEqual([
    "range can't iterate over [withheld]",
    "\nWithheld, as it may come from a Secret. See: kubectl get bundle -n shop web -o yaml",
  ]);
  expect(readError("field is immutable", source)).toBe("field is immutable");
});

test("a megabyte of hostile text is read in linear time, and cut", () => {
  const parts = [
    '{"a":',
    '"',
    "map[",
    "a.b{",
    "[",
    "a.",
    ": must ",
    "://",
    "https://a?",
    "eyJ",
    "kind: A\n",
    "templates/",
    "x ",
    "\\",
  ];
  const began = process.cpuUsage();
  for (const part of parts)
    for (const hasSecretValues of [true, false])
      expect(sanitizeError(part.repeat(1_000_000 / part.length), hasSecretValues).length).toBeLessThanOrEqual(2_000);
  expect(process.cpuUsage(began).user).toBeLessThan(10_000_000);
});
