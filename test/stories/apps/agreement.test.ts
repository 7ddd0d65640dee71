import { describe, expect, test } from "vitest";
import { bundles, type EstateOptions } from "../bundles/estate.ts";
import { app } from "../bundles/pod-estate.ts";
import { deploysMs, startStory } from "./agreement-story.ts";
import { apps, failsMs } from "./on-call.ts";

test("an app whose name begins with a stage word keeps it, and a filter on that name pages", async () => {
  await using it = await startStory({ files: apps("canary-checker", "cart") }, 'app.name == "canary-checker"');
  const { sha } = await it.merge("Two", bundles({ "apps/canary-checker": "acme/canary-checker:2" }), deploysMs);
  expect((await it.agreed()).table("APP", "STAGE", "VERSION")).toEqual(["canary-checker | 2", "cart | 1"]);
  expect(it.headline(1)).toBe("✅ canary-checker 2 is deployed to c1 and c2");
  expect(await it.stateOn(sha)).toBe("success: canary-checker 2 deployed to 2/2 clusters");
  for (const name of ["canary-checker", "cart"]) it.setHealthy(name, "c2", false);
  await it.pass();
  await it.agreed();
  expect(it.alerts.map(({ summary }) => summary)).toEqual([expect.stringContaining(": canary-checker 2 is degraded")]);
});

describe('a pager with the filter stage == "prod" gets only events for prod', () => {
  const files = bundles({ one: "acme/shop:1", other: "acme/shop:1" });
  const both = (image: string) => bundles({ one: image, other: image });
  const named = [
    { name: "shop-dev", paths: ["one"], cluster: "c1" },
    { name: "shop-prod", paths: ["other"], cluster: "c2" },
  ];
  const labelled = ["dev", "prod"].map((stage, index) => ({
    ...named[index]!,
    name: ["shop-blue", "shop-green"][index]!,
    labels: { "signalman.dev/app": "shop", "signalman.dev/stage": stage },
  }));
  const targets = { hasStages: true, stages: { c1: "dev", c2: "prod" } };

  test.each<[string, Omit<EstateOptions, "files">, string, string]>([
    ["by the names of GitRepos", { gitRepos: named }, "dev", "prod"],
    ["by a label", { gitRepos: labelled }, "dev", "prod"],
    ["by targets", { gitRepos: [{ name: "shop", paths: ["one"] }], ...targets }, "dev", "prod"],
    ["by names and targets alike", { gitRepos: named, ...targets }, "dev", "prod"],
    ["by names, beside other targets", { gitRepos: named, ...targets, stages: { c1: "us", c2: "eu" } }, "dev (us)", "prod (eu)"],
  ])("%s", async (...[, options, dev, prod]) => {
    await using it = await startStory({ files, ...options }, 'stage == "prod"');
    await it.merge("Two", both("acme/shop:2"), deploysMs);
    const deployed = await it.agreed();
    expect(deployed.table("APP", "STAGE", "VERSION")).toEqual([`shop | ${dev} | 2`, `shop | ${prod} | 2`]);
    expect(deployed.events.map(({ data }) => `${data.apps[0]?.name} ${data.stage}`).sort()).toEqual(["shop dev", "shop prod"]);
    expect(it.headline(1)).toBe(`✅ shop 2 is deployed to ${dev} and ${prod}`);
    await it.merge("Typo", both("acme/shop:3.l"), failsMs);
    await it.agreed();
    expect(it.alerts.map(({ summary }) => summary)).toEqual([expect.stringContaining(`shop 2 → 3.l failed in ${prod}: `)]);
  });
});

test("without a stage, an event has none, and a filter sees an empty one", async () => {
  await using it = await startStory({ files: apps("cart", "pay") }, 'stage == ""');
  it.setHealthy("pay", "c1", false);
  await it.pass();
  const { events } = await it.agreed();
  expect([events.map(({ data }) => "stage" in data), it.openAlerts()]).toEqual([[false], ["/pay"]]);
});

test("an app keeps its own version after a bump of its sidecar, and after a change of a ConfigMap", async () => {
  await using it = await startStory({ files: { ...apps("pay"), ...app("cart", "acme/cart:1.0", "redis:7.2") } });
  await it.merge("Redis", app("cart", "acme/cart:1.0", "redis:7.4"), deploysMs);
  const bumped = await it.agreed();
  expect(it.chat()).toEqual([expect.stringMatching(/^✅ cart \(redis 7\.2 → 7\.4\) is deployed to c1 and c2/)]);
  const { sha } = await it.merge("Limits", { "apps/cart/limits.yaml": "kind: ConfigMap\n" }, deploysMs);
  for (const said of [bumped, await it.agreed()]) {
    expect(said.table("APP", "VERSION")).toEqual(["cart | 1.0", "pay | 1"]);
    expect(said.versions).toEqual({ cart: "1.0", pay: "1" });
  }
  expect(it.headline(2)).toBe("✅ A change to cart (version 1.0) is deployed to c1 and c2");
  expect(await it.stateOn(sha)).toBe("success: A change to cart (version 1.0) deployed to 2/2 clusters");
});

const typo = (name: string) => ({ [`apps/${name}/fleet.yaml`]: "labels2: [\n" });
const alone = { files: apps("pay"), gitRepos: [{ name: "pay", paths: ["apps"] }] };

