import { hash } from "node:crypto";
import { expect, test } from "vitest";
import { columnsOf } from "../samples/ask-history.ts";
import { bundles, startEstate } from "./estate.ts";

test("1,500 bundles are stored whole, and a change of the last one is told after a restart", async () => {
  const names = [...Array.from({ length: 1_499 }, (_, index) => `app${hash("sha1", String(index)).slice(0, 10)}`), "wiki"];
  const files = bundles(Object.fromEntries(names.map((it, index) => [`apps/${it}`, `acme/${it}:1.${index}`])));
  await using it = await startEstate({ files, gitRepos: [{ name: "house", paths: ["apps"], cluster: "c1" }] });
  await it.stage.restart();
  await it.merge("Wiki", bundles({ "apps/wiki": "acme/wiki:2" }), 300_000);
  expect(it.comment(1)).toContain("Rollout: image wiki `1.1499` → `2`\n\n");
  expect(columnsOf(it.status(), "VERSION").filter((version) => version !== "-")).toHaveLength(1_500);
  expect(it.stage.histories.all[0]?.rollouts[0]?.changes).toMatchObject({ changedCount: 1 });
  const streams = (await it.stage.stored()).flatMap((document) => document.spec.streams);
  expect(Math.max(...streams.map((text) => text.length))).toBeLessThan(131_072);
});
