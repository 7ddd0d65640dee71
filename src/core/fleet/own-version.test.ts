import { expect, test } from "vitest";
import { withMovedFirst } from "../rollout-history/moved-first.ts";
import { ownVersionOf } from "./own-version.ts";
import type { Version } from "./version.ts";

/** `shop@1 redis:7` is a chart and an image. */
const versionsOf = (text: string) =>
  text.split(" ").map((it): Version => {
    const [name = "", version = ""] = it.split(/[:@]/);
    return { kind: it.includes("@") ? "chart" : "image", name, version };
  });

test.each([
  ["proxy:1 shop:2 web-shop:3", "3"],
  ["proxy:1 webshop:3", "3"],
  ["proxy:1 web-shop-exporter:2", undefined],
  ["db@1 shop@2 proxy:3", "2"],
  ["db@1 cache@2", undefined],
])("web-shop with %s has the version %s", (text, version) => {
  expect(ownVersionOf("web-shop", versionsOf(text))?.version).toBe(version);
});

test.each([
  ["shop:1 api:2", "2"],
  ["shop:1 api:3", "1"],
  ["shop@5 proxy:1 api:2", "5"],
])("after a change of api to 2, %s has the version %s", (text, version) => {
  const changed = [{ name: "shop", images: [{ name: "api", before: "1", after: "2" }] }];
  const changes = { added: [], changed, removed: [], addedCount: 0, changedCount: 1, removedCount: 0 };
  const { versions } = withMovedFirst({ versions: versionsOf(text) }, [{}, { changes }]);
  expect(ownVersionOf("shop", versions)?.version).toBe(version);
});
