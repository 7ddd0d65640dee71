import { readdirSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { seededRandom } from "../../../simulator/world/seeded-random.ts";
import { type Perturbation, perturbations } from "./perturb.ts";
import { type Replayed, recordingsFolder, replayed, successes } from "./replayed.ts";
import { isNight } from "../../night.ts";

const files = readdirSync(recordingsFolder).filter((it) => it.endsWith(".jsonl.gz"));
const seeds = isNight ? [1, 2] : [1];

/** Finds false successes. Watches may lag, so a success is false only if it was never true in the `lagMsMax` before it. */
function lies(told: Replayed, lagMsMax: number): readonly { readonly ms: number; readonly commit: string }[] {
  const stepMs = 100;
  const lags = Array.from({ length: Math.floor(lagMsMax / stepMs) + 1 }, (_, index) => index * stepMs);
  return successes(told).filter(({ commit, ms }) => !lags.some((it) => told.truth.isDeployed(commit, ms - it)));
}

const perturbed = async (file: string, { as, seed, timing = {} }: { as: Perturbation; seed: number; timing?: object }) =>
  await replayed(file, { as: (it) => as.perturb(it, seededRandom(seed)), timing });

describe.each(perturbations)("$name", (as) => {
  test.each(files)("%s: no false success", async (file) => {
    for (const seed of seeds) expect(lies(await perturbed(file, { as, seed }), as.lagMsMax)).toEqual([]);
  });
});

test("counter-test: without the settle time, there are false successes", async () => {
  const timing = { settle: "0s" };
  for (const as of perturbations)
    for (const file of files) if (lies(await perturbed(file, { as, seed: 1, timing }), as.lagMsMax).length > 0) return;
  expect.unreachable("no recording has a false success");
});
