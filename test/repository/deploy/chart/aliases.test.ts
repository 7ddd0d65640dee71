import { expect, test } from "vitest";
import { podsOf, refusal, render } from "./render.ts";

const digest = `sha256:${"ab".repeat(32)}`;
const renderWith = (set: string) => render({ set: [set, "crds.install=false", "rancherBackup.enabled=true"] });

test.each([
  ["replicaCount=3", "replicas=3"],
  ["replicaCount=0", "replicas=0"],
  ["podDisruptionBudget.enabled=false", "disruptionBudget.enabled=false"],
  ["imagePullSecrets={a}", "image.pullSecrets={a}"],
  ["imagePullSecrets[0].name=a", "image.pullSecrets={a}"],
  ["image.pullSecrets[0].name=a", "image.pullSecrets={a}"],
  ["global.imagePullSecrets[0].name=a", "image.pullSecrets={a}"],
  [`image.tag=v1,image.digest=${digest}`, `image.tag=v1@${digest}`],
  ["global.imageRegistry=mirror.example.com", "image.registry=mirror.example.com"],
])("%s is the same as %s, alone or with it", (usual, own) => {
  const expected = renderWith(own);
  expect(expected).not.toEqual(renderWith("logLevel=info"));
  expect(renderWith(usual)).toEqual(expected);
  expect(renderWith(`${usual},${own}`)).toEqual(expected);
});

test("the usual names take precedence over the defaults of an earlier chart", () => {
  const usual = "replicaCount=3,podDisruptionBudget.enabled=false";
  expect(renderWith(`${usual},replicas=2,disruptionBudget.enabled=true`)).toEqual(renderWith(usual));
});

test.each([
  ["replicaCount=2", "replicas=3"],
  ["podDisruptionBudget.enabled=true", "disruptionBudget.enabled=false"],
])("%s contradicts %s, until the remedy is followed", (usual, own) => {
  const [, remedy = "?"] = /but its alias .* --set (\S+)/.exec(refusal({ set: [usual, own] })) ?? [];
  expect(renderWith(`${usual},${own},${remedy}`)).toEqual(renderWith(usual));
});

test.each([`image.tag=v1@sha256:${"cd".repeat(32)}`, `image.repository=app@sha256,image.tag=${"ab".repeat(32)}`])(
  "image.digest contradicts %s",
  (own) => expect(refusal({ set: [`image.digest=${digest}`, own] })).toContain("Specify the digest only in image.digest."),
);

test("pull Secrets from several values are combined", () => {
  const pods = podsOf(renderWith("image.pullSecrets={a},imagePullSecrets={b,a},global.imagePullSecrets={c}"));
  expect(pods["imagePullSecrets"]).toEqual([{ name: "a" }, { name: "b" }, { name: "c" }]);
});

test.each([
  ["minAvailable", 1],
  ["maxUnavailable", "50%"],
  ["maxUnavailable", 0],
])("podDisruptionBudget.%s=%s is the only limit", (name, value) => {
  const spec = renderWith(`podDisruptionBudget.${name}=${value}`).get("PodDisruptionBudget signalman")?.["spec"] as object;
  expect(Object.entries(spec).filter(([it]) => it.endsWith("vailable"))).toEqual([[name, value]]);
});