describe("while Fleet's Job fails", () => {
  test("an app that crashes is degraded with its own cause, until it recovers", async () => {
    await using it = await startStory({ files: apps("cart", "pay", "wiki") });
    const behind = ["cart", "pay", "wiki"].map((name) => `${name} | not up to date`);
    await it.merge("Tidy", typo("cart"), failsMs);
    expect((await it.agreed()).table("APP", "STATE")).toEqual(behind);
    it.setHealthy("pay", "c2", false);
    await it.pass();
    const crashed = await it.agreed();
    expect(crashed.table("APP", "STATE")).toEqual(behind.with(1, "pay | degraded"));
    expect(crashed.causeOf("pay")).toMatch(/^not ready since .*Available: 0\/1 \(1 of 2 clusters failed: c2\)$/);
    expect(it.openAlerts()).toEqual(["/", "/pay"]);
    await it.stage.restart();
    await it.agreed();
    it.setHealthy("pay", "c2", true);
    await it.pass(deploysMs);
    expect([(await it.agreed()).table("APP", "STATE"), it.openAlerts()]).toEqual([behind, ["/"]]);
    await it.merge("Mend", { "apps/cart/fleet.yaml": "{}\n" }, deploysMs);
    expect([(await it.agreed()).table("STATE"), it.openAlerts()]).toEqual([["deployed", "deployed", "deployed"], []]);
  });

  test("a GitRepo's only bundle stays failed, and has both causes for as long as it crashes", async () => {
    await using it = await startStory(alone);
    const place = { gitRepo: "pay", path: "apps/pay", cluster: "c2" };
    const { sha } = await it.merge("Tidy", typo("pay"), failsMs);
    it.stage.fleet.setHealthy(place, false);
    await it.pass();
    const crashed = await it.agreed();
    expect(crashed.table("APP", "STATE")).toEqual([`pay | failed ${sha.slice(0, 7)}`]);
    expect(crashed.causeOf("pay")).toContain("invalid fleet.yaml");
    expect(crashed.causeOf("pay")).toContain("Available: 0/1");
    it.stage.fleet.setHealthy(place, true);
    await it.pass(deploysMs);
    expect((await it.agreed()).causeOf("pay")).toMatch(/^Fleet could not apply this commit: invalid fleet\.yaml: .* or '\]'$/);
  });
});

describe.each([
  ["one bundle", alone],
  ["several bundles", { files: apps("cart", "pay"), gitRepos: [{ name: "house", paths: ["apps"] }] }],
])("a failure that gets worse, with %s", (_, options) => {
  const on = (cluster: string) => ({ gitRepo: options.gitRepos[0]!.name, path: "apps/pay", cluster });
  /** Two minutes, and the few seconds that an agent needs to notice. */
  const showsMs = 135_000;

  test("a Deployment that is deleted after a manual edit becomes the cause", async () => {
    await using it = await startStory(options);
    it.stage.fleet.setWhole(on("c1"), false);
    await it.pass();
    expect((await it.agreed()).causeOf("pay")).toMatch(/^Changed outside git: ConfigMap \S+ differs in data\.value /);
    it.stage.fleet.deleteWorkload(on("c1"));
    await it.pass(showsMs);
    expect((await it.agreed()).causeOf("pay")).toMatch(/Deployment \S+ is missing \(1 of 2 clusters changed: c1\)$/);
  });

  test("the comment and the status of its last change get that cause too", async () => {
    await using it = await startStory(options);
    const { sha } = await it.merge("Two", bundles({ "apps/pay": "acme/pay:2" }), deploysMs);
    const causes = async () => [it.comment(1), await it.stateOn(sha)].map((text) => /differs in|is missing/.exec(text)?.[0]);
    it.stage.fleet.setWhole(on("c1"), false);
    await it.pass();
    expect(await causes()).toEqual(["differs in", "differs in"]);
    it.stage.fleet.deleteWorkload(on("c1"));
    await it.pass();
    await it.agreed();
    expect(await causes()).toEqual(["is missing", "is missing"]);
  });

  test("the list of failing clusters is updated when a crash spreads, and when the first cluster recovers", async () => {
    await using it = await startStory(options);
    it.stage.fleet.setHealthy(on("c1"), false);
    await it.pass();
    expect((await it.agreed()).causeOf("pay")).toContain("(1 of 2 clusters failed: c1)");
    // The second cluster has a grace period of its own.
    it.stage.fleet.setHealthy(on("c2"), false);
    await it.pass();
    expect((await it.agreed()).causeOf("pay")).toContain("(on c1, c2)");
    it.stage.fleet.setHealthy(on("c1"), true);
    await it.pass(showsMs);
    expect((await it.agreed()).causeOf("pay")).toContain("(1 of 2 clusters failed: c2)");
  });
});

test("a fix that also fails is reported, although another app's commit arrives before its deadline", async () => {
  await using it = await startStory({ files: apps("cart", "mail") });
  await it.merge("Typo", bundles({ "apps/mail": "acme/mail:2.l" }), failsMs);
  await it.merge("Fix", bundles({ "apps/mail": "acme/mail:3.l" }));
  await it.merge("Cart", bundles({ "apps/cart": "acme/cart:2" }), failsMs);
  await it.agreed();
  expect(it.chat()).toContainEqual(expect.stringMatching(/^❌ mail 1 → 3\.l is still failing on c1 and c2$/));
  expect(it.alerts).toHaveLength(1);
});
