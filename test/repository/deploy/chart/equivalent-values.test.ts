import { expect, test } from "vitest";
import { podsOf, refusal, render } from "./render.ts";

const digest = `sha256:${"ab".repeat(32)}`;
const renderWith = (set: string) => render({ set: [set, "crds.install=false", "rancherBackup.enabled=true"] });

test.each([
  ["imagePullSecrets[0].name=a", "imagePullSecrets={a}"],
  ["global.imagePullSecrets[0].name=a", "imagePullSecrets={a}"],
  [`image.tag=v1,image.digest=${digest}`, `image.tag=v1@${digest}`],
  ["global.imageRegistry=mirror.example.com", "image.registry=mirror.example.com"],
])("%s is the same as %s", (usual, own) => {
  const expected = renderWith(own);
  expect(expected).not.toEqual(renderWith("logLevel=info"));
  expect(renderWith(usual)).toEqual(expected);
});

test.each([`image.tag=v1@sha256:${"cd".repeat(32)}`, `image.repository=app@sha256,image.tag=${"ab".repeat(32)}`])(
  "image.digest contradicts %s",
  (own) => expect(refusal({ set: [`image.digest=${digest}`, own] })).toContain("Specify the digest only in image.digest."),
);

test("pull Secrets from several values are combined", () => {
  const pods = podsOf(renderWith("imagePullSecrets={a,b},global.imagePullSecrets={c,a}"));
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
