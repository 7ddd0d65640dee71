import { describe, expect, test } from "vitest";
import { failsMs } from "./on-call.ts";
import { divisions, four, raised, startFiveApps } from "./one-cause-world.ts";

// A failure whose alert is open can be reported again. Those updates are also grouped by cause.

describe.each([...divisions, "a GitRepo for each cluster"] as const)("with %s", (division) => {
  async function startBroken() {
    const it = await startFiveApps(division);
    await it.merge("Break", raised(four, "2.l"), failsMs);
    expect([it.told(), it.calls()]).toEqual([["❌ cart mail pay shop"], ["open cart mail pay shop"]]);
    return it;
  }

  test("each fix of four apps that also fails is one message, and does not page again", async () => {
    await using it = await startBroken();
    for (const tag of ["3.l", "4.l", "5.l"]) {
      await it.merge("Still broken", raised(four, tag), failsMs);
      expect([it.headlines(), it.calls()]).toEqual([
        [`❌ cart 1 → ${tag}, mail 1 → ${tag}, pay 1 → ${tag} and 1 more are still failing in dev and prod`],
        ["open cart mail pay shop"],
      ]);
    }
  });

  test("a fix that has not reached prod is not reported as failing there", async () => {
    await using it = await startBroken();
    it.fleet.setClusterOnline("c2", false);
    await it.merge("Still broken", raised(["pay"], "3.l"), failsMs);
    expect(it.headlines()).toEqual(["❌ pay 1 → 3.l is still failing in dev"]);
  });
});

test.each(divisions)("with %s, an outage that reaches another cluster causes one more message and page", async (division) => {
  await using it = await startFiveApps(division, { stages: { c1: "prod", c2: "prod" } });
  it.takeDown(four);
  await it.pass();
  for (const [index, app] of four.entries()) it.stage.after(index * 5_000, () => it.setHealthy(app, "c1", false));
  await it.pass();
  expect([it.headlines(), it.calls()]).toEqual([
    ["❌ c2: 4 apps are degraded in prod", "❌ c1, c2: 4 apps are degraded in prod"],
    ["open cart mail pay shop", "open cart mail pay shop"],
  ]);
  for (const app of four) {
    expect(it.openAlerts()).toHaveLength(2);
    for (const cluster of it.clusters) it.setHealthy(app, cluster, true);
    await it.stage.restart(180_000);
  }
  expect(it.openAlerts()).toEqual([]);
});
