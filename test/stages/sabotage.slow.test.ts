import { expect, test } from "vitest";
import { type OnCall, plain, shipped } from "../apps/on-call.ts";
import { playPromotions } from "./play-promotions.ts";
import { differences } from "./twins.ts";
import { altering, expectFound } from "../random-stories/sabotage.ts";

const withTargets = await playPromotions(1, { hasStages: true });

test.each([
  ["an event names every stage", altering(/"stages":\[[^\]]*\]/, '"stages":["dev","test","prod"]'), /only labels give .* in /],
  ["an event has another version", altering(/"after":"\d/g, '"after":"9'), /only labels give .* 9/],
  [
    "the clusters' labels are not read",
    (it: OnCall) => ["c1", "c2", "c3", "c4"].forEach((name) => it.stage.fleet.setClusterLabels(name, { ring: "dev" })),
    /the comment says/,
  ],
])("sabotage: the law of twins finds it if %s", async (_, sabotage, finding) => {
  const found = differences(withTargets, await playPromotions(1, { sabotage }));
  expect(found).toContainEqual(expect.stringMatching(finding));
});

test.each([
  ["misses a spelling of production", 'stage == "prod"', /fails for \[\w.*, but \[\] page/, 5],
  ["counts every stage", "true", /fails for \[\], but \[\w/],
])("sabotage: it is found if the filter %s", async (_, when, finding, first?: number) => {
  const sabotage = (it: OnCall) => it.stage.notify("pagerduty", plain(shipped("pagerduty", { when })));
  await expectFound(finding, (seed) => playPromotions(seed, { sabotage }), first);
});
