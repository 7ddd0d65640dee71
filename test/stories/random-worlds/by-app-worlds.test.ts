import { isDeepStrictEqual } from "node:util";
import { expect, test } from "vitest";
import { check } from "../../../simulator/checkers/index.ts";
import { play } from "../../../simulator/simulation/play.ts";
import { sabotageSeeds } from "../../../simulator/simulation/sabotage-seeds.ts";
import { sabotages } from "../../../simulator/simulation/sabotages.ts";
import { noSeams } from "../../../simulator/simulation/seams.ts";
import { SimulatedWorld } from "../../../simulator/simulation/simulated-world.ts";
import { readmeInstall } from "../../support/samples/readme-install.ts";

const installed = readmeInstall().spec.destinations;

function hasInstalledSettings(seed: number): boolean {
  const { notification } = new SimulatedWorld({ seed, seams: noSeams });
  const { spec } = notification.object as { spec: { targets?: unknown; destinations: readonly unknown[] } };
  return spec.targets === undefined && installed.every((one) => spec.destinations.some((it) => isDeepStrictEqual(it, one)));
}

test.each([1, 1_000])("of 400 worlds from seed %i, at least half have the README's settings, and a third do not", (first) => {
  const { length } = Array.from({ length: 400 }, (_, index) => first + index).filter(hasInstalledSettings);
  expect(length).toBeGreaterThanOrEqual(400 / 2);
  expect(400 - length).toBeGreaterThanOrEqual(400 / 3);
});

test.each([
  ["own-failure-green", "truth"],
  ["own-change-overlooked", "truth"],
  ["skipped-commit-unmarked", "by app"],
])("the sabotage %s breaks the promise %j", async (name, promise) => {
  const seed = sabotageSeeds[name]!;
  expect(check(await play({ seed }))).toEqual([]);
  expect(check(await play({ seed, seams: sabotages[name]!.seams })).map((it) => it.promise)).toContain(promise);
});
