import { expect, test } from "vitest";
import { bundles } from "../bundles/estate.ts";
import { deploysMs, startStory } from "./agreement-story.ts";
import { withOutages } from "./faults.ts";
import { apps, failsMs } from "./on-call.ts";
import { columnsOf } from "../../support/samples/ask-history.ts";

// Each of these tests is a random story, reduced to a minimal case.

const files = { ...apps("cart", "rules", "wiki"), "apps/wiki/staging.yaml": "value: 0\n" };
const unreadable = { "apps/rules/fleet.yaml": "a: [\n" };
const readable = { "apps/rules/fleet.yaml": "{}\n" };
const forStaging = { "apps/wiki/staging.yaml": "value: 1\n" };

test("the fix of a Job is reported in each stage, including one with an unhealthy app", async () => {
  await using it = await startStory({ files, hasStages: true, fleetVersion: "0.17" });
  it.setHealthy("wiki", "c1", false);
  await it.pass();
  await it.merge("Break", unreadable, deploysMs);
  await it.merge("Repair", readable, deploysMs);
  expect(it.headline(2)).toBe("✅ rules 1 is deployed to staging and prod");
  await it.agreed();
});

test("a change for staging is not blamed in prod, whose last change came with the broken fleet.yaml", async () => {
  await using it = await startStory({ files, hasStages: true, fleetVersion: "0.17" });
  await it.merge("Break", unreadable, 0);
  await it.merge("Typo", bundles({ "apps/wiki": "nowhere/wiki:2" }));
  await it.merge("Staging", forStaging, failsMs);
  expect(it.chat().filter((text) => text.includes("wiki 2 failed in prod"))).toEqual([expect.not.stringContaining("Staging")]);
  expect(it.rows(3).join()).not.toContain("prod");
});

test("a blocked change for staging keeps no failure in prod", async () => {
  await using it = await startStory({ files, hasStages: true });
  await it.merge("Break", unreadable);
  const { sha, headSha } = await it.merge("Staging", forStaging);
  await it.merge("Repair", readable, deploysMs);
  for (const commit of [sha, headSha])
    expect((await it.stateOn(commit)).split(",").sort()).toEqual([
      "success: A change to wiki (version 1) is deployed to c1",
      "success: No changes",
    ]);
});

test("a blocked change that undoes another one still has the name of its app", async () => {
  await using it = await startStory({ files: { ...files, "apps/cart/odd.yaml": "a: 1\n" }, hasStages: true });
  await it.merge("Break", unreadable);
  for (const text of ["a: 2\n", "a: 1\n"]) await it.merge("Cart", { "apps/cart/odd.yaml": text });
  await it.merge("Staging", forStaging);
  await it.merge("Repair", readable, deploysMs);
  expect(it.headline(3)).toMatch(/^➖ cart has no changes/);
  await it.agreed();
});

test("a change that ran while the git host was down has the name of its app, and no later version", async () => {
  await using it = await startStory({ files, hasLabels: true });
  withOutages(it).hostMs = it.now() + 150_000;
  await it.merge("Cart", bundles({ "apps/cart": "acme/cart:2" }), 120_000);
  await it.merge("Wiki", bundles({ "apps/wiki": "acme/wiki:2" }), failsMs);
  expect(await it.toldTo(1)).toEqual([
    "✅ cart is deployed to staging and prod",
    "success: cart is deployed to staging and prod",
  ]);
});

test("a change that undoes another one in its poll does not fail with another app that broke at the same time", async () => {
  await using it = await startStory({ files: { ...files, "apps/cart/odd.yaml": "a: 1\n" } });
  for (const text of ["a: 2\n", "a: 1\n"]) await it.merge("Cart", { "apps/cart/odd.yaml": text }, 0);
  await it.merge("Typo", bundles({ "apps/wiki": "nowhere/wiki:2" }), failsMs);
  const placesOf = (pullRequest: number) => columnsOf(it.status({ pullRequest }), "APP", "STATE");
  expect([placesOf(2), placesOf(3)]).toEqual([["house | blocked"], ["wiki | failed"]]);
});

test("an unhealthy neighbour keeps its name in a comment that is edited after its removal", async () => {
  await using it = await startStory({ files: { ...files, "apps/cart/odd.yaml": "a: 1\n" } });
  await it.merge("Typo", bundles({ "apps/wiki": "nowhere/wiki:2" }), failsMs);
  await it.merge("Cart", { "apps/cart/odd.yaml": "a: 2\n" }, deploysMs);
  const removal = Object.fromEntries(Object.keys(files).flatMap((path) => (path.includes("wiki") ? [[path, null]] : [])));
  await it.merge("Remove", removal, deploysMs);
  await it.merge("Cart again", { "apps/cart/odd.yaml": "a: 3\n" }, deploysMs);
  expect(it.rows(2).join()).toContain("later changed by #4");
  expect(it.comment(2)).toContain("ℹ️ wiki, which this pull request did not change");
});

test("a change for staging is not blamed in prod for the app that was released in the same poll", async () => {
  await using it = await startStory({ files, hasStages: true });
  await it.merge("Cart", bundles({ "apps/cart": "acme/cart:2" }), 0);
  await it.merge("Staging", forStaging);
  it.setHealthy("cart", "c2", false);
  await it.pass(failsMs);
  expect([it.rows(1), it.rows(2)]).toEqual([["staging ✅ Deployed", "prod ❌ Failed"], ["staging ✅ Deployed"]]);
});

test("a change is not blocked by an unhealthy app in which it only undoes a change from the same poll", async () => {
  await using it = await startStory({ files: { ...files, "apps/wiki/odd.yaml": "a: 1\n" } });
  await it.merge("Typo", bundles({ "apps/wiki": "nowhere/wiki:2" }), failsMs);
  await it.merge("On", { "apps/wiki/odd.yaml": "a: 2\n" }, 0);
  await it.merge("Off", { "apps/wiki/odd.yaml": "a: 1\n", ...bundles({ "apps/cart": "acme/cart:2" }) }, failsMs);
  expect(it.headline(3)).toBe("✅ cart 2 is deployed to c1 and c2");
  await it.agreed();
});
