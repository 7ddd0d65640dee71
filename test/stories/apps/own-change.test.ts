import { describe, expect, test } from "vitest";
import { recordedTimings } from "../../../simulator/world/fleet-timings.ts";
import { bundles } from "../bundles/estate.ts";
import { everyCluster } from "../../support/workloads/downstream.ts";
import { deploysMs, startStory } from "./agreement-story.ts";
import { type OnCall, apps, failsMs } from "./on-call.ts";

const files = { ...apps("cart", "pay", "wiki"), "apps/cart/staging.yaml": "size: 1\n", "apps/cart/prod.yaml": "size: 1\n" };
const release = (app: string, tag: number | string = 2) => bundles({ [`apps/${app}`]: `acme/${app}:${tag}` });
const statusWrites = ({ stage }: OnCall, sha: string) =>
  stage.requested.filter((it) => it.startsWith("POST") && it.endsWith(sha)).length;

describe("attribution of changes", () => {
  test("a change of many apps does not report the healthy ones as failing if one was already failing", async () => {
    await using it = await startStory({ files });
    await it.merge("Typo", release("wiki", "2.l"), failsMs);
    await it.merge(
      "Labels",
      Object.fromEntries(["cart", "pay", "wiki"].map((app) => [`apps/${app}/labels.yaml`, "a: 1\n"])),
      failsMs,
    );
    expect((await it.toldTo(2))[1]).toMatch(/^failure: wiki 2.l was failing before this commit/);
  });

  test("two changes for two stages in one rollout are each reported in their own stage", async () => {
    await using it = await startStory({ files, hasStages: true });
    await it.merge("Staging", { "apps/cart/staging.yaml": "size: 2\n" }, 0);
    await it.merge("Prod", { "apps/cart/prod.yaml": "size: 3\n" }, deploysMs);
    expect([it.headline(1), it.headline(2)]).toEqual([
      "✅ A change to cart (version 1) is deployed to staging",
      "✅ A change to cart (version 1) is deployed to prod",
    ]);
    expect(it.chat()).toMatchInlineSnapshot(`
      [
        "✅ A change to cart (version 1) is deployed to prod · Prod by author2",
        "✅ A change to cart (version 1) is deployed to staging · Staging by author1",
      ]
    `);
    await it.agreed();
  });

  test("a change of staging's values does not get prod's older failure of its app", async () => {
    await using it = await startStory({ files, hasStages: true });
    await it.merge("Typo", release("cart", "2.l"), failsMs);
    await it.merge("Staging", { "apps/cart/staging.yaml": "size: 2\n" }, 0);
    await it.merge("Pay", release("pay"), failsMs);
    expect((await it.toldTo(2)).join()).not.toContain("prod");
    expect(it.rows(2)).toHaveLength(1);
  });

  test("if the files do not name the stages, the headline names none, and the chat explains why", async () => {
    await using it = await startStory({ files, hasStages: true });
    await it.merge("Blue", { "apps/cart/values-blue.yaml": "size: 2\n" }, 0);
    await it.merge("Green", { "apps/cart/values-green.yaml": "size: 3\n" }, deploysMs);
    expect(it.headline(1)).toMatchInlineSnapshot(`"✅ A change to cart (version 1) is deployed (in one rollout with #2)"`);
    expect(it.chat()).toMatchInlineSnapshot(`
      [
        "✅ A change to cart (version 1) is deployed to prod · These changes were in the same rollout; some may not affect this app · Blue by author1 · Green by author2",
        "✅ A change to cart (version 1) is deployed to staging · These changes were in the same rollout; some may not affect this app · Blue by author1 · Green by author2",
      ]
    `);
  });

  test.each([files, apps("pay")])("a change outside `paths` does not get the outcome of its neighbour", async (before) => {
    await using it = await startStory({ files: before });
    await it.merge("Museum", bundles({ "library/museum": "acme/museum:1" }), 0);
    await it.merge("Pay", release("pay"), deploysMs);
    expect([await it.toldTo(1), it.chat()]).toEqual([[], [expect.stringMatching(/deployed to c1 and c2 · Pay by author2$/)]]);
    await it.agreed();
  });

  test("a shared file that Fleet has shown to change the app keeps its outcome when the app's own change follows", async () => {
    await using it = await startStory({ files: apps("pay") });
    const linked = { "apps/pay/linked.yaml": "image: slow/proxy:1\n" };
    await it.merge("Shared", { "library/proxy.yaml": "a: 1\n" }, 0);
    await it.publish(linked);
    await it.pass(40_000);
    await it.merge("Pay", release("pay"), 0);
    await it.publish(linked);
    await it.pass(deploysMs);
    expect(it.headline(1)).toMatch(/^✅ /);
  });

  test("a new app does not cite the commit of the install", async () => {
    await using it = await startStory({ files: { ...files, ...bundles({ "library/radio": "acme/radio:1" }) } });
    await it.merge("Bakery", apps("bakery"), deploysMs);
    expect(it.chat()).toEqual(["✅ bakery 1 is deployed to c1 and c2 · Bakery by author1"]);
  });

  test.each([
    ["acme/wiki:7", "✅ pay 2 is deployed to c1 and c2"],
    ["nowhere/wiki:7", "❌ wiki 7 failed on c1 and c2"],
  ])("another app that changes without a file of its own is credited only if it breaks: %s", async (image, headline) => {
    await using it = await startStory({ files });
    await it.merge("Pay", release("pay"), 0);
    await it.publish(bundles({ "apps/wiki": image }));
    await it.pass();
    expect(it.headline(1)).toBe(headline);
    expect(
      it
        .chat()
        .find((text) => text.includes("wiki"))!
        .includes("by author1"),
    ).toBe(headline.startsWith("❌"));
  });
});

