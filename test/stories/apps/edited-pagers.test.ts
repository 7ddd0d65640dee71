import { describe, expect, test } from "vitest";
import { bundles } from "../bundles/estate.ts";
import { failsMs, plain, shipped } from "./on-call.ts";
import { divisions, type FiveApps, four, startFiveApps } from "./one-cause-world.ts";

// The pager's configuration is edited while its alerts are open.

const [open, ended] = ["open cart mail pay shop", "ended cart mail pay shop"];
const url = (path: string) => `https://receiver.example.com/${path}`;
const pagerAt = (path: string, fields: object = {}) => ({
  name: "pagerduty",
  webhook: { preset: "pagerduty", url: url(path), ...fields },
});
const pager = { destinations: [pagerAt("pagerduty")] };
const forPay = (destination: object) => ({ overrides: "pagerduty", gitRepos: { names: ["pay"] }, destinations: [destination] });
const allBut = (name: string) => ({ ...pager, gitRepos: { names: [...four, "wiki"].filter((it) => it !== name) } });
const actions = ({ posts }: FiveApps, path: string) =>
  posts.filter((it) => it.path === `/${path}`).map((it) => it.body["event_action"]);

async function startOutage(apps: readonly string[], spec: object = pager, division?: (typeof divisions)[number]) {
  const it = await startFiveApps(division);
  await it.stage.notify("pagerduty", spec);
  it.takeDown(apps);
  await it.pass();
  return it;
}

async function recover(it: FiveApps, ...apps: readonly string[]) {
  it.bringUp(apps);
  await it.pass();
  return it.calls();
}

const ownBody = `{"event_action": "{{#if rollout.failure}}trigger{{else}}resolve{{/if}}", "dedup_key": "fleet/{{alertKey}}",
  "payload": {"summary": "own", "source": "own", "custom_details": {"apps": {{json apps}} }}}`;

describe.each([
  ["a body of its own", pagerAt("pagerduty", { body: ownBody })],
  ["another preset", { name: "pagerduty", webhook: { preset: "slack", url: url("chat") } }],
  ["another URL", pagerAt("other")],
])("an override gives one member of a shared alert %s", (_, destination) => {
  test.each([
    [["pay"], ["cart", "mail", "shop"]],
    [["cart", "mail", "shop"], ["pay"]],
  ])("the alert stays open after the recovery of %j, and is resolved with %j", async (first, last) => {
    await using it = await startOutage(four);
    await it.stage.notify("pay", forPay(destination));
    expect(await recover(it, ...first)).toEqual([open]);
    await it.stage.restart();
    expect(await recover(it, ...last)).toEqual([ended]);
  });
});

describe("a GitRepo that the pager no longer selects", () => {
  test("neither resolves a shared alert nor keeps it open", async () => {
    await using it = await startOutage(four);
    await it.stage.notify("pagerduty", allBut("pay"));
    expect([await recover(it, "cart"), await recover(it, "mail", "shop")]).toEqual([[open], [ended]]);
  });

  test("resolves a shared alert if it is the last member, also after an edit while Signalman is down", async () => {
    await using it = await startOutage(four);
    await recover(it, "cart", "mail", "shop");
    it.stage.kill();
    await it.stage.notify("pagerduty", allBut("pay"));
    await it.stage.restart();
    expect(it.calls()).toEqual([ended]);
  });

  test("still sends the resolve that was queued while the pager was down", async () => {
    await using it = await startOutage(["pay"]);
    it.answerWith(() => ({ status: 503, headers: {}, body: "" }));
    await recover(it, "pay");
    await it.stage.notify("pagerduty", allBut("pay"));
    it.answerWith(it.carryOut);
    await it.stage.restart(failsMs);
    expect(it.calls()).toEqual(["ended pay"]);
  });
});

test("deleting the override that added a pager resolves its alert, but deleting the Notification resolves none", async () => {
  await using it = await startOutage(["cart"]);
  await it.stage.notify("pay", forPay({ ...pagerAt("team"), name: "team" }));
  it.takeDown(["pay"]);
  await it.pass();
  await it.stage.deleteNotification("pay");
  await it.stage.deleteNotification("pagerduty");
  expect([await recover(it, "cart", "pay"), actions(it, "team")]).toEqual([
    ["open cart", "open pay"],
    ["trigger", "resolve"],
  ]);
});

describe.each(divisions)("with %s, an outage that begins later pages", (division) => {
  const failing = () => ({ status: 503, headers: {}, body: "" });
  const hindrances: Readonly<Record<string, (it: FiveApps) => Promise<unknown>>> = {
    suspended: (it) => it.stage.notify("pagerduty", { ...pager, suspend: true }),
    deleted: (it) => it.stage.deleteNotification("pagerduty"),
    failing: (it) => Promise.resolve(it.answerWith(failing)),
  };

  test.each(Object.keys(hindrances).flatMap((it) => [[it, ["pay"]] as const, [it, four] as const]))(
    "after the pager was %s, although the alert of %j is open",
    async (hindrance, apps) => {
      await using it = await startOutage(apps, pager, division);
      await hindrances[hindrance]!(it);
      await it.stage.restart();
      await recover(it, ...apps);
      it.takeDown(apps);
      await it.pass();
      await it.stage.restart();
      expect(it.calls()).toEqual([`open ${apps.join(" ")}`]);
      it.answerWith(it.carryOut);
      await it.stage.notify("pagerduty", pager);
      await it.pass();
      expect(it.calls().slice(0, 2)).toEqual([`ended ${apps.join(" ")}`, expect.stringMatching(/^open /)]);
      expect(new Set(it.alerts.filter((one) => one.isOpen).flatMap((one) => [...one.apps.keys()]))).toEqual(new Set(apps));
    },
  );
});

