import { expect, test } from "vitest";
import { sampleRollout } from "../../../test/samples/rollout.ts";
import type { Version } from "../fleet/version.ts";
import { appText } from "../message/app-words.ts";
import { changesSince } from "../message/changes.ts";
import { namedApps } from "./named-apps.ts";

/** `chart:1.0 shop:2` is a chart and an image. */
function factsOf(text: string) {
  const versions = text.split(" ").map((it): Version => {
    const [name = "", version = ""] = it.split(/:(.*)/);
    return { kind: name === "chart" ? "chart" : "image", name: `acme/${name}`, version };
  });
  return { name: "shop-app", revision: text, versions, chartVersion: versions.find((it) => it.kind === "chart")?.version };
}

test.each([
  ["redis:7 shop:1", "redis:8 shop:2", "shop 1 → 2"],
  ["redis:7 shop:1", "redis:8 shop:1", "shop (redis 7 → 8)"],
  ["redis:7 shop:1", "redis:7 shop:1", "shop 1"],
  ["frontend:1", "frontend:2", "shop 1 → 2"],
  ["chart:1.0 redis:7", "chart:1.1 redis:7", "shop 1.0 → 1.1"],
  ["chart:0.1.0", "chart:0.1.0", "shop (chart 0.1.0)"],
  ["api:1 redis:7", "api:1 redis:7", "shop"],
  ["chart:2.29.0 exporter:1", "chart:2.30.0 exporter:1", "shop 2.29.0 → 2.30.0"],
  ["api:1", "api:1 redis:7", "shop"],
  ["shop:1", "shop:1 shop:2", "shop"],
  ["shop:1@sha256:aa", "shop:2@sha256:bb", "shop 1 → 2"],
  ["shop:1@sha256:aa", "shop:1@sha256:bb", "shop 1@sha256:aa → 1@sha256:bb"],
])("from %s to %s is %j", (before, after, text) => {
  const facts = factsOf(after);
  const changes = changesSince(
    { bundles: [factsOf(before)], touched: [facts.name] },
    new Map([[facts.name, { facts, isOnTarget: true }]]),
  );
  const naming = { bundles: [facts.name], count: 1, changes, labels: undefined, versionsOf: () => facts.versions };
  expect(namedApps({ rollout: sampleRollout("a", "ready"), ...naming }).listed.map(appText)).toEqual([text]);
});