describe("a change that was seen running", () => {
  test("was deployed, also if it is rolled back and returns with the change that replaces it", async () => {
    await using it = await startStory({ files, workloadAccess: everyCluster });
    await it.merge("Two", release("pay"));
    it.stage.fleet.changeGitRepo("house", { branch: "", revision: it.first });
    await it.pass(deploysMs);
    await it.merge("Typo", release("pay", "3.l"));
    await it.stage.restart(0);
    it.stage.fleet.changeGitRepo("house", { branch: "main", revision: "" });
    await it.pass();
    expect([it.headline(1), it.headline(2)]).toEqual([
      expect.stringMatching(/^↩️ pay was rolled back/),
      "❌ pay 3.l failed on c1 and c2",
    ]);
    await it.merge("Three", release("pay", 3), deploysMs);
    expect(await it.toldTo(1)).toEqual([
      "✅ pay was deployed to c1 and c2; later changed by #2",
      "success: pay deployed to 2/2 clusters; later changed by #2",
    ]);
  });
});

describe("while a change waits", () => {
  test("a Job that does not finish is reported after two minutes to the changes with files in its paths", async () => {
    await using it = await startStory({ files, fleetTimings: { ...recordedTimings, clone: [200_000, 200_000] } });
    await it.merge("Code", { "source/main.go": "package main\n" }, 0);
    await it.merge("Pay", release("pay"), 145_000);
    expect([await it.toldTo(1), await it.toldTo(2)]).toEqual([
      [],
      [expect.stringMatching(/^⏳ pay is waiting to deploy/), "pending: Waiting for Fleet to apply this commit"],
    ]);
    await it.pass(deploysMs);
    expect([await it.toldTo(1), it.headline(2)]).toEqual([[], "✅ pay 2 is deployed to c1 and c2"]);
  });

  test("its status keeps its text, whatever commits other apps get", async () => {
    await using it = await startStory({ files, workloadAccess: everyCluster });
    const { sha } = await it.merge("Typo", release("pay", "2.l"));
    const before = [await it.toldTo(1), statusWrites(it, sha)];
    for (const tag of [2, 3, 4]) await it.merge("Wiki", release("wiki", tag));
    await it.stage.restart(0);
    await it.merge("Wiki", release("wiki", 5));
    expect([await it.toldTo(1), statusWrites(it, sha)]).toEqual(before);
    expect(await it.stateOn(sha)).toContain("cannot be pulled");
  });

  test.each(["alone", "beside a sick app", "while other commits come"])(
    "a cluster that does not pick it up is named after two minutes, %s",
    async (how) => {
      await using it = await startStory({ files, hasStages: true });
      if (how !== "alone") it.setHealthy("wiki", "c2", false);
      await it.pass(failsMs);
      it.stage.fleet.setClusterOnline("c2", false);
      await it.merge("Prod", { "apps/cart/prod.yaml": "size: 3\n" }, 45_000);
      for (const size of [2, 3])
        await (how.includes("commits")
          ? it.merge("Staging", { "apps/pay/staging.yaml": `size: ${size}\n` }, 50_000)
          : it.pass(50_000));
      const cause = "the cluster has not picked up the change";
      expect(await it.toldTo(1)).toEqual([
        expect.stringMatching(/^⏳ (?:A change to )?cart is waiting to deploy to prod$/),
        expect.stringContaining(cause),
      ]);
      expect(it.comment(1)).toContain(cause);
      it.stage.fleet.setClusterOnline("c2", true);
      await it.pass(deploysMs);
      expect(it.headline(1)).toMatch(/^✅ A change to cart .* is deployed to prod$/);
    },
  );
});