test("an outage that outlasts a suspension does not page again", async () => {
  await using it = await startOutage(four);
  await it.stage.notify("pagerduty", { ...pager, suspend: true });
  await recover(it, "cart");
  await it.stage.notify("pagerduty", pager);
  expect([it.calls(), await recover(it, ...four)]).toEqual([[open], [ended]]);
});

test("an outage that was only posted to a chat pages when the destination becomes a pager", async () => {
  const asChat = { destinations: [{ name: "pagerduty", webhook: { preset: "slack", url: url("chat") } }] };
  await using it = await startOutage(["pay"], asChat);
  await it.stage.notify("pagerduty", pager);
  expect([it.calls(), await recover(it, "pay")]).toEqual([["open pay"], ["ended pay"]]);
});

test("a fix resolves the alert of a pager that a chat has replaced", async () => {
  await using it = await startFiveApps();
  const files = (tag: string) => bundles({ "apps/pay": tag });
  await it.merge("Break pay", files("nowhere/pay:2"), failsMs);
  await it.stage.notify("pagerduty", { destinations: [{ name: "pagerduty", webhook: { preset: "slack", url: url("chat") } }] });
  await it.merge("Fix pay", files("acme/pay:3"), failsMs);
  expect(it.calls().map((one) => one.split(" ")[0])).toEqual(["ended"]);
});

describe("the same pager gets no second page", () => {
  const inTarget = (name: string) => ({ ...pager, targets: [{ name, match: { clusterName: "c2" } }] });

  test.each([
    ["a target is added", pager, inTarget("prod")],
    ["a target is renamed", inTarget("prod"), inTarget("live")],
    ["a target is removed", inTarget("prod"), pager],
    ["the destination is renamed", pager, { destinations: [{ ...pagerAt("pagerduty"), name: "on-call" }] }],
  ])("when %s", async (_, before, after) => {
    for (const apps of [["pay"], four]) {
      await using it = await startOutage(apps, before);
      await it.stage.notify("pagerduty", after);
      await it.stage.restart(failsMs);
      expect([it.calls(), await recover(it, ...apps)]).toEqual([[`open ${apps.join(" ")}`], [`ended ${apps.join(" ")}`]]);
    }
  });

  test("but the previous target still pages for its own outage", async () => {
    await using it = await startOutage(["pay"]);
    await it.stage.notify("pagerduty", inTarget("prod"));
    it.setHealthy("pay", "c1", false);
    await it.pass();
    it.setHealthy("pay", "c1", true);
    await it.pass();
    expect(it.calls()).toEqual(["open pay", "ended pay"]);
  });
});

describe("a pager gets another URL and keeps its Secret", () => {
  const auth = { body: { secretRef: { name: "pager", key: "key" } } };

  test.each([
    ["first", ["trigger", "resolve"]],
    ["second", ["trigger"]],
  ])("the Secret then has the %s key, and the previous URL gets %j", async (key, expected) => {
    await using it = await startFiveApps();
    it.stage.readSecret = () => "first";
    await it.stage.notify("pagerduty", { destinations: [pagerAt("pagerduty", { auth })] });
    it.takeDown(["pay"]);
    await it.pass();
    await it.stage.notify("pagerduty", { destinations: [pagerAt("other", { auth })] });
    it.stage.readSecret = () => key;
    await it.stage.restart();
    await recover(it, "pay");
    expect(actions(it, "pagerduty")).toEqual(expected);
    expect(JSON.stringify([it.attemptsAt("/pagerduty"), await it.stage.stored()])).not.toContain("second");
  });
});

test("a previous receiver that rejects its resolve does not make the Notification fail", async () => {
  await using it = await startOutage(["pay"]);
  it.answerWith(() => ({ status: 404, headers: {}, body: "" }));
  await it.stage.notify("pagerduty", allBut("pay"));
  await it.pass();
  expect(it.attemptsAt("/pagerduty").at(-1)?.body).toContain("resolve");
  expect(it.stage.reports.get("pagerduty")?.failing).toBeNull();
});

test("a pager that rejects the resolve of a deleted GitRepo makes the Notification fail, also after a restart", async () => {
  await using it = await startOutage(["pay"]);
  it.answerWith(() => ({ status: 404, headers: {}, body: "" }));
  it.fleet.removeGitRepo("pay");
  await it.pass();
  expect(it.attemptsAt("/pagerduty").at(-1)?.body).toContain("resolve");
  expect(it.stage.reports.get("pagerduty")?.failing?.code).toBe("NotFound");
  await it.stage.restart();
  await it.pass();
  expect(it.stage.reports.get("pagerduty")?.failing?.code).toBe("NotFound");
});

test("a chat whose URL was edited gets nothing more at the previous URL", async () => {
  await using it = await startOutage(["pay"]);
  it.told();
  const [{ webhook, ...destination }] = shipped("slack").destinations as [ReturnType<typeof shipped>["destinations"][number]];
  await it.stage.notify("slack", {
    ...plain(shipped("slack")),
    destinations: [{ ...destination, webhook: { ...webhook, url: url("new") } }],
  });
  await recover(it, "pay");
  expect([it.told(), it.told("/new")]).toEqual([[], ["✅ pay"]]);
});
