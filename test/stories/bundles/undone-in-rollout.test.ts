import { expect, test } from "vitest";
import { startStory } from "../apps/agreement-story.ts";
import { apps } from "../apps/on-call.ts";
import { deploysMs, startWorld } from "../stages/world.ts";
import { bundles } from "./estate.ts";

const start = () =>
  startWorld({
    files: { ...apps("cart", "pay"), ...bundles({ "tools/wiki": "acme/wiki:1" }) },
    gitRepos: [
      { name: "house", paths: ["apps"] },
      { name: "tools", paths: ["tools"] },
    ],
  });

test("a change that is reverted while a failed Job blocks it does not turn green with the fix", async () => {
  await using it = await start();
  await it.merge("Break", { "apps/pay/fleet.yaml": "[\n" }, deploysMs);
  const { sha, headSha } = await it.merge("Try", bundles({ "apps/cart": "acme/cart:2" }), deploysMs);
  await it.merge("Revert", apps("cart"), 0);
  await it.merge("Repair", bundles({ "apps/pay": "acme/pay:2" }), deploysMs);
  expect([await it.stateOn(sha), await it.stateOn(headSha)]).toEqual(Array(2).fill("failure: Reverted by #3"));
});

test("a pinned release of several apps is green, although it has a change and its revert", async () => {
  await using it = await start();
  it.stage.fleet.setRevision("house", it.first);
  await it.pass(deploysMs);
  await it.merge("Try", bundles({ "apps/cart": "acme/cart:2" }), 0);
  await it.merge("Revert", apps("cart"), 0);
  const { sha } = await it.merge("Release", bundles({ "apps/cart": "acme/cart:3" }), 0);
  it.stage.fleet.setRevision("house", sha);
  await it.pass(deploysMs);
  expect(await it.stateOn(sha)).toMatch(/^success: cart/);
});

test("a release that has failed stays red when the next one reverts its broken change", async () => {
  await using it = await start();
  it.stage.fleet.setRevision("house", it.first);
  await it.pass(deploysMs);
  await it.merge("Try", bundles({ "apps/cart": "nowhere/cart:2" }), 0);
  const { sha } = await it.merge("Release", bundles({ "apps/pay": "acme/pay:2" }), 0);
  it.stage.fleet.setRevision("house", sha);
  await it.pass();
  it.stage.fleet.setRevision("house", (await it.merge("Revert", apps("cart"), 0)).sha);
  await it.pass(deploysMs);
  expect(await it.stateOn(sha)).toMatch(/^failure/);
});

test("a removed key that returns further down, before the change ran, is no success", async () => {
  const file = (text: string) => ({ "apps/cart/settings.yaml": text });
  await using it = await startStory({ files: { ...apps("cart"), ...file("cache:\n  limit: 20\n  name: a\n  size: 1\n") } });
  await it.merge("No limit", file("cache:\n  name: a\n  size: 1\n"), 0);
  await it.merge("Limit again", file("cache:\n  name: a\n  size: 2\n  limit: 20\n"), deploysMs);
  expect(it.rows(1)).toEqual(["⚠️ Not confirmed"]);
});
