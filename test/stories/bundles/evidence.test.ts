import { describe, expect, test } from "vitest";
import type { Files } from "../../../simulator/world/git-repository.ts";
import { deploysMs, startStory } from "../apps/agreement-story.ts";
import { withOutages } from "../apps/faults.ts";
import { apps, failsMs } from "../apps/on-call.ts";
import { playApps } from "../apps/play-apps.ts";
import { release, type Shop, startShop } from "../mishaps/world.ts";
import { bundles, withoutBundle } from "./estate.ts";
import { undividedAndAlone } from "../random/fleet.ts";

// Only a bundle with evidence of a change can give that change a success.

describe("a change that is merged while the GitRepo has no cluster", () => {
  async function setStages(it: Shop, stages: Readonly<Record<string, string>>): Promise<void> {
    for (const cluster of it.clusters) it.fleet.setClusterLabels(cluster, cluster in stages ? { stage: stages[cluster]! } : {});
    await it.pass(failsMs);
  }

  /** Merges #2 without any cluster, lets `meanwhile` happen, and brings prod back. Returns the status of #2. */
  async function mergeWithoutClusters(it: Shop, change: Files, meanwhile = async () => {}): Promise<string> {
    await setStages(it, {});
    await it.merge("Change", change, failsMs);
    await meanwhile();
    await setStages(it, { c2: "prod" });
    return (await it.toldTo(2))[1]!;
  }

  const deletePay = (it: Shop) => async () => {
    it.deleteBundle("pay");
    await it.pass();
  };
  const notConfirmed = /^failure: Not confirmed/;

  test("is deployed with its own app", async () => {
    await using it = await startShop();
    expect(await mergeWithoutClusters(it, release("pay", 3))).toBe("success: pay 3 is deployed to prod");
  });

  test.each([[["cache", "cart", "pay"]], [["cart", "pay"]]])("is not credited with the other apps of %j", async (names) => {
    await using it = await startShop({ files: apps(...names) });
    expect(await mergeWithoutClusters(it, release("pay", 3), deletePay(it))).toMatch(notConfirmed);
    expect(it.status({ pullRequest: 2 }).text()).not.toContain("in rollout");
  });

  test("is not credited with other apps if Signalman has never seen a cluster", async () => {
    await using it = await startShop();
    await setStages(it, {});
    await it.stage.notify("late", {
      destinations: [{ name: "status", github: { commitStatus: { scope: "apps", context: "late" } } }],
    });
    await mergeWithoutClusters(it, release("pay", 3), deletePay(it));
    expect((await it.host.statuses(it.merges[1]!.sha)).get("late")?.description).toMatch(/^Not confirmed/);
  });

  test("is not credited with other apps while the Job fails", async () => {
    await using it = await startShop();
    await mergeWithoutClusters(it, release("pay", 3), async () => {
      await deletePay(it)();
      it.setChartFault("serverDown");
      it.forceSync();
      await it.pass();
    });
    await it.merge("Cart", release("cart"), failsMs);
    expect((await it.toldTo(2))[1]).not.toMatch(/^success/);
  });

  test("names only the app that has its files, if it also has a shared file", async () => {
    await using it = await startShop();
    const change = { ...release("pay", 3), "apps/shared/values.yaml": "size: 2\n" };
    expect(await mergeWithoutClusters(it, change)).toBe("success: pay 3 is deployed to prod");
  });

  test("is not confirmed if it has only a shared file", async () => {
    await using it = await startShop();
    expect(await mergeWithoutClusters(it, { "apps/shared/values.yaml": "size: 2\n" })).toMatch(notConfirmed);
  });

  test("is not confirmed if its bundle has a custom name", async () => {
    await using it = await startShop({ files: { ...apps("cart", "pay"), "apps/cart/fleet.yaml": "name: basket\n" } });
    expect(await mergeWithoutClusters(it, { "apps/cart/settings.yaml": "size: 2\n" })).toMatch(notConfirmed);
  });

  test("is not credited with another app if both have custom names", async () => {
    const names = { "apps/cart/fleet.yaml": "name: basket\n", "apps/wiki/fleet.yaml": "name: handbook\n" };
    await using it = await startShop({ files: { ...apps("cart", "pay", "wiki"), ...names } });
    const deleteWiki = async () => {
      it.deleteBundle("wiki");
      await it.pass();
    };
    const change = { ...release("wiki"), "apps/wiki/fleet.yaml": "name: handbook\ndefaultNamespace: wiki\n" };
    expect(await mergeWithoutClusters(it, change, deleteWiki)).toMatch(notConfirmed);
  });
});

describe("a change for staging whose commit was replaced while the git host was down", () => {
  test("is not deployed to prod with another change of its poll", async () => {
    const values = (tag: number) => ({ "apps/cart/staging.yaml": `tag: ${tag}\n` });
    await using it = await startStory({ files: { ...apps("cart", "pay", "wiki"), ...values(1) }, hasStages: true });
    await it.merge("Start", release("wiki"), deploysMs);
    withOutages(it).hostMs = it.now() + 2 * deploysMs;
    await it.merge("Try", values(2), 0);
    await it.merge("Pay", release("pay"), deploysMs);
    await it.merge("Wiki", release("wiki", 3), failsMs);
    expect([it.rows(2), it.rows(3)]).toEqual([["staging ✅ Deployed"], ["staging ✅ Deployed", "prod ✅ Deployed"]]);
  });

  // The next commit must come after Fleet has applied this one, and before a poll confirms it.
  test("is not deployed to prod with the next change", async () => {
    const fleet = { ...undividedAndAlone, stages: { c1: "staging", c2: "prod" } };
    expect((await playApps(7_100_094, { fleet })).findings).toEqual([]);
  }, 60_000);
});

test.each([{ scope: "apps" }, {}])(
  "a wrong tag gets no success if another GitRepo's commit comes before its fix: %j",
  async (status) => {
    const gitRepos = ["cart", "wiki"].map((name) => ({ name, paths: [`apps/${name}`] }));
    await using it = await startStory({ files: apps("cart", "wiki"), gitRepos, status });
    const { sha } = await it.merge("Typo", bundles({ "apps/cart": "acme/cart:2.l" }), 50_000);
    await it.merge("Wiki", release("wiki"), 200_000);
    await it.merge("Fix", release("cart"), failsMs);
    expect(await it.stateOn(sha)).toBe("failure: Failed, then superseded by #3");
  },
);

test("a change that has removed an app is deployed again when its other app recovers", async () => {
  await using it = await startStory({ files: apps("cart", "pay", "wiki") });
  await it.merge("Raise and remove", { ...release("cart"), ...withoutBundle("apps/wiki") }, deploysMs);
  const deployed = await it.toldTo(1);
  it.setHealthy("cart", "c2", false);
  await it.pass();
  it.setHealthy("cart", "c2", true);
  await it.pass();
  expect(await it.toldTo(1)).toEqual(deployed);
});

test("a push that has removed an app is deployed again when its other app recovers", async () => {
  await using it = await startStory({ files: apps("cart", "pay", "wiki") });
  await it.host.git.commit({ ...release("cart"), ...withoutBundle("apps/wiki") });
  const sha = await it.publish();
  await it.pass();
  for (const isHealthy of [false, true]) {
    it.setHealthy("cart", "c2", isHealthy);
    await it.pass();
  }
  expect(await it.stateOn(sha)).toMatch(/^success: cart 2 .* wiki is removed/);
});
