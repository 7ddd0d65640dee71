import { expect, test } from "vitest";
import { bundles } from "../bundles/estate.ts";
import { apps, copied, failsMs, type OnCall, startOnCall } from "./on-call.ts";

const names = Array.from({ length: 150 }, (_, index) => `app${String(index).padStart(3, "0")}`);
const files = apps(...names);
const inAll = (text: string | null) => Object.fromEntries(names.map((it) => [`apps/${it}/shared.yaml`, text]));
const ofProd = (it: OnCall) => it.chat().filter((text) => / prod\b/.test(text));

test("a change to a file that 150 apps share is one message, and if it breaks them, one alert", async () => {
  await using it = await startOnCall({ files });
  await it.merge("Shared", inAll("limit: 2\n"), 300_000);
  expect(ofProd(it)).toEqual([
    expect.stringMatching(
      /^✅ A change to app000, app001, app002 and 147 more is deployed to prod · app000, app001, .*app111 and 38 more · Shared by author1$/,
    ),
  ]);
  await it.merge("Break", inAll("kind: Nothing\n"), failsMs);
  expect(ofProd(it)).toEqual([
    expect.stringMatching(/^❌ A change to app000, .* and 147 more failed in prod · .* · Break by author2 <@U2>$/),
  ]);
  await it.stage.restart();
  await it.merge("Mend", inAll("limit: 3\n"), 300_000);
  expect(ofProd(it)).toEqual([
    expect.stringMatching(/ 147 more is deployed to prod; the failure is resolved · .* · Mend by author3$/),
  ]);
  expect([it.alerts.length, it.openAlerts()]).toEqual([2, []]);
});

test("an unhealthy cluster is one alert, resolved with its last app; a later, unrelated failure has its own", async () => {
  await using it = await startOnCall({ files });
  for (const [index, app] of names.slice(1).entries()) it.stage.after(index * 1_000, () => it.setHealthy(app, "c2", false));
  await it.pass();
  expect(ofProd(it).length).toBeLessThanOrEqual(4);
  expect(it.openAlerts()).toEqual([expect.stringMatching(/^prod\/app\d+\+/)]);
  it.setHealthy("app000", "c2", false);
  await it.merge("Break", { "apps/app007/odd.yaml": "kind: Nothing\n" }, failsMs);
  expect(it.openAlerts()).toEqual(expect.arrayContaining(["prod/app000", "prod/app007", "staging/app007"]));
  it.chat();
  for (const app of names.slice(2)) it.setHealthy(app, "c2", true);
  await it.pass();
  expect(ofProd(it)).toEqual([expect.stringMatching(/ and 144 more have recovered in prod · Still failing: app001 · /)]);
  expect(it.openAlerts()).toHaveLength(4);
  it.setHealthy("app001", "c2", true);
  await it.pass();
  expect([it.alerts.length, it.openAlerts()]).toEqual([4, ["prod/app000", "prod/app007", "staging/app007"]]);
});

/** The chat and the pager as they were shipped before they had events about apps. */
const formerRecipes = {
  slack: copied("slack", { events: undefined, unchanged: "skip" }),
  pagerduty: copied("pagerduty", {
    events: ["Ready", "Failed", "RolledBack", "Degraded", "Removed"].map((it) => `GitRepo${it}`),
  }),
};

async function costOf(recipes: Record<string, object>) {
  await using it = await startOnCall({ files }, recipes);
  const targets = ["dev", "staging", "prod"].map((name) => ({
    name,
    match: { clusterSelector: { matchLabels: { stage: name } } },
  }));
  it.stage.fleet.addCluster({ name: "c3", labels: { stage: "dev" } });
  await it.stage.notify("team", { targets, destinations: [{ name: "history", history: {} }] });
  const before = it.stage.requests;
  for (const app of names.slice(0, 5)) await it.merge(app, bundles({ [`apps/${app}`]: `acme/${app}:2` }), 120_000);
  const stored = (await it.stage.stored())
    .filter(({ spec }) => spec.notification.name !== "team")
    .flatMap(({ spec }) => spec.streams);
  return { requests: it.stage.requests - before, streams: stored.length, bytes: stored.join("").length };
}

test("150 healthy apps in three stages need no extra stream or request, and at most 1.5 times the bytes", async () => {
  const [former, now] = [await costOf(formerRecipes), await costOf({})];
  // Two of them are the chat's, for the repository and for its head.
  expect(now.streams).toBe(8);
  // The chat also requests the head twice in these ten minutes.
  expect(now.requests - 2).toBeLessThanOrEqual(former.requests);
  expect(now.bytes / former.bytes, JSON.stringify({ former, now })).toBeLessThanOrEqual(1.5);
});
