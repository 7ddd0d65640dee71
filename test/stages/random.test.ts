import { expect, test } from "vitest";
import { type OnCall, plain, shipped } from "../apps/on-call.ts";
import { playPromotions } from "./play-promotions.ts";
import { differences } from "./twins.ts";

// test/apps/random.test.ts holds the stories of apps against the same law.

const first = Number(process.env["PROPERTY_SEED"] ?? 1);
const seeds = Array.from({ length: 6 }, (_, index) => first + index);

test.each(seeds)("promotions %i: labels say what targets say, and only production pages", async (seed) => {
  const [withTargets, withLabels] = [await playPromotions(seed, { hasStages: true }), await playPromotions(seed)];
  expect([...withLabels.findings, ...differences(withTargets, withLabels)], withLabels.story.join("\n")).toEqual([]);
});

const altering = (pattern: RegExp, replacement: string) => (it: OnCall) => {
  const { receiver } = it.stage;
  it.stage.receiver = (request, take) => receiver({ ...request, body: request.body.replace(pattern, replacement) }, take);
};

test.each([
  ["an event names every stage", altering(/"stages":\[[^\]]*\]/, '"stages":["dev","test","prod"]'), /only labels give .* in /],
  ["an event has another version", altering(/"after":"\d/g, '"after":"9'), /only labels give .* 9/],
  [
    "the clusters' labels are not read",
    (it: OnCall) => ["c1", "c2", "c3", "c4"].forEach((name) => it.stage.fleet.setClusterLabels(name, { ring: "dev" })),
    /the comment says/,
  ],
])("sabotage: the law of twins finds it if %s", async (_, sabotage, finding) => {
  const found = differences(await playPromotions(1, { hasStages: true }), await playPromotions(1, { sabotage }));
  expect(found).toContainEqual(expect.stringMatching(finding));
});

test.each([
  ["misses a spelling of production", 'stage == "prod"', /fails for \[\w.*, but \[\] page/],
  ["counts every stage", "true", /fails for \[\], but \[\w/],
])("sabotage: it is found if the filter %s", async (_, when, finding) => {
  const sabotage = (it: OnCall) => it.stage.notify("pagerduty", plain(shipped("pagerduty", { when })));
  const findings: string[] = [];
  for (let seed = 1; seed <= 12 && !findings.some((it) => finding.test(it)); seed += 1)
    findings.push(...(await playPromotions(seed, { sabotage })).findings);
  expect(findings).toContainEqual(expect.stringMatching(finding));
});
