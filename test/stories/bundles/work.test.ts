import { expect, test } from "vitest";
import { countWork } from "./count-work.ts";
import { bundles, startEstate } from "./estate.ts";

const manyApps = (count: number, tag = 1) =>
  bundles(Object.fromEntries(Array.from({ length: count }, (_, index) => [`apps/a${index}`, `acme/a${index}:${tag}`])));

/** The work for one merge, and for one move of a pin, in a GitRepo that has a status, a comment, a chat and a history. */
async function workAmong(apps: number) {
  await using work = await countWork();
  await using it = await startEstate({ files: manyApps(apps) });
  const before = await it.merge("Bump", bundles({ "apps/a1": "acme/a1:2" }));
  expect(Object.values(await work.take()), "each kind of work is seen at the start").not.toContain(0);
  const { sha } = await it.merge("Bump", bundles({ "apps/a0": "acme/a0:2" }));
  expect(await it.stateOn(sha)).toMatch(/^success/);
  const merge = await work.take();
  const pinTo = async (commit: string) => {
    it.stage.fleet.setRevision("house", commit);
    await it.stage.pass(120_000);
    return await work.take();
  };
  await pinTo(before.sha);
  return { merge, pin: await pinTo(sha) };
}

test("each verdict reads all apps, so a commit must not need more verdicts with ten times as many apps", async () => {
  const [few, many] = [await workAmong(15), await workAmong(150)];
  expect(many.merge.judged).toBeLessThanOrEqual(few.merge.judged + 3);
  expect(many).toMatchInlineSnapshot(`
    {
      "merge": {
        "bundleReports": 3,
        "judged": 13,
        "listsCompressed": 1,
        "named": 0,
        "stagesFound": 0,
        "streamsSerialised": 15,
      },
      "pin": {
        "bundleReports": 4,
        "judged": 13,
        "listsCompressed": 1,
        "named": 0,
        "stagesFound": 0,
        "streamsSerialised": 16,
      },
    }
  `);
});

test("the work for a message, when one merge changes 20 GitRepos that report to a webhook", async () => {
  const gitRepos = Array.from({ length: 20 }, (_, index) => ({ name: `a${index}`, paths: [`apps/a${index}`] }));
  await using work = await countWork();
  await using it = await startEstate({ files: manyApps(20), gitRepos, isSilent: true });
  let messages = 0;
  it.stage.receiver = (_, take) => ((messages += 1), take());
  await it.stage.notify("hook", { destinations: [{ name: "hook", webhook: { url: it.stage.receiverUrl } }] });
  await work.take();
  await it.merge("Bump all", manyApps(20, 2));
  expect(messages).toBe(20);
  expect(await work.take()).toMatchInlineSnapshot(`
    {
      "bundleReports": 0,
      "judged": 375,
      "listsCompressed": 0,
      "named": 0,
      "stagesFound": 0,
      "streamsSerialised": 480,
    }
  `);
});

test("a problem in one of many apps is evaluated within a second of Fleet's report", async () => {
  await using it = await startEstate({ files: manyApps(60) });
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
