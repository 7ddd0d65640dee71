import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { downstreamObjects } from "../../../simulator/world/downstream-objects.ts";
import { app, plain } from "../bundles/pod-estate.ts";
import { everyCluster } from "../../support/workloads/downstream.ts";
import { copied, failsMs, type OnCall, shipped, startOnCall } from "./on-call.ts";
import { root } from "../../repository/docs/markdown.ts";

const one = app("cart", "acme/cart:1.0.0");
const several = { ...one, ...app("wiki", "acme/wiki:1.0.0") };
const copiedChat = copied("mattermost", { events: ["AppDeployed", "AppRolledBack", "AppFailed", "AppRecovered", "AppRemoved"] });
const ofProd = (it: OnCall, path?: string) => it.chat(path).filter((text) => / prod\b/.test(text));
const headline = (it: OnCall, number = 1) => /^### (.*)/m.exec(plain(it.comment(number)))?.[1];

async function withCartDeployed(files: Record<string, string>, notifications: Record<string, object> = {}) {
  const gitRepos = [{ name: "house", paths: ["apps"], ...(files === one && { labels: { "signalman.dev/app": "cart" } }) }];
  const it = await startOnCall({ files, gitRepos, workloadAccess: everyCluster }, notifications);
  await it.merge("Cart 1.1.0", app("cart", "acme/cart:1.1.0"), 120_000);
  for (const path of ["/slack", "/mattermost"]) it.chat(path);
  return it;
}

interface Container {
  readonly restartCount: number;
  readonly ranMs?: number;
}

/** Terminates cart's container in prod after it ran for `ranMs`. */
function beginCrash(it: OnCall, { restartCount, ranMs = 45_000 }: Container): void {
  it.setHealthy("cart", "c2", false);
  const [startedAt, finishedAt] = [it.now() - ranMs, it.now()].map((ms) => new Date(ms).toISOString());
  const state = { terminated: { exitCode: 1, reason: "Error", startedAt, finishedAt } };
  const status = { conditions: [{ type: "Ready", status: "False" }], containerStatuses: [{ name: "cart", state, restartCount }] };
  it.stage.downstream.objects = downstreamObjects(it.stage.fleet, "c2", "house").map((object) =>
    object.kind === "Pod" && object.metadata.name.startsWith("cart") ? { ...object, status } : object,
  );
}

async function crash(it: OnCall, { downMs, ...container }: Container & { readonly downMs: number }): Promise<void> {
  beginCrash(it, container);
  await it.pass(downMs);
  it.setHealthy("cart", "c2", true);
  it.stage.downstream.objects = undefined;
}

/** The seconds for which a real Fleet showed cart as not ready, from its second crash on. Between them it ran for 45 s. */
const recordedDips = [14, 26, 42, 89, 160, 300];

test.each([
  ["one bundle", one],
  ["several bundles", several],
])(
  "%s: a crash loop is posted once within a minute of its second crash, and pages after its grace period [flap]",
  async (_, files) => {
    await using it = await withCartDeployed(files, { mattermost: copiedChat });
    for (const [index, seconds] of recordedDips.entries()) {
      await crash(it, { restartCount: index + 1, downMs: seconds * 1_000 });
      await it.pass(45_000);
      const warning = "⚠️ cart 1.1.0 is crashing in prod · exit code 1, 1 restart (on c2) · Cart 1.1.0 by author1";
      if (index === 5) break;
      expect([ofProd(it), headline(it), it.alerts]).toEqual([
        index === 0 ? [warning] : [],
        "⚠️ cart 1.1.0 is crashing in prod",
        [],
      ]);
      if (index === 2) await it.stage.restart(0);
    }
    await crash(it, { restartCount: 7, downMs: 300_000 });
    expect([it.openAlerts(), headline(it)]).toEqual([["prod/cart"], "❌ cart 1.1.0 failed in prod"]);
    expect(it.chat("/mattermost").map(plain)).toEqual([expect.stringContaining("is degraded in prod")]);
  },
);

test.each([
  ["its first crash", { restartCount: 0 }],
  ["a crash a week after the last", { restartCount: 3, ranMs: 604_800_000 }],
])("one restart is not reported: %s", async (_, container) => {
  await using it = await withCartDeployed(several);
  const before = it.comment(1);
  await crash(it, { ...container, downMs: 40_000 });
  expect(it.comment(1)).toBe(before);
  await it.pass();
  expect([it.chat(), it.comment(1)]).toEqual([[], before]);
});

test.each([
  ["one bundle", one],
  ["several bundles", several],
])("%s: a loop that stops by itself is resolved after ten minutes without a crash", async (_, files) => {
  await using it = await withCartDeployed(files);
  const before = it.comment(1);
  await crash(it, { restartCount: 1, downMs: 30_000 });
  await it.pass(540_000);
  expect([it.chat().length, plain(it.comment(1))]).toEqual([1, expect.stringContaining("Deployed, then crashing in prod")]);
  await it.pass(90_000);
  expect([it.chat(), it.comment(1), it.posts.filter(({ path }) => path === "/pagerduty")]).toEqual([
    [expect.stringMatching(/^✅ cart 1.1.0 has stopped crashing in prod/)],
    before,
    [],
  ]);
});

