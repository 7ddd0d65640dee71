import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { podsOf, render } from "./render.ts";

const read = (file: string): unknown => parse(readFileSync(join(import.meta.dirname, "../../../deploy/chart", file), "utf8"));

test.each([
  ["signalman", "mirror.example.com", "mirror.example.com/signalman:v1"],
  ["acme/signal.man", "mirror.example.com:5000/hub/", "mirror.example.com:5000/hub/acme/signal.man:v1"],
  ["registry.example.com/signalman", "mirror.example.com", "registry.example.com/signalman:v1"],
  ["registry:5000/signalman", "mirror.example.com", "registry:5000/signalman:v1"],
  ["localhost/signalman", "mirror.example.com", "localhost/signalman:v1"],
  ["signalman", "", "ghcr.io/signalman:v1"],
])("the repository %s with Rancher's registry %j is %s", (repository, registry, image) => {
  const set = [`image.repository=${repository}`, "image.tag=v1", `global.cattle.systemDefaultRegistry=${registry}`];
  expect(podsOf(render({ set: [...set, "image.registry=ghcr.io", "global.cattle.clusterId=local"] })).containers[0].image).toBe(
    image,
  );
});

test("the Pod's user and group can be set", () => {
  const pods = podsOf(render({ set: ["podSecurityContext.runAsUser=1000680000", "podSecurityContext.runAsGroup=0"] }));
  expect(pods["securityContext"]).toMatchObject({ runAsNonRoot: true, runAsUser: 1_000_680_000, runAsGroup: 0 });
});

test("the ResourceSet follows the namespace and the Secret's name, and stops every Deployment", () => {
  const objects = render({ namespace: "platform", set: ["rancherBackup.enabled=true", "github.secretName=app", "shards={eu}"] });
  const set = objects.get("ResourceSet signalman");
  const secret = { apiVersion: "v1", kinds: ["secrets"], namespaces: ["platform"], resourceNames: ["app"] };
  expect(set?.["resourceSelectors"]).toContainEqual(secret);
  const deployments = [...objects.values()].filter(({ kind }) => kind === "Deployment");
  expect(set?.["controllerReferences"]).toMatchObject(
    deployments.map(({ metadata: { namespace, name } }) => ({ namespace, name })),
  );
});

test("each question of Rancher's form sets a value of its type", () => {
  const { questions } = read("questions.yaml") as { questions: readonly { variable: string; type: string }[] };
  const types: Readonly<Record<string, unknown>> = { string: String, boolean: Boolean, "array[string]": Array };
  for (const { variable, type } of questions) expect(read("values.yaml")).toHaveProperty(variable, expect.any(types[type]));
});

test("the catalog offers the chart in Rancher's own cluster, on the Kubernetes versions that Helm accepts", () => {
  const { kubeVersion, annotations } = read("Chart.yaml") as { kubeVersion: string; annotations: object };
  expect(annotations).toMatchObject({ "catalog.cattle.io/scope": "management", "catalog.cattle.io/kube-version": kubeVersion });
});
