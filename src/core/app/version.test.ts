import { expect, test } from "vitest";
import type { Version } from "../fleet/version.ts";
import { sortUpdatedImagesFirst } from "../history/update-state.ts";
import { selectAppVersion } from "./version.ts";

/** `shop@1 redis:7 ^v2` is a chart, an image and a pin. */
const versionsOf = (text: string) =>
  text.split(" ").map((it): Version => {
    const [name = "", version = ""] = it.split(/[:@^]/);
    return { kind: it.includes("@") ? "chart" : it.includes("^") ? "pin" : "image", name, version };
  });

const shown = (app: string, versions: readonly Version[] | undefined) => {
  const { of = "", version = "none" } = selectAppVersion(app, versions) ?? {};
  return `${of} ${version}`.trim();
};

test.each([
  ["proxy:1 shop:2 acme/web-shop:3", "3"],
  ["proxy:1 Web_Shop:3", "3"],
  ["web-shop@0.1.0 web-shop:3", "3"],
  ["^v2 web-shop:3", "v2"],
  ["proxy:1 shop:2", "shop 2"],
  ["interpreter:3.12", "interpreter 3.12"],
  ["web-shop@0.1.0", "chart 0.1.0"],
  ["db@1 shop@2 proxy:3", "chart 2"],
  ["proxy:1 web-shop-exporter:2", "none"],
  ["db@1 cache@2", "none"],
  ["web-shop:1 web-shop:2", "none"],
])("web-shop with %s shows %j", (text, version) => {
  expect(shown("web-shop", versionsOf(text))).toBe(version);
});

test("the image that the last change updated comes first in a history, and does not become the app's version", () => {
  const changed = [{ name: "shop", images: [{ name: "api", before: "1", after: "2" }] }];
  const changes = { added: [], changed, removed: [], addedCount: 0, changedCount: 1, removedCount: 0 };
  const { versions } = sortUpdatedImagesFirst({ versions: versionsOf("shop:1 api:2") }, [{}, { changes }]);
  expect([versions[0], shown("shop", versions)]).toEqual([{ kind: "image", name: "api", version: "2", isMoved: true }, "1"]);
});
