import { expect, test } from "vitest";
import { type OnCall, plain, shipped } from "../apps/on-call.ts";
import { playPromotions } from "./play-promotions.ts";
import { differences } from "./twins.ts";
import { undividedAndAlone } from "../random/fleet.ts";
import { fleetDifferences } from "../random/fleet-twins.ts";
import { altering, expectFound } from "../random/sabotage.ts";

const fleet = { ...undividedAndAlone, stages: { c1: "dev", c2: "prod", c3: "test", c4: "production", c5: "prod" } };
const withTargets = await playPromotions(1, { fleet, hasStages: true });
const plainTwin = await playPromotions(1, { fleet });

test("the twins agree without a sabotage", () => {
  expect([...plainTwin.findings, ...differences(withTargets, plainTwin)]).toEqual([]);
});

test.each([
  ["an event names every stage", altering(/"stages":\[[^\]]*\]/, '"stages":["dev","test","prod"]'), /only labels give .* in /],
  ["an event has another version", altering(/"after":"\d/g, '"after":"9'), /only labels give .* 9/],
  [
    "the clusters' labels are not read",
    (it: OnCall) => it.clusters.forEach((name) => it.stage.fleet.setClusterLabels(name, { ring: "dev" })),
    /the comment says/,
  ],
])("sabotage: the law of twins finds it if %s", async (_, sabotage, finding) => {
  const found = differences(withTargets, await playPromotions(1, { fleet, sabotage }));
  expect(found).toContainEqual(expect.stringMatching(finding));
});

test.each([
  [
    "the GitRepos of single clusters claim a further one, and mention an author for their failures",
    { division: "a GitRepo for each cluster" },
    [altering(/deployed to /g, "deployed to prod (c5), "), altering(/❌(?=.*house-c\d)/s, "❌ <@U1>")],
  ],
  [
    "a neighbour's pull requests are taken for the repository's own",
    { hasNeighbour: true },
    [altering(/by stranger/g, "by author1 <@U1>")],
  ],
] as const)("sabotage: the law of fleets finds it if %s", async (_, other, alterations) => {
  const sabotage = (it: OnCall) => alterations.forEach((alter) => alter(it));
  const found = fleetDifferences(await playPromotions(1, { fleet: { ...fleet, ...other }, sabotage }), plainTwin);
  expect(found).toContainEqual(expect.stringMatching(/only in this fleet: #\d runs on c\d, says the chat/));
  expect(found).toContainEqual(expect.stringMatching(/only in this fleet: #1 is blamed in the chat/));
});

test("sabotage: the check fails if an outage mentions the author of a deployed change", async () => {
  const sabotage = altering(/degraded/, "degraded <@U7>");
  await expectFound(/which is an outage: #7 is blamed in the chat/, (seed) => playPromotions(seed, { fleet, sabotage }));
});

test.each([
  ["misses a spelling of production", 'stage == "prod"', /fails for \[\w.*, but \[\] page/, 5],
  ["counts every stage", "true", /fails for \[\], but \[\w/, 2],
])("sabotage: the check fails if the filter %s", async (_, when, finding, first) => {
  const sabotage = (it: OnCall) => it.stage.notify("pagerduty", plain(shipped("pagerduty", { when })));
  await expectFound(finding, (seed) => playPromotions(seed, { fleet, sabotage }), first);
});
