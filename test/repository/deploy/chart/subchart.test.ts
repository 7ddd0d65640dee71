import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { chartFolder, podsOf, renderValues } from "./render.ts";

const parent = mkdtempSync(join(tmpdir(), "signalman-parent-"));
afterAll(() => rmSync(parent, { recursive: true }));
mkdirSync(join(parent, "charts"));
cpSync(chartFolder, join(parent, "charts/signalman"), { recursive: true });
const dependencies = [{ name: "signalman", version: "*", alias: "notifier", condition: "notifier.enabled" }];
writeFileSync(join(parent, "Chart.yaml"), JSON.stringify({ apiVersion: "v2", name: "platform", version: "1.0.0", dependencies }));
// `helm template` prints no notes, so the subchart renders them as a manifest.
writeFileSync(
  join(parent, "charts/signalman/templates/notes.yaml"),
  '{ kind: Notes, metadata: { name: notes }, text: {{ include (print .Template.BasePath "/NOTES.txt") . | toJson }} }',
);

test("with an alias and the parent's globals, it has the same objects as the standalone chart", () => {
  const values = { replicaCount: 3, commonLabels: { team: "a" }, podSecurityContext: { runAsUser: null } };
  const global = { domain: "example.com", image: { tag: "other" }, labels: ["a"] };
  const objects = new Map(renderValues({ notifier: { ...values, enabled: true }, global }, parent));
  objects.delete("Notes notes");
  const expected = renderValues(values);
  // `doctor` recognizes a subchart by this.
  Object.assign(expected.get("Deployment signalman")!.metadata, {
    annotations: { "signalman.dev/safe-defaults": "true", "signalman.dev/subchart": "true" },
  });
  expect(objects).toEqual(expected);
});

test("the parent can disable it", () => {
  expect(renderValues({ notifier: { enabled: false } }, parent).size).toBe(0);
});

test("the parent's registry and pull Secrets reach all Pods", () => {
  const global = { imageRegistry: "mirror.example.com", imagePullSecrets: ["mirror"] };
  const notifier = { image: { registry: "ghcr.io", tag: "v1" }, board: { enabled: true } };
  const objects = renderValues({ notifier, global }, parent);
  for (const name of ["signalman", "signalman-board"]) {
    expect(podsOf(objects, name)).toMatchObject({
      imagePullSecrets: [{ name: "mirror" }],
      containers: [{ image: "mirror.example.com/signalman:v1" }],
    });
  }
});

test("each value in the notes' commands is prefixed with the alias", () => {
  const notes = renderValues({ notifier: { board: { enabled: true } } }, parent).get("Notes notes")?.["text"] as string;
  expect(notes.match(/(?<=--set\S* '?)[\w.]+/g)).toEqual(["notifier.board.from"]);
});

test("the value in an error is also prefixed with the alias", () => {
  expect(() => renderValues({ notifier: { replicas: 3 } }, parent)).toThrow("notifier.replicas is not supported");
});
