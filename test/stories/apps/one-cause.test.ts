import { describe, expect, test } from "vitest";
import { shardLabel } from "../../../simulator/world/shard-label.ts";
import { jobErrors } from "../../support/samples/job-errors.ts";
import { deploysMs } from "../stages/world.ts";
import { failsMs, plain, shipped } from "./on-call.ts";
import { divisions, four, raised, startFiveApps } from "./one-cause-world.ts";

// The table in docs/reference/webhooks.md#grouping, row by row, and what is never joined.

describe.each(divisions)("with %s, next to an unhealthy app", (division) => {
  async function start() {
    const it = await startFiveApps(division);
    it.takeDown(["wiki"]);
    await it.pass();
    expect([it.told(), it.calls()]).toEqual([["❌ wiki"], ["open wiki"]]);
    return it;
  }

  test("a change of many apps is one message, with the apps and their stages", async () => {
    await using it = await start();
    await it.merge("Three", raised(["cart", "mail", "pay"]), deploysMs);
    expect(it.chat()).toEqual(["✅ cart 1 → 2, mail 1 → 2 and pay 1 → 2 are deployed to dev and prod · Three by author1"]);
    await it.merge("Four", raised(four, "3"), deploysMs);
    expect([it.told(), it.calls()]).toEqual([["✅ cart mail pay shop"], ["open wiki"]]);
  });

  test("a change that breaks four apps is one message, one mention and one alert, and so is its recovery", async () => {
    await using it = await start();
    await it.merge("Break", raised(four, "2.l"), failsMs);
    expect([it.told(), it.calls()]).toEqual([["❌ cart mail pay shop"], ["open wiki", "open cart mail pay shop"]]);
    await it.merge("Mend", raised(four), deploysMs);
    expect([it.told(), it.calls()]).toEqual([["✅ cart mail pay shop"], ["open wiki", "ended cart mail pay shop"]]);
    expect(JSON.stringify(it.posts).match(/<@\w+>/g)).toEqual(["<@U1>"]);
  });

  test("a change that breaks three apps is one message, and an alert for each", async () => {
    await using it = await start();
    await it.merge("Break", raised(["cart", "mail", "pay"], "2.l"), failsMs);
    expect([it.told(), it.calls().sort()]).toEqual([["❌ cart mail pay"], ["open cart", "open mail", "open pay", "open wiki"]]);
    await it.merge("Mend", raised(["cart", "mail", "pay"]), deploysMs);
    expect(it.told()).toEqual(["✅ cart mail pay"]);
  });

  test("four apps that go down on a cluster are one message and one alert, which name the cluster and count the apps", async () => {
    await using it = await start();
    it.takeDown(four);
    await it.pass();
    expect(it.headlines()).toEqual(["❌ c2: 4 apps are degraded in prod"]);
    expect(it.calls()).toEqual(["open wiki", "open cart mail pay shop"]);
    expect(it.alerts[1]!.summary).toContain("c2: 4 apps");
    it.bringUp(four);
    await it.pass();
    expect([it.told(), it.calls()]).toEqual([["✅ cart mail pay shop"], ["open wiki", "ended cart mail pay shop"]]);
  });
});

test.each(divisions)(
  "with %s, an app that goes down while a change breaks others has its own message and page",
  async (division) => {
    await using it = await startFiveApps(division);
    await it.merge("Break", raised(four, "2.l"), 15_000);
    it.takeDown(["wiki"]);
    await it.pass();
    expect(it.told().sort()).toEqual(["❌ cart mail pay shop", "❌ wiki"]);
    expect(it.calls().sort()).toEqual(["open cart mail pay shop", "open wiki"]);
  },
);