test("the guide's filter for failures keeps a crash warning and its recovery, and no success", async () => {
  const guide = readFileSync(join(root, "docs/guide/chat-and-paging.md"), "utf8");
  const when = /^# Problems.*\nwhen: (.*)$/m.exec(guide)![1]!;
  await using it = await withCartDeployed(several, { slack: shipped("slack", { when }) });
  await it.merge("Wiki 1.1.0", app("wiki", "acme/wiki:1.1.0"), 120_000);
  await crash(it, { restartCount: 2, downMs: 30_000 });
  expect(ofProd(it)).toEqual([expect.stringMatching(/^⚠️ cart 1.1.0 is crashing in prod/)]);
  await it.pass(failsMs);
  expect(ofProd(it)).toEqual([expect.stringMatching(/^✅ cart /)]);
});

test("a crash loop next to an unhealthy app is reported too", async () => {
  await using it = await withCartDeployed(several);
  it.setWhole("wiki", "c2", false);
  await it.pass(600_000);
  it.chat();
  await crash(it, { restartCount: 1, downMs: 14_000 });
  await it.pass(10_000);
  expect([ofProd(it).length, headline(it)]).toEqual([1, "⚠️ cart 1.1.0 is crashing in prod"]);
});

test("a crash loop that begins together with another app's outage is reported, and blames no change", async () => {
  await using it = await withCartDeployed(several);
  it.setHealthy("wiki", "c2", false);
  await crash(it, { restartCount: 1, downMs: 30_000 });
  // The warning waits for the other app, whose Pods may show the same error.
  await it.pass(60_000);
  const warnings = ofProd(it);
  expect(warnings).toEqual([expect.stringMatching(/^⚠️ cart 1.1.0 is crashing in prod/)]);
  expect([warnings[0]!.includes("author1"), headline(it)]).toEqual([false, expect.stringMatching(/^✅/)]);
});

test("a neighbour's change is green during the loop, and a fix keeps the previous error in the comment", async () => {
  await using it = await withCartDeployed(several);
  await crash(it, { restartCount: 1, downMs: 30_000 });
  await it.merge("Wiki", app("wiki", "acme/wiki:1.1.0"));
  await crash(it, { restartCount: 2, downMs: 30_000 });
  expect([headline(it), headline(it, 2)]).toEqual(
    ["⚠️ cart 1.1.0 is crashing in prod", "✅ wiki 1.1.0 is deployed to prod and staging"].map((text) =>
      expect.stringContaining(text.slice(0, 24)),
    ),
  );
  it.chat();
  await it.merge("Fix", app("cart", "acme/cart:1.1.1"), failsMs);
  expect([ofProd(it), plain(it.comment(1))]).toEqual([
    ["✅ cart 1.1.0 → 1.1.1 is deployed to prod · Fix by author3"],
    expect.stringMatching(/Previous error.*crashes: exit code 1/s),
  ]);
});

test("a change that Fleet delays is not blamed for the Pods of the previous content", async () => {
  await using it = await withCartDeployed(several);
  beginCrash(it, { restartCount: 3, ranMs: 604_800_000 });
  await it.pass(60_000);
  it.stage.fleet.setPaused("house", true);
  await it.merge("Fix", app("cart", "acme/cart:1.1.1"), 240_000);
  expect(ofProd(it)).toEqual([]);
});

test("a Pod error during a rollout is posted once, and is a reply to a message that is kept up to date", async () => {
  await using it = await startOnCall(
    { files: several, workloadAccess: everyCluster },
    { living: shipped("slack-one-message"), mattermost: copiedChat },
  );
  await it.merge("Typo", app("cart", "acme/cart:1.1.l"), 90_000);
  expect(ofProd(it)).toEqual([
    "⚠️ cart 1.0.0 → 1.1.l has an image pull error in prod · image acme/cart:1.1.l cannot be pulled: not found (on c2) · Typo by author1",
  ]);
  await it.stage.restart(400_000);
  expect([it.chat(), it.chat("/mattermost"), it.alerts]).toEqual([[], [], []]);
  const living = it.slack.messages.map(({ threadTs, texts }) => [threadTs !== "", ...texts.map((text) => text.split("\n")[0])]);
  expect(living.filter(([, text]) => String(text).includes("prod"))).toEqual([
    [false, "⏳ cart 1.0.0 → 1.1.l is deploying to prod", "⚠️ cart 1.0.0 → 1.1.l has an image pull error in prod"],
    [true, "⚠️ cart 1.0.0 → 1.1.l has an image pull error in prod"],
  ]);
  await it.pass();
  expect(ofProd(it)).toEqual([expect.stringMatching(/^❌ cart 1.0.0 → 1.1.l failed in prod/)]);
});

test("many apps with the same error share a warning", async () => {
  const all = (registry: string) =>
    Object.assign({}, ...["a", "b", "c", "d", "e", "f"].map((name) => app(name, `${registry}/${name}:1`)));
  await using it = await startOnCall({ files: all("acme"), workloadAccess: everyCluster });
  await it.merge("Another registry", all("nowhere"), 180_000);
  expect(ofProd(it)).toEqual([expect.stringMatching(/ and 3 more have image pull errors/)]);
});
