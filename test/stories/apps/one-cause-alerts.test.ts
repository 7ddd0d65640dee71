import { expect, test } from "vitest";
import { copied, failsMs, plain, shipped } from "./on-call.ts";
import { divisions, type FiveApps, four, startFiveApps } from "./one-cause-world.ts";

const [open, ended] = ["open cart mail pay shop", "ended cart mail pay shop"];
const unavailable = () => ({ status: 503, headers: {}, body: "" });

async function startOutage(division?: (typeof divisions)[number]) {
  const it = await startFiveApps(division);
  it.takeDown(four);
  await it.pass();
  expect([it.told(), it.calls()]).toEqual([["❌ cart mail pay shop"], [open]]);
  return it;
}

async function callsAfterRecoveryOf(it: FiveApps, ...names: readonly string[]) {
  it.bringUp(names);
  await it.pass();
  return it.calls();
}

test.each([false, true])("a shared alert is resolved when its last app recovers; with restarts: %s", async (restarts) => {
  await using it = await startOutage();
  for (const app of four) {
    if (restarts) await it.stage.restart();
    expect([await callsAfterRecoveryOf(it, app), it.told()]).toEqual([[app === "shop" ? ended : open], [`✅ ${app}`]]);
  }
});

test.each(divisions)("with %s, an open alert does not hide a later outage with the same symptom", async (division) => {
  await using it = await startOutage(division);
  it.takeDown(["wiki"]);
  await it.pass();
  expect([it.told(), it.calls()]).toEqual([["❌ wiki"], [open, "open wiki"]]);
  expect(await callsAfterRecoveryOf(it, ...four)).toEqual([ended, "open wiki"]);
});

test("the app that gave the alert its key pages again if it recovers and fails again", async () => {
  await using it = await startOutage();
  const first = four.find((app) => it.alerts[0]!.key.includes(app))!;
  await callsAfterRecoveryOf(it, first);
  it.takeDown([first]);
  await it.pass();
  expect(it.calls()).toEqual([open, `open ${first}`]);
  expect(await callsAfterRecoveryOf(it, first)).toEqual([open, `ended ${first}`]);
});

test("an outage that begins and ends while Signalman is down is one message and one alert each time", async () => {
  await using it = await startFiveApps();
  const unseen = async (act: typeof it.takeDown) => {
    it.stage.kill();
    act(four);
    await it.pass();
    await it.stage.restart(failsMs);
    return [...it.told(), ...it.calls()];
  };
  expect(await unseen(it.takeDown)).toEqual(["❌ cart mail pay shop", open]);
  expect(await unseen(it.bringUp)).toEqual(["✅ cart mail pay shop", ended]);
});

test("alerts that a copied recipe opened separately are resolved under their own keys by the preset", async () => {
  await using it = await startFiveApps();
  await it.stage.notify("pagerduty", plain(copied("pagerduty")));
  it.takeDown(four);
  await it.pass();
  await it.stage.notify("pagerduty", plain(shipped("pagerduty")));
  await it.stage.restart();
  expect((await callsAfterRecoveryOf(it, ...four)).sort()).toEqual(four.map((app) => `ended ${app}`));
});

test("a muted member does not keep the alert of the others open", async () => {
  await using it = await startOutage();
  it.fleet.annotateGitRepo("shop", { "signalman.dev/suspend": "true" });
  await it.stage.restart();
  expect(await callsAfterRecoveryOf(it, "cart", "mail", "pay")).toEqual([ended]);
  it.fleet.annotateGitRepo("shop", { "signalman.dev/suspend": "false" });
  expect(await callsAfterRecoveryOf(it, "shop")).toEqual([ended]);
});

test("a deleted member resolves the alert only if it is the last member", async () => {
  await using it = await startOutage();
  it.fleet.removeGitRepo("cart");
  expect(await callsAfterRecoveryOf(it, "mail", "pay")).toEqual([open]);
  it.fleet.removeGitRepo("shop");
  await it.pass();
  expect(it.calls()).toEqual([ended]);
});

test("resolves that are queued for the pager survive a crash, and resolve the alert", async () => {
  await using it = await startOutage();
  it.answerWith(unavailable);
  expect(await callsAfterRecoveryOf(it, ...four)).toEqual([open]);
  it.answerWith(it.carryOut);
  await it.stage.restart(failsMs);
  expect(it.calls()).toEqual([ended]);
});

test("resolves that replace their triggers while the pager is down leave the alert open for the failing app", async () => {
  await using it = await startFiveApps();
  it.answerWith(unavailable);
  it.takeDown(four);
  await it.pass();
  await callsAfterRecoveryOf(it, "cart", "mail", "pay");
  it.answerWith(it.carryOut);
  await it.pass();
  expect(it.calls()).toEqual(["open shop"]);
  expect(await callsAfterRecoveryOf(it, "shop")).toEqual(["ended shop"]);
});

test("a resolve that replaces its trigger resolves the alert that the other apps have opened", async () => {
  await using it = await startFiveApps();
  it.answerWith((request) => (it.alerts.length > 0 ? unavailable() : it.carryOut(request)));
  it.takeDown(["cart", "mail", "pay"]);
  it.stage.after(60_000, () => it.takeDown(["shop"]));
  await it.pass();
  await callsAfterRecoveryOf(it, "cart", "mail", "pay");
  expect(await callsAfterRecoveryOf(it, "shop")).toEqual(["open cart mail pay"]);
  it.answerWith(it.carryOut);
  await it.pass();
  expect(it.calls()).toEqual(["ended cart mail pay"]);
});

test.each(divisions)("with %s, a shared alert for dev does not hide a member's later outage in prod", async (division) => {
  await using it = await startFiveApps(division);
  for (const app of four) it.setHealthy(app, "c1", false);
  await it.pass();
  it.takeDown(["pay"]);
  await it.pass();
  expect(it.calls()).toEqual([open, "open pay"]);
  expect(await callsAfterRecoveryOf(it, "pay")).toEqual([open, "ended pay"]);
});

test.each([
  [30, ["open cart mail pay"]],
  [70, ["open cart mail", "open pay"]],
])("a server that blocks another GitRepo after %i minutes causes the pages %j", async (minutes, calls) => {
  await using it = await startFiveApps();
  for (const app of ["cart", "mail"]) it.fleet.mishaps.setChartFault(`apps/${app}`, "serverDown");
  await it.merge("Notes", { "README.md": "1\n" }, minutes * 60_000);
  it.fleet.mishaps.setChartFault("apps/pay", "serverDown");
  await it.merge("More notes", { "README.md": "2\n" }, failsMs);
  expect(it.calls()).toEqual(calls);
});