test.each(divisions)("with %s, apps that go down in two stages are one cause, whichever stage comes first", async (division) => {
  await using it = await startFiveApps(division);
  for (const [index, app] of four.entries()) {
    const clusters = index % 2 === 0 ? ["c1", "c2"] : ["c2", "c1"];
    for (const [place, cluster] of clusters.entries())
      it.stage.after(index * 2_000 + place * 10_000, () => it.setHealthy(app, cluster, false));
  }
  await it.pass();
  expect([it.headlines(), it.calls()]).toEqual([["❌ c1, c2: 4 apps are degraded in dev and prod"], ["open cart mail pay shop"]]);
});

test("with a GitRepo for each cluster, a change is one message that names the app once", async () => {
  await using it = await startFiveApps("a GitRepo for each cluster");
  await it.merge("Raise", raised(["pay"]), deploysMs);
  expect(it.headlines()).toEqual(["✅ pay 1 → 2 is deployed to dev and prod"]);
});

test.each([2, 4])("a server that blocks %i GitRepos is one message and one alert, which hides no other outage", async (count) => {
  await using it = await startFiveApps();
  const blocked = four.slice(0, count);
  for (const app of blocked) it.fleet.mishaps.setChartFault(`apps/${app}`, "serverDown");
  await it.merge("Notes", { "README.md": "1\n" }, deploysMs);
  expect(it.headlines()).toEqual([`❌ Deployments of ${count} GitRepos are blocked by errors from charts.example.com`]);
  it.takeDown(["wiki"]);
  await it.pass();
  expect([it.told(), it.calls()]).toEqual([["❌ wiki"], [`open ${blocked.join(" ")}`, "open wiki"]]);
  for (const app of blocked) it.fleet.mishaps.setChartFault(`apps/${app}`, null);
  await it.merge("More notes", { "README.md": "2\n" }, deploysMs);
  expect([it.told(), it.calls()]).toEqual([[`▶️ ${blocked.join(" ")}`], [`ended ${blocked.join(" ")}`, "open wiki"]]);
});

test("errors that differ only in names are one cause, but those with another response or server are not", async () => {
  await using it = await startFiveApps();
  const failJob = (app: string, error: string) =>
    it.fleet.mishaps.setJobError(`apps/${app}`, error.replaceAll(/cache|keystore/g, app));
  failJob("cart", jobErrors.passwordExpired);
  failJob("mail", jobErrors.passwordExpired);
  failJob("pay", jobErrors.passwordExpired.replace("401", "503"));
  failJob("shop", jobErrors.passwordExpired.replaceAll("charts.", "mirror."));
  await it.merge("Notes", { "README.md": "1\n" }, deploysMs);
  expect(it.told().sort()).toEqual(["❌ cart mail", "❌ pay", "❌ shop"]);
  expect(it.calls().sort()).toEqual(["open cart mail", "open pay", "open shop"]);
});

test("apps that go down at the same time on different clusters are not joined", async () => {
  await using it = await startFiveApps();
  it.takeDown(["cart", "mail"]);
  for (const app of ["pay", "shop"]) it.setHealthy(app, "c1", false);
  await it.pass();
  expect([it.told().sort(), it.calls().sort()]).toEqual([["❌ cart mail", "❌ pay shop"], four.map((app) => `open ${app}`)]);
});

test("two changes in one poll are two messages", async () => {
  await using it = await startFiveApps();
  await it.merge("Front", raised(["cart", "mail"]), 0);
  await it.merge("Back", raised(["pay", "shop"]), deploysMs);
  expect(it.told().sort()).toEqual(["✅ cart mail", "✅ pay shop"]);
});

test("each chat preset that only posts is joined, and one that edits is not", async () => {
  await using it = await startFiveApps();
  const presets = ["teams", "mattermost", "discord"];
  for (const preset of presets) {
    const webhook = { preset, url: `https://receiver.example.com/${preset}` };
    await it.stage.notify(preset, { destinations: [{ name: preset, webhook }] });
  }
  await it.stage.notify("edits", plain(shipped("slack-one-message", { name: "edits" })));
  await it.merge("Raise", raised(["cart", "pay"]), deploysMs);
  for (const preset of presets)
    expect(it.attemptsAt(`/${preset}`).map(({ body }) => body)).toEqual([expect.stringContaining("cart 1 → 2 and pay 1 → 2")]);
  expect(it.attemptsAt("/api/chat.postMessage")).toHaveLength(2);
});

