import { describe, expect, test } from "vitest";
import { bundles, startEstate, withoutBundle } from "../bundles/estate.ts";
import { deploysMs, startStory } from "./agreement-story.ts";
import { apps, failsMs, plain, shipped } from "./on-call.ts";

const files = apps("cart", "pay", "wiki");
const release = (app: string, image = `acme/${app}:2`) => bundles({ [`apps/${app}`]: image });
const unreadable = (app: string) => ({ [`apps/${app}/fleet.yaml`]: "dependsOn: [\n" });
const readable = (app: string) => ({ [`apps/${app}/fleet.yaml`]: "{}\n" });
const error = "invalid fleet.yaml: line 1: did not find expected ',' or ']'";

describe("Fleet 0.16 writes no Bundle if it cannot read one folder", () => {
  test("a later merge immediately shows what blocks it, does not page again, and is deployed by the fix", async () => {
    await using it = await startStory({ files });
    await it.merge("Tidy", unreadable("cart"));
    it.chat();
    const { headSha } = await it.merge("Pay", release("pay"), 35_000);
    const status = `failure: Blocked by #1, which Fleet cannot apply: ${error}`;
    expect(await it.toldTo(2)).toEqual(["⚠️ pay is blocked by #1", status]);
    expect(await it.stateOn(headSha)).toBe(status);
    await it.merge("Readme", { "README.md": "Hello\n" });
    await it.stage.restart(failsMs);
    await it.agreed();
    expect([await it.toldTo(3), it.chat(), it.newPosts("/pagerduty").length]).toEqual([[], [], 1]);
    expect(it.comment(2)).not.toContain("@");
    await it.merge("Repair", readable("cart"), deploysMs);
    expect(await it.toldTo(2)).toEqual(["✅ pay 2 is deployed to c1 and c2", "success: pay 2 deployed to 2/2 clusters"]);
    await it.agreed();
  });

  test("a blocked change is blamed for its own failure after the fix", async () => {
    await using it = await startStory({ files });
    await it.merge("Tidy", unreadable("cart"));
    await it.merge("Pay", release("pay", "nowhere/pay:2"));
    await it.merge("Repair", readable("cart"), failsMs);
    expect(await it.toldTo(2)).toEqual(["❌ pay 2 failed on c1 and c2", expect.stringMatching(/^failure: pay 2 failed/)]);
    expect(it.chat()).toContain("❌ pay 2 failed on c1 and c2 · Pay by author2 <@U2>");
    await it.agreed();
  });

  test("a blocked change's failure is posted, even if its app became unhealthy while it was blocked", async () => {
    await using it = await startStory({ files });
    await it.merge("Tidy", unreadable("cart"));
    for (const cluster of ["c1", "c2"]) it.setHealthy("pay", cluster, false);
    await it.merge("Pay", { "apps/pay/odd.yaml": "kind: Nothing\n" }, failsMs);
    await it.merge("Repair", readable("cart"), failsMs);
    expect(it.chat()).toContain("❌ A change to pay failed on c1 and c2 · Pay by author2 <@U2>");
  });

  test("a change of another fleet.yaml is not blamed, even if the broken one is older than the install", async () => {
    await using it = await startEstate({ files, isSilent: true });
    await it.merge("Tidy", unreadable("cart"));
    await it.merge("Wiki", release("wiki"));
    await it.stage.notify("team", it.spec);
    await it.merge("Pay", { "apps/pay/fleet.yaml": "defaultNamespace: pay\n" }, deploysMs);
    expect(it.rows(3)).toEqual(["⚠️ Blocked"]);
  });

  test("a blocked change costs requests for a status, a head and a comment, however many are waiting", async () => {
    await using it = await startStory({ files });
    await it.merge("Tidy", unreadable("cart"));
    const costs: number[] = [];
    // By default, the chat also requests the branch's head every five minutes, regardless of merges.
    await it.stage.notify("slack", plain(shipped("slack", { events: ["AppDeployed", "AppFailed"] })));
    for (let count = 1; count <= 10; count += 1) {
      const before = it.stage.requests;
      await it.merge("Pay", { [`apps/pay/${count}.yaml`]: "a: 1\n" }, deploysMs);
      costs.push(it.stage.requests - before);
    }
    expect([new Set(costs), it.headline(11)]).toEqual([new Set([9]), "⚠️ pay is blocked by #1"]);
  });

  test("a status for the whole GitRepo names the commit that blocks it", async () => {
    await using it = await startStory({ files, status: {} });
    const { sha } = await it.merge("Tidy", unreadable("cart"));
    await it.merge("Pay", release("pay"));
    expect((await it.toldTo(2))[1]).toBe(`failure: Blocked by ${sha.slice(0, 7)}, which Fleet cannot apply: ${error}`);
  });
});

