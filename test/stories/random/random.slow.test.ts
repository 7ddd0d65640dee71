import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { isNight } from "../../night.ts";
import { type Kind, kinds } from "./kinds.ts";

const upTo = (last: number) => Array.from({ length: last }, (_, index) => index + 1);

const seeds: Readonly<Record<Kind, readonly number[]>> = {
  alerts: isNight ? [...upTo(12), 112_107] : upTo(1),
  apps: upTo(isNight ? 12 : 1),
  bundles: [7_100_249, ...(isNight ? [1, 2, 3, 10, 27, 36, 103, 106, 152, 184, 188, 212, 217, 229, 302] : [])],
  clusters: upTo(isNight ? 12 : 1),
  edits: upTo(isNight ? 30 : 3).map((it) => it + 1),
  mishaps: upTo(isNight ? 8 : 1),
  promotions: upTo(isNight ? 6 : 1),
  siblings: isNight ? [...upTo(12), 112_005, 112_029] : upTo(1),
};

test.each(Object.entries(seeds).flatMap(([kind, all]) => all.map((seed) => [kind as Kind, seed] as const)))(
  "npm run judge -- --kind %s --runs 1 --seed %i",
  async (kind, seed) => {
    const { story, findings } = await kinds[kind](seed);
    expect(findings, story.join("\n")).toEqual([]);
  },
);

test("the nightly workflow runs each kind", () => {
  const { jobs } = parse(readFileSync(new URL("../../../.github/workflows/nightly.yaml", import.meta.url), "utf8"));
  expect(jobs.stories.strategy.matrix.kind).toEqual(Object.keys(kinds));
});