test("a filter is evaluated for each app before joining", async () => {
  const when = 'app.labels["team"] == "front"';
  await using it = await startFiveApps("a GitRepo for each app", { when });
  await it.stage.notify("slack", plain(shipped("slack", { when })));
  await it.merge("Break", raised(four, "2.l"), failsMs);
  expect([it.told(), it.calls().sort()]).toEqual([["❌ cart mail"], ["open cart", "open mail"]]);
});

test.each([
  ["url", { url: "https://receiver.example.com/routed?team={{app.labels.team}}" }],
  ["channel", { channel: "#{{app.labels.team}}" }],
  ["header", { headers: { "x-team": "{{app.labels.team}}" } }],
])("a %s that depends on the app gives each team one message with its own apps", async (_field, route) => {
  await using it = await startFiveApps();
  it.answerWith((request) => ({ ...it.carryOut(request), body: '{"ok": true}' }));
  const webhook = { preset: "slack-api", url: "https://receiver.example.com/routed", channel: "#deploys", ...route };
  await it.stage.notify("routed", { destinations: [{ name: "routed", webhook }] });
  await it.merge("Raise", raised(four), deploysMs);
  const teams = it.attemptsAt("/routed").map((request) => /front|back/.exec(JSON.stringify(request))?.[0]);
  const told = it.told("/routed").map((line, index) => `${teams[index]} ${line}`);
  expect(told.sort()).toEqual(["back ✅ pay shop", "front ✅ cart mail"]);
});

test("an app of another shard is not named, and does not count towards a shared alert", async () => {
  const gitRepoOf = (name: string) => ({ name, paths: [`apps/${name}`] });
  await using it = await startFiveApps("a GitRepo for each app", { gitRepos: ["cart", "mail", "pay"].map(gitRepoOf) });
  it.fleet.addGitRepo({ ...gitRepoOf("shop"), repo: it.host.url, branch: "main", labels: { [shardLabel]: "b" } });
  await it.pass(deploysMs);
  await it.merge("Break", raised(four, "2.l"), failsMs);
  expect([it.told(), it.calls().sort()]).toEqual([["❌ cart mail pay"], ["open cart", "open mail", "open pay"]]);
});

test("a ClusterNotification joins nothing across namespaces", async () => {
  const gitRepos = four.map((name, index) => ({
    name,
    paths: [`apps/${name}`],
    ...(index < 2 && { namespace: "fleet-local" as const }),
  }));
  await using it = await startFiveApps("a GitRepo for each app", { gitRepos });
  for (const name of ["slack", "pagerduty"]) {
    await it.stage.deleteNotification(name);
    await it.stage.notify(name, plain(shipped(name)), "");
  }
  await it.merge("Break", raised(four, "2.l"), failsMs);
  expect([it.told().sort(), it.calls().sort()]).toEqual([["❌ cart mail", "❌ pay shop"], four.map((app) => `open ${app}`)]);
});

test.each([
  ["JSON", {}],
  ["CloudEvents", { format: "cloudevents" }],
  ["a template", { format: "template", body: '{"alertKey": {{json alertKey}} }' }],
  ["a preset with another body", { preset: "slack", body: '{"alertKey": {{json alertKey}} }' }],
])("a program that reads %s gets a request and a key for each GitRepo", async (_format, webhook) => {
  await using it = await startFiveApps();
  await it.addProgram(webhook);
  await it.merge("Break", raised(four, "2.l"), failsMs);
  const keys = it.attemptsAt("/program").map(({ body }) => String(/"alertKey": ?"(.*?)"/.exec(body)?.[1]));
  expect(keys.sort()).toEqual(four.map((app) => `fleet-default/${app}//${app}-apps-${app}`));
});