describe.each(["0.16", "0.17"] as const)("on Fleet %s", (fleetVersion) => {
  test.each([files, apps("cart")])(
    "a new unreadable folder is reported under its own name, next to a valid change",
    async (before) => {
      await using it = await startStory({ files: before, fleetVersion });
      await it.merge("Coupons", { ...apps("coupons"), ...unreadable("coupons") }, 0);
      await it.merge("Cart", release("cart"), deploysMs);
      expect(it.chat().filter((text) => /❌|Coupons/.test(text))).toEqual([
        expect.stringMatching(/^❌ Deployments of coupons are blocked · [^·]* · Coupons by author1 <@U1>$/),
      ]);
      expect(await it.toldTo(1)).toEqual([
        "❌ coupons failed",
        expect.stringMatching(/^failure: Fleet could not apply this commit: /),
      ]);
      expect(it.headline(2)).toMatch(fleetVersion === "0.16" ? /^⚠️ \w+ is blocked by #1$/ : /^✅ \w+.* is deployed/);
      expect(it.status().text()).toContain("did not find expected");
    },
  );

  test("when one of two broken folders is fixed, the other blocks the rest", async () => {
    await using it = await startStory({ files, fleetVersion });
    await it.merge("Tidy cart", unreadable("cart"));
    await it.merge("Tidy wiki", unreadable("wiki"));
    await it.merge("Wiki", { "apps/wiki/more.yaml": "a: 1\n" });
    it.chat();
    await it.merge("Repair cart", readable("cart"), deploysMs);
    expect([it.headline(2), it.headline(3)]).toEqual(["❌ wiki failed", expect.stringMatching(/^⚠️ wiki is blocked by .*#2$/)]);
    expect([it.headline(4), ...it.chat()].join()).not.toContain("❌");
    expect(it.openAlerts()).toHaveLength(1);
  });

  test("a removal is blocked, because a Job that fails deletes nothing", async () => {
    await using it = await startStory({ files, fleetVersion });
    await it.merge("Tidy", unreadable("cart"));
    await it.merge("No wiki", withoutBundle("apps/wiki"), deploysMs);
    expect(it.headline(2)).toBe("⚠️ wiki is blocked by #1");
    await it.agreed();
    await it.merge("Repair", readable("cart"), deploysMs);
    expect(it.headline(2)).toMatch(/^✅ wiki is removed/);
  });
});

describe("Fleet 0.17 writes the readable Bundles before its Job fails", () => {
  const fleetVersion = "0.17";

  test("each of them is evaluated separately, and the unreadable folder still fails", async () => {
    await using it = await startStory({ files, fleetVersion });
    await it.merge("Tidy", unreadable("wiki"));
    await it.merge("Cart", release("cart"));
    expect(await it.toldTo(2)).toEqual(["✅ cart 2 is deployed to c1 and c2", "success: cart 2 deployed to 2/2 clusters"]);
    await it.merge("Pay", release("pay", "nowhere/pay:2"));
    await it.stage.restart(failsMs);
    expect(await it.toldTo(3)).toEqual(["❌ pay 2 failed on c1 and c2", expect.stringMatching(/^failure: pay 2 failed/)]);
    expect(await it.toldTo(1)).toEqual(["❌ wiki failed", `failure: Fleet could not apply this commit: apps/wiki: ${error}`]);
    expect((await it.agreed()).table("APP", "VERSION", "STATE")).toEqual([
      "cart | 2 | deployed",
      expect.stringMatching(/^pay \| 1 \| failed/),
      "wiki | 1 | not up to date",
    ]);
    expect(it.chat()).toMatchInlineSnapshot(`
      [
        "✅ cart 1 → 2 is deployed to c1 and c2 · Cart by author2",
        "❌ Deployments of wiki are blocked · Fleet could not apply this commit: apps/wiki: invalid fleet.yaml: line 1: did not find expected ',' or ']' · Tidy by author1 <@U1>",
        "❌ pay 2 failed on c1 and c2 · Pay by author3 <@U3>",
      ]
    `);
    expect(it.openAlerts()).toEqual(["/", "/pay"]);
  });

  test("the whole GitRepo is never green", async () => {
    await using it = await startStory({ files, fleetVersion, status: {} });
    await it.merge("Coupons", { ...apps("coupons"), ...unreadable("coupons") });
    it.stage.kill();
    await it.merge("Cart", release("cart"));
    await it.stage.restart();
    expect(await it.toldTo(2)).toEqual(["✅ cart 2 is deployed to c1 and c2", expect.stringMatching(/^failure: /)]);
    expect(it.stage.webhooks.join()).not.toContain("GitRepoReady");
  });

  test.each([
    ["acme/cart:2", /^✅ cart.* and wiki.* are deployed/],
    ["nowhere/cart:2", /^❌ cart.* failed/],
  ])("a change to a readable folder and the unreadable folder needs both to be deployed: %s", async (image, headline) => {
    await using it = await startStory({ files, fleetVersion });
    await it.merge("Tidy", unreadable("wiki"));
    await it.merge("Both", { ...release("cart", image), "apps/wiki/more.yaml": "a: 1\n" }, deploysMs);
    expect(it.headline(2)).toBe("⚠️ wiki is blocked by #1");
    await it.stage.restart(0);
    await it.merge("Repair", readable("wiki"), failsMs);
    expect(it.headline(2)).toMatch(headline);
    await it.agreed();
  });
});
