import { describe, expect, test } from "vitest";
import type { EstateOptions } from "./estate.ts";
import { app, one, start } from "./pod-estate.ts";

const files = { ...app("cart", "cart:1.1.0"), ...app("pay", "pay:1"), ...app("wiki", "wiki:1") };
const readme = { "README.md": "Hello\n" };
const failsMs = 1_500_000;
type Estate = Awaited<ReturnType<typeof start>>;

const byApp = (options: Partial<EstateOptions> = {}) =>
  start({ files, ...options, status: { scope: "apps", ...options.status } });
const push = (it: Estate, changed: Record<string, string>) => it.host.git.commit(changed, { message: "Push" });
const modify = (it: Estate) => it.stage.fleet.setWhole({ gitRepo: "house", path: "apps/wiki", cluster: "c1" }, false);
const sickness = {
  Modified: async (it: Estate) => {
    modify(it);
    await it.stage.pass(failsMs);
  },
  failed: (it: Estate) => it.merge("Wrong tag", app("wiki", "nowhere/wiki:2"), failsMs),
  "still rolling out": (it: Estate) => it.merge("Wrong tag", app("wiki", "nowhere/wiki:2"), 40_000),
};

describe.each(Object.entries(sickness))("next to an app that is %s", (_, sicken) => {
  test("a good change has a success on its commit and its head, as soon as its comment", async () => {
    await using it = await byApp();
    await sicken(it);
    const { number, sha, headSha } = await it.merge("Cart", app("cart", "cart:1.2.0"), 0);
    for (let count = 0; count < 200 && it.rows(number)[0] !== "✅ Deployed"; count += 1) await it.stage.pass(500);
    await it.stage.pass(1_500);
    const success = "success: cart 1.2.0 deployed to 2/2 clusters";
    expect([await it.stateOn(sha), await it.stateOn(headSha)]).toEqual([success, success]);
    await it.stage.restart(failsMs);
    expect([await it.stateOn(sha), await it.stateOn(headSha)]).toEqual([success, success]);
  });

  test("a push that breaks its app fails with that app's name and cause", async () => {
    await using it = await byApp();
    await sicken(it);
    const sha = await push(it, app("cart", "cart:1.2.l"));
    await it.publish();
    await it.stage.pass(failsMs);
    expect(await it.stateOn(sha)).toMatch(/^failure: cart 1.2.l failed on 2\/2 clusters: .*cart:1.2.l cannot be pulled/);
  });

  test.each([
    ["skip", ""],
    ["report", "success: No changes"],
  ])("with unchanged: %s, a change of the README shows %j", async (unchanged, expected) => {
    await using it = await byApp({ status: { unchanged } });
    await sicken(it);
    const { sha } = await it.merge("Readme", readme);
    expect(await it.stateOn(sha)).toBe(expected);
    await it.stage.pass(failsMs);
    expect(await it.stateOn(sha)).toBe(expected);
  });

  test("a Job that fails is a failure", async () => {
    await using it = await byApp();
    await sicken(it);
    const { sha, headSha } = await it.merge("Unreadable", { "apps/cart/fleet.yaml": "targets: [\n" });
    for (const commit of [sha, headSha]) expect(await it.stateOn(commit)).toMatch(/^failure: Fleet could not apply this commit/);
  });
});

test.each(["failed", "Modified"] as const)(
  "a change of an app that is %s, and stays so, shows the failure as pre-existing",
  async (how) => {
    await using it = await byApp();
    await sickness[how](it);
    const { sha } = await it.merge("Setting", { "apps/wiki/setting.yaml": "kind: ConfigMap\n" }, 0);
    for (let seconds = 0; seconds < 60; seconds += 1) {
      if (how === "Modified") modify(it);
      await it.stage.pass(1_000);
    }
    await it.stage.restart(failsMs);
    expect(await it.stateOn(sha)).toMatch(/^failure: wiki \S+ was failing before this commit: /);
  },
);

test("pushes in one poll each get their own outcome, and each has a status before a later one gets its outcome", async () => {
  await using it = await byApp();
  const shas = [
    await push(it, app("pay", "pay:2.l")),
    await push(it, app("wiki", "wiki:2")),
    await push(it, app("cart", "cart:2")),
  ];
  await it.publish();
  await it.stage.pass(60_000);
  const before = it.writes.slice(
    0,
    it.writes.findIndex(({ state }) => state === "success"),
  );
  expect(before.map(({ description }) => description).join()).toMatch(/pay: 0\/2 clusters ready: image .*,wiki: deploying/);
  const states = () => Promise.all(shas.map(async (sha) => (await it.stateOn(sha)).split(":")[0]));
  expect(await states()).toEqual(["pending", "success", "success"]);
  await it.stage.pass(failsMs);
  expect(await states()).toEqual(["failure", "success", "success"]);
});

