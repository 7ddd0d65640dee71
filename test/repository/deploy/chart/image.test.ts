import { join } from "node:path";
import { expect, test } from "vitest";
import { version } from "../../../../src/telemetry/version.ts";
import { podsOf, refusal, render } from "./render.ts";

const hash = "ab".repeat(32);
const imageOf = (repository: string, tag: string) =>
  podsOf(render({ set: [`image.repository=${repository}`, `image.tag=${tag}`] })).containers[0].image;

test("a values file with a tag in the repository is rejected", () => {
  const valuesFile = join(import.meta.dirname, "typed/image-with-tag.values.yaml");
  expect(refusal({ valuesFile })).toContain(`Set image.repository=acme/signalman and image.tag="${version}".`);
});

test.each([
  ["signalman:latest", "signalman:latest"],
  ["localhost:5000/acme/app:v1", "localhost:5000/acme/app:v1"],
  [`acme/app:v1@sha256:${hash}`, `acme/app:v1@sha256:${hash}`],
  [`acme/app@sha256:${hash}`, `acme/app:${version}@sha256:${hash}`],
])("%s is rejected, and the remedy gives that image", (typed, image) => {
  const message = refusal({ set: [`image.repository=${typed}`] });
  const [, repository = "", tag = ""] = /Set image.repository=(\S+) and image.tag="(.+)"/.exec(message) ?? [];
  expect(imageOf(repository, tag)).toBe(image);
});

test("a digest without its hash is rejected", () => {
  expect(refusal({ set: ["image.repository=acme/app@sha256"] })).toContain("Set image.tag to the hash");
});

test.each([
  ["registry.example.com:5000/app", "v1"],
  ["acme/app@sha256", hash],
  ["acme/app:v1@sha256", hash],
])("%s works with the tag %s", (repository, tag) => {
  expect(imageOf(repository, tag)).toBe(`${repository}:${tag}`);
});
