import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { readModifiedResources } from "../../fleet/patched-fields.ts";
import type { EvaluatedDeployment } from "../clusters/evaluate-deployment.ts";
import { buildRemedies } from "./remedies.ts";

const secret = { apiVersion: "v1", kind: "Secret", namespace: "shop", name: "db" };

/** The remedy for one bundle. Each argument is the entry of `modifiedStatus` on one cluster. */
function yamlFor(...entries: readonly Record<string, unknown>[]): string {
  const judged = entries.map((it) => ({
    deployment: { bundleName: "shop", modified: readModifiedResources([{ ...it, patch: JSON.stringify(it["patch"]) }]) },
    assignment: { health: { code: "Modified" } },
  }));
  return buildRemedies(judged as unknown as EvaluatedDeployment[])[0]?.yaml ?? "";
}

test("a remedy has the paths of all clusters, each once, and no value", () => {
  const hook = { apiVersion: "admissionregistration.k8s.io/v1", kind: "MutatingWebhookConfiguration", name: "on" };
  const yaml = yamlFor(
    { ...secret, patch: { data: { password: "hunter2" } } },
    { ...secret, patch: { data: { password: "hunter3" }, metadata: { labels: { "example.com/a~b": null } } } },
    { ...hook, patch: { webhooks: [{ name: "hunter4" }], empty: {} } },
    { ...secret, name: "gone", missing: true },
  );
  expect(yaml).not.toContain("hunter");
  expect(parse(yaml, { version: "1.1" })).toEqual({
    diff: {
      comparePatches: [
        { ...hook, jsonPointers: ["/empty", "/webhooks"] },
        { ...secret, jsonPointers: ["/data/password", "/metadata/labels/example.com~1a~0b"] },
      ],
    },
  });
});

test("a key with special characters stays one path", () => {
  fc.assert(
    fc.property(fc.oneof(fc.string(), fc.string({ unit: "binary" })), (key) => {
      fc.pre(!/[~/]/.test(key));
      const yaml = yamlFor({ ...secret, patch: { data: { [key]: 1 } } });
      expect(parse(yaml)).toEqual({ diff: { comparePatches: [{ ...secret, jsonPointers: [`/data/${key}`] }] } });
      expect(yaml).toMatch(/^[ -~\n]*$/);
    }),
  );
});

test("a long remedy is truncated after a whole path, with a note", () => {
  const yaml = yamlFor(...Array.from({ length: 500 }, (_, index) => ({ ...secret, name: `db${index}`, patch: { type: 1 } })));
  expect(yaml).toMatch(/^.{1500,1700}- \/type\n# More fields differ\.$/s);
});
