import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { chartDefaults, questions, untouchedFormValues } from "./rancher-form.ts";
import { podsOf, render } from "./render.ts";

const read = (file: string): unknown => parse(readFileSync(join(import.meta.dirname, "../../../../deploy/chart", file), "utf8"));

test.each([
  ["signalman", "mirror.example.com", "mirror.example.com/signalman:v1"],
  ["acme/signal.man", "mirror.example.com:5000/hub/", "mirror.example.com:5000/hub/acme/signal.man:v1"],
  ["registry.example.com/signalman", "mirror.example.com", "registry.example.com/signalman:v1"],
  ["registry:5000/signalman", "mirror.example.com", "registry:5000/signalman:v1"],
  ["localhost/signalman", "mirror.example.com", "localhost/signalman:v1"],
  ["signalman", "registry.rancher.com", "ghcr.io/signalman:v1"],
  ["signalman", "stgregistry.suse.com/", "ghcr.io/signalman:v1"],
  ["signalman", "rancher.com.example.org", "rancher.com.example.org/signalman:v1"],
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

test.each([
  ["a kubeconfig", ["workloads.kubeconfigSecretName=clusters"]],
  ["a token of Rancher", ["workloads.rancherTokenSecretName=clusters", "workloads.rancherUrl=https://rancher.example.com"]],
])("the ResourceSet has all that the Pods need, with %s", (_, access) => {
  const needs = [
    "workloads.workspaces={fleet-default}",
    "certificateAuthorities.configMapName=authorities",
    "imagePullSecrets={pull}",
  ];
  const objects = render({ namespace: "platform", set: ["rancherBackup.enabled=true", ...needs, ...access] });
  const within = { apiVersion: "v1", namespaces: ["platform"] };
  expect(objects.get("ResourceSet signalman")?.["resourceSelectors"]).toEqual(
    expect.arrayContaining([
      { ...within, kinds: ["secrets"], resourceNames: ["signalman-github-app", "clusters", "pull"] },
      { ...within, kinds: ["configmaps"], resourceNames: ["authorities"] },
    ]),
  );
  // An additional volume must be added to the ResourceSet too.
  expect(podsOf(objects)["volumes"]).toHaveLength(3);
});

test.each(questions)("Rancher's form can show the default of $variable", ({ variable, type, options = [] }) => {
  const shown: Readonly<Record<string, unknown[]>> = {
    string: [expect.any(String)],
    boolean: [true, false],
    enum: [...options, undefined],
    "array[string]": [expect.any(Array)],
  };
  const value = variable.split(".").reduce<unknown>((parent, name) => (parent as Record<string, unknown>)[name], chartDefaults);
  expect(value).toBeOneOf(shown[type] ?? []);
  for (const option of options) expect(render({ flags: [`--set-string=${variable}=${option}`] }).size).toBeGreaterThan(0);
});

test("the untouched form sets no value of the chart", () => {
  expect(Object.keys(untouchedFormValues())).toEqual(["global"]);
});

test("the form does not replace the release's registry with Rancher's default, and has a field for a mirror", () => {
  expect(untouchedFormValues({}, "vendor.example.com")).toEqual(untouchedFormValues());
  expect(questions.map((it) => it.variable)).toContain("image.registry");
});

test("the catalog offers the chart in Rancher's own cluster, on the Kubernetes versions that Helm accepts", () => {
  const { kubeVersion, annotations } = read("Chart.yaml") as { kubeVersion: string; annotations: object };
  expect(annotations).toMatchObject({ "catalog.cattle.io/scope": "management", "catalog.cattle.io/kube-version": kubeVersion });
});
