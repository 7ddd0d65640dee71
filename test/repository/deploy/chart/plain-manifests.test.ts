import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { renderChart } from "../../../../scripts/generate/helm.ts";
import { plainManifestFiles } from "../../../../scripts/generate/plain-manifests.ts";
import type { Manifest } from "../../../e2e/servers/control-plane/apply.ts";
import { markedYaml } from "../../docs/markdown.ts";
import { saveOwnOverlay } from "../own-overlay.ts";
import { helm, podsOf, runKustomize, variablesOf } from "./render.ts";

const root = join(import.meta.dirname, "../../../..");

/** Drops the labels and annotations that only Helm needs. */
function dropHelmMetadata(key: unknown, value: unknown): unknown {
  const isForHelm = /^((meta\.)?helm\.sh\/|signalman\.dev\/hook-spec$|app\.kubernetes\.io\/managed-by$)/.test(String(key));
  return isForHelm || (key === "annotations" && Object.keys(value as object).length === 0) ? undefined : value;
}

function parseObjects(text: string): Record<string, Manifest> {
  const objects = parseAllDocuments(text).flatMap((it) => (it.toJS({ reviver: dropHelmMetadata }) as Manifest | null) ?? []);
  return Object.fromEntries(objects.map((it) => [`${it.kind} ${it.metadata.namespace ?? ""}/${it.metadata.name}`, it]));
}

test.each([...plainManifestFiles(helm)])("%s matches what `npm run generate` renders from the chart", (path, text) => {
  expect(readFileSync(join(root, path), "utf8")).toBe(text);
});

test.each(["deploy", "overlays/recommended"])("%s has a namespace, the chart's objects, and three without effect", (folder) => {
  const {
    "Namespace /signalman": namespace,
    "ClusterRole /signalman-secrets": allSecrets,
    "ClusterRoleBinding /signalman-secrets": _binding,
    "RoleBinding signalman/signalman-lease-reader": leaseReaders,
    ...objects
  } = parseObjects(runKustomize(join(root, folder)));
  const expected = parseObjects(renderChart(helm));
  expect([allSecrets?.["rules"], leaseReaders?.["subjects"]]).toEqual([[], []]);
  expect(namespace).toBeDefined();
  expect(Object.keys(objects).toSorted()).toEqual(Object.keys(expected).toSorted());
  for (const [name, object] of Object.entries(expected)) expect(objects[name], name).toEqual(object);
});

test("the ClusterNotification is not marked as a hook or as part of a Helm release", () => {
  expect(readFileSync(join(root, "deploy/cluster-notification.yaml"), "utf8")).not.toMatch(/helm\.sh|Helm|hook/);
});

test("the example overlay of install.md gives the default install, with its own image and variable", () => {
  const folder = saveOwnOverlay(markedYaml("overlay").replace(/newTag: [\d.]+/, "newTag: mine"));
  const objects = parseObjects(runKustomize(join(folder, "overlays/mine")));
  expect(Object.keys(objects)).toEqual(Object.keys(parseObjects(runKustomize(join(root, "overlays/recommended")))));
  const pods = podsOf(new Map(Object.entries(objects)), "signalman/signalman");
  expect(pods.containers[0].image).toBe("registry.example.com/signalman:mine");
  expect(pods.containers[0].args).toContain("--require-secret-label");
  expect(variablesOf(pods)).toMatchObject({ REPOSITORY_POLICY: "team-a=acme/shop" });
});
