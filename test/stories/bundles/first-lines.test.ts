import { expect, test } from "vitest";
import { verdictOf } from "../../../simulator/world/comment-table.ts";
import type { Brief } from "../../../src/core/event-schema/brief-data.ts";
import { bundles, type Estate, startEstate, withoutBundle } from "./estate.ts";

const files = bundles({ "apps/shop": "acme/shop:2.4.0", "apps/pay": "acme/pay:1" });
const failsMs = 1_800_000;
const chatOf = (it: Estate) => it.stage.webhooks.map((body) => (JSON.parse(body) as { brief: Brief }).brief.text);

test("comment and chat name the app, its version and the stages, and a later edit keeps that version", async () => {
  await using it = await startEstate({ files, hasStages: true });
  await it.merge("Release", { ...bundles({ "apps/shop": "acme/shop:2.4.1" }), "apps/shop/note.txt": "one\n" });
  expect(verdictOf(it.comment(1))).toBe("✅ shop 2.4.1 is deployed to staging and prod");
  expect(chatOf(it).sort()).toEqual(
    ["prod", "staging"].map((to) => `✅ shop 2.4.0 → 2.4.1 is deployed to ${to} · Release by author1`),
  );
  await it.stage.restart();
  await it.merge("Next", { ...bundles({ "apps/shop": "acme/shop:2.5.0" }), "apps/shop/note.txt": "two\n" });
  expect(verdictOf(it.comment(1))).toBe("✅ shop 2.4.1 was deployed to staging and prod; later changed by #2");
});

test("a failure names only the app that fails, and its version is never called deployed", async () => {
  await using it = await startEstate({ files });
  await it.merge("Setting", { "apps/shop/note.txt": "one\n" }, 0);
  await it.merge("Both", bundles({ "apps/shop": "nowhere/shop:2.4.l", "apps/pay": "acme/pay:2" }), failsMs);
  expect(verdictOf(it.comment(2))).toBe("❌ shop 2.4.l failed on c1 and c2 (in one rollout with #1)");
  expect(chatOf(it).at(-1)).toMatch(/^❌ shop 2.4.l failed on c1 and c2 · not ready since .*Both by author2$/);
  await it.merge("Typo", bundles({ "apps/shop": "acme/shop:2.4.1" }));
  // The version 2.4.1 is that of #3, so #1 names none.
  expect(verdictOf(it.comment(1))).toBe("✅ shop is deployed to c1 and c2, after #3");
  expect(verdictOf(it.comment(3))).toMatch(/^✅ shop .*2\.4\.1 is deployed to c1 and c2/);
  expect(it.comment(1).split("<sub>")[0]).not.toContain("2.4.l");
});

test("the stages of GitRepos come from their names, and a removed app is not called deployed", async () => {
  const gitRepos = [
    { name: "apps-dev", paths: ["apps"], cluster: "c1" },
    { name: "apps-prod", paths: ["apps"], cluster: "c2" },
  ];
  await using it = await startEstate({ files, gitRepos });
  await it.merge("Drop", withoutBundle("apps/pay"), 120_000);
  expect(verdictOf(it.comment(1))).toBe("✅ pay is removed from dev and prod");
  expect(chatOf(it)).toContain("✅ pay is removed from prod · Drop by author1");
});

test("the comment of a Modified bundle offers the lines for its fleet.yaml", async () => {
  await using it = await startEstate({ files });
  await it.merge("Release", bundles({ "apps/shop": "acme/shop:2.4.1" }));
  it.stage.fleet.setWhole({ gitRepo: "house", path: "apps/shop", cluster: "c1" }, false);
  await it.stage.pass(failsMs);
  expect(it.comment(1)).toMatch(/Add to the fleet.yaml of house-apps-shop:\n\n```yaml\ndiff:\n {2}comparePatches:/);
});
