import { describe, expect, test } from "vitest";
import { bundles } from "../bundles/estate.ts";
import { deploysMs, startStory } from "./agreement-story.ts";
import { apps, failsMs } from "./on-call.ts";

const files = apps("cart", "pay", "wiki");
const unreadable = { "apps/pay/fleet.yaml": "dependsOn: [\n" };
const readable = { "apps/pay/fleet.yaml": "{}\n" };
const failed = ["❌ pay failed on c1 and c2", expect.stringMatching(/^failure: pay failed on 2\/2 clusters: .*Deployment/)];
const deployed = [
  expect.stringMatching(/^✅ pay.* is deployed to c1 and c2$/),
  expect.stringMatching(/^success: pay.* 2\/2 clusters$/),
];

describe.each(["0.16", "0.17"] as const)("on Fleet %s, a change has no outcome yet when the next Job fails", (fleetVersion) => {
  test("it fails with its own error", async () => {
    await using it = await startStory({ files, fleetVersion });
    await it.merge("Pay", bundles({ "apps/pay": "nowhere/pay:2" }));
    await it.merge("Tidy", unreadable, failsMs);
    expect(await it.toldTo(1)).toEqual(failed);
    expect(it.comment(1)).not.toContain("fleet.yaml");
    expect((await it.toldTo(2))[1]).toMatch(/^failure: Fleet could not apply this commit/);
    await it.stage.restart(failsMs);
    expect(await it.toldTo(1)).toEqual(failed);
    await it.agreed();
  });

  test("it is not blamed for an app that was failing before", async () => {
    await using it = await startStory({ files, fleetVersion });
    await it.merge("Typo", bundles({ "apps/pay": "nowhere/pay:2" }), failsMs);
    await it.merge("Settings", { "apps/pay/settings.yaml": "kind: ConfigMap\n" }, 20_000);
    await it.merge("Tidy", unreadable, failsMs);
    expect((await it.toldTo(2))[1]).toMatch(/^failure: pay.* was failing before this commit/);
    expect(it.comment(2)).not.toContain("@");
  });

  test("it is deployed once its app is ready, although another app is not", async () => {
    await using it = await startStory({ files, fleetVersion });
    it.setHealthy("wiki", "c1", false);
    const before = it.liveOn("pay", "c1")?.manifest;
    await it.merge("Pay", bundles({ "apps/pay": "acme/pay:2" }), 0);
    while (it.liveOn("pay", "c1")?.manifest === before) await it.pass(200);
    it.setHealthy("pay", "c1", false);
    await it.pass(40_000);
    await it.merge("Tidy", unreadable, 30_000);
    expect((await it.toldTo(1)).join()).not.toContain("success");
    it.setHealthy("pay", "c1", true);
    await it.pass(deploysMs);
    expect(await it.toldTo(1)).toEqual(deployed);
    await it.merge("Repair", readable, deploysMs);
    expect(await it.toldTo(1)).toEqual(deployed);
  });
});