test("a commit that is replaced before its app runs gets that app's outcome, whatever the later commit's app does", async () => {
  await using it = await byApp();
  const slow = await it.merge("Slow", app("cart", "slow/cart:2"), 25_000);
  const wrong = await it.merge("Wrong", app("pay", "pay:2.l"), 25_000);
  await it.merge("Readme", readme, 200_000);
  expect(await it.stateOn(slow.sha)).toBe("success: cart 2 deployed to 2/2 clusters");
  expect(await it.stateOn(wrong.sha)).toMatch(/^pending: pay 2.l: 0\/2 clusters ready: image .*cannot be pulled/);
  await it.merge("Right", app("pay", "pay:2.1"));
  expect(await it.stateOn(wrong.sha)).toBe("failure: Failed, then superseded by #4");
});

test("a change of staging's values is no change for prod", async () => {
  await using it = await byApp({ hasStages: true, status: { unchanged: "report" } });
  const { sha } = await it.merge("Staging", { "apps/cart/staging.yaml": "replicas: 2\n" });
  const shown = [...(await it.host.statuses(sha))].map(([context, { description }]) => `${context}: ${description}`);
  expect(shown.toSorted()).toEqual([
    "fleet/fleet-default/house (prod): No changes",
    "fleet/fleet-default/house (staging): A change to cart (version 1.1.0) is deployed to c1",
  ]);
});

test("an app that becomes unhealthy later does not change the statuses of other apps' commits", async () => {
  await using it = await byApp();
  const { sha } = await it.merge("Cart", app("cart", "cart:2"));
  await sickness.Modified(it);
  expect(await it.stateOn(sha)).toBe("success: cart 2 deployed to 2/2 clusters");
});

test("a GitRepo of one bundle is one app", async () => {
  await using it = await byApp({ files: one });
  const { sha } = await it.merge("Next", app("web", "shop:2.4.1"));
  expect(await it.stateOn(sha)).toBe("success: house (shop 2.4.1) deployed to 2/2 clusters");
});

test("a commit costs no more requests than with the whole GitRepo's status", async () => {
  const requests = async (scope: string) => {
    await using it = await byApp({ status: { scope } });
    let count = 0;
    it.stage.front = (_, pass) => ((count += 1), pass());
    await it.merge("Cart", app("cart", "cart:2"));
    await it.merge("Readme", readme);
    await sickness.failed(it);
    for (const version of [3, 4]) await it.merge("Cart", app("cart", `cart:${version}`));
    await it.merge("Readme", { "README.md": "Again\n" });
    await it.merge("Fix", app("wiki", "wiki:3"));
    return count;
  };
  expect(await requests("apps")).toBeLessThanOrEqual(await requests("gitRepo"));
});

test("a rollback next to an unhealthy app turns the rolled-back commit red", async () => {
  await using it = await byApp();
  await sickness.Modified(it);
  const kept = await it.merge("Pay", app("pay", "pay:2"));
  const left = await it.merge("Cart", app("cart", "cart:2"));
  it.stage.fleet.changeGitRepo("house", { branch: "", revision: kept.sha });
  await it.stage.pass(120_000);
  expect(await it.stateOn(left.sha)).toMatch(/^failure: Rolled back to /);
  expect(await it.stateOn(kept.sha)).toBe("success: pay 2 deployed to 2/2 clusters");
});

test("a pinned release covers all the commits that came with it", async () => {
  await using it = await byApp();
  await push(it, app("pay", "pay:2.l"));
  await push(it, readme);
  it.stage.fleet.changeGitRepo("house", { branch: "", revision: it.first });
  await it.stage.pass(60_000);
  const sha = await it.publish();
  it.stage.fleet.changeGitRepo("house", { revision: sha });
  await it.stage.pass(failsMs);
  expect(await it.stateOn(sha)).toMatch(/^failure: pay 2.l failed/);
});

test("a skipped commit does not stay pending when its GitRepo is deleted", async () => {
  await using it = await byApp();
  const sha = await push(it, app("pay", "pay:2.l"));
  await it.merge("Cart", app("cart", "cart:2"));
  it.stage.fleet.removeGitRepo("house");
  await it.stage.pass(120_000);
  expect(await it.stateOn(sha)).toContain("GitRepo deleted before this commit was deployed");
});
