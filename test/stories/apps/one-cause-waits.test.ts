import { expect, test } from "vitest";
import { deploysMs } from "../stages/world.ts";
import { divisions, type FiveApps, four, namedIn, raised, startFiveApps } from "./one-cause-world.ts";

/** The delay of a receiver's first request about an app, relative to the program, whose requests wait for no other GitRepo. */
function delayMs(it: FiveApps, path: string, app: string): number {
  const firstMs = (at: string) => it.attemptsAt(at).find(({ body }) => namedIn(body).includes(app))!.ms;
  return firstMs(path) - firstMs("/program");
}

async function start() {
  const it = await startFiveApps();
  await it.addProgram();
  return it;
}

test("GitRepos that poll once a minute give one message, as soon as the last has deployed", async () => {
  await using it = await start();
  await it.pollEachMinute();
  await it.merge("Raise", raised(four), deploysMs);
  const delaysMs = four.map((app) => delayMs(it, "/slack", app));
  expect(it.told()).toEqual(["✅ cart mail pay shop"]);
  expect(Math.min(...delaysMs)).toBe(0);
  expect(Math.max(...delaysMs)).toBeGreaterThan(20_000);
});

test("a late GitRepo delays the others for at most a minute, and gets its own message", async () => {
  await using it = await start();
  it.fleet.stopPolling("shop");
  const { sha } = await it.merge("Raise", raised(four), deploysMs);
  it.fleet.webhook("shop", sha);
  await it.pass(deploysMs);
  expect(delayMs(it, "/slack", "pay")).toBeGreaterThan(30_000);
  expect(it.told()).toEqual(["✅ cart mail pay", "✅ shop"]);
  for (const app of four) expect(delayMs(it, "/slack", app)).toBeLessThanOrEqual(app === "shop" ? 0 : 60_000);
});

test("nothing waits for a paused GitRepo", async () => {
  await using it = await start();
  it.fleet.setPaused("shop", true);
  await it.merge("Raise", raised(["pay", "shop"]), deploysMs);
  expect([it.told(), delayMs(it, "/slack", "pay")]).toEqual([["✅ pay"], 0]);
});

test("a change of one app does not wait, although other GitRepos have yet to poll", async () => {
  await using it = await start();
  await it.pollEachMinute();
  for (const app of four) await it.merge("Raise", raised([app]), deploysMs);
  expect(four.map((app) => delayMs(it, "/slack", app))).toEqual([0, 0, 0, 0]);
});

test("an app that goes down alone does not wait", async () => {
  await using it = await start();
  it.takeDown(["pay"]);
  await it.pass();
  expect([delayMs(it, "/slack", "pay"), delayMs(it, "/pagerduty", "pay")]).toEqual([0, 0]);
});

test("apps that go down 25 s apart page once, and no page is more than 15 s late", async () => {
  await using it = await start();
  for (const [index, app] of four.entries()) it.stage.after(index * 25_000, () => it.takeDown([app]));
  await it.pass();
  expect(it.calls()).toEqual(["open cart mail pay shop"]);
  for (const app of four) expect(delayMs(it, "/pagerduty", app)).toBeLessThanOrEqual(15_000);
});

test.each(divisions)("with %s, the changes that a returning cluster unblocks are posted in commit order", async (division) => {
  await using it = await startFiveApps(division);
  const merged = ["shop", "cart", "wiki", "pay", "mail"];
  it.fleet.setClusterOnline("c2", false);
  for (const app of merged) await it.merge("Raise", raised([app]), deploysMs);
  it.told();
  it.fleet.setClusterOnline("c2", true);
  await it.pass();
  expect(it.told()).toEqual(merged.map((app) => `✅ ${app}`));
});
