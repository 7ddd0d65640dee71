import { expect, test } from "vitest";
import { bundles, startEstate } from "./estate.ts";

/** The verdicts on the GitRepo for one merge. */
async function workOfMerge(apps: number) {
  const folders = Array.from({ length: apps }, (_, index) => [`apps/a${index}`, `acme/a${index}:1`] as const);
  await using it = await startEstate({ files: bundles(Object.fromEntries(folders)) });
  const { decided } = it.stage.state;
  const set = decided.set.bind(decided);
  let verdicts = 0;
  decided.set = (uid, ms) => ((verdicts += 1), set(uid, ms));
  const { sha } = await it.merge("Bump", bundles({ "apps/a0": "acme/a0:2" }));
  expect(await it.stateOn(sha)).toMatch(/^success/);
  return verdicts;
}

test("each verdict reads all apps, so a merge among ten times as many must not need more of them", async () => {
  expect(await workOfMerge(150)).toBeLessThanOrEqual((await workOfMerge(15)) + 3);
});

test("an app's trouble among many is judged within a second of Fleet's report", async () => {
  const folders = Array.from({ length: 60 }, (_, index) => [`apps/a${index}`, `acme/a${index}:1`] as const);
  await using it = await startEstate({ files: bundles(Object.fromEntries(folders)) });
  const { memories, inventory } = it.stage.state;
  const [[uid, memory]] = [...memories] as [[string, NonNullable<ReturnType<typeof memories.get>>]];
  const reported = () => [...inventory.view(uid)!.bundleDeployments.values()].filter((one) => !one.nonModified).length;
  for (const count of [1, 2, 3]) {
    it.stage.fleet.setWhole({ gitRepo: "house", path: `apps/a${count}`, cluster: "c1" }, false);
    for (let steps = 0; steps < 1_000 && reported() < count; steps += 1) await it.stage.pass(10);
    await it.stage.pass(1_000);
    expect([...memory.deployments.values()].filter(({ health }) => health.code === "Modified")).toHaveLength(count);
  }
});
