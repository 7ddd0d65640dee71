import { expect, test } from "vitest";
import { parseBoardAddress } from "../../../src/commands/board/address.ts";
import { buildViewForAddress } from "../../../src/commands/board/build-view.ts";
import { presetNames } from "../../../src/core/notification/presets/presets.ts";
import { buildGitRepoApps } from "../../../src/core/history/queries/apps.ts";
import { emptyLiveStatus } from "../../../src/core/history/queries/live-status.ts";
import { bundles, type EstateOptions } from "../bundles/estate.ts";
import { deploysMs } from "./agreement-story.ts";
import { apps, plain, shipped, startOnCall } from "./on-call.ts";

const boardUrl = "https://example.com/board/";
const immutable = 'Deployment.apps "web": spec.selector: field is immutable';
const broken = (app: string) => ({
  ...bundles({ [`apps/${app}`]: `acme/${app}:2` }),
  [`apps/${app}/web.yaml`]: "selector: changed\n",
});

/** An estate as the README installs it, with an address for the board. */
async function start(options: Partial<EstateOptions> = {}, presets: readonly string[] = ["slack", "pagerduty"]) {
  const estate = { files: apps("cart", "pay", "wiki"), hasStages: false, hasLabels: true, status: { scope: "apps" }, ...options };
  const it = await startOnCall(estate, Object.fromEntries(presets.map((name) => [name, plain(shipped(name))])));
  it.stage.boardUrl = boardUrl;
  await it.stage.restart();
  await it.pass(deploysMs);
  const linksIn = (body: unknown) => [...new Set(JSON.stringify(body).match(/https:\/\/example\.com\/board\/[^")>]*/g))];
  return {
    ...it,
    linksIn,
    lastLink: () => linksIn(it.newPosts("/slack").at(-1)).join(),
    statusLink: (sha: string) => `${boardUrl}?app=fleet-default/house&commit=${sha}`,
    /** The start of a link's page, line by line. */
    leadAt(link: string) {
      const known = { apps: buildGitRepoApps(it.stage.histories.all), present: emptyLiveStatus, now: it.now() };
      const view = buildViewForAddress(parseBoardAddress(new URL(link).searchParams), known);
      if (!("lead" in view)) return [JSON.stringify(view)];
      return view.lead.groups.flatMap(({ apps: listed, count, cause }) => [
        ...listed.map(({ name, before, version, state, stages, isUnchanged }) =>
          [name, before?.version, version?.version, state, stages.join(), isUnchanged && "(unchanged)"].filter(Boolean).join(" "),
        ),
        ...(count > listed.length ? [`+${count - listed.length}`] : []),
        ...(cause === "" ? [] : [cause]),
      ]);
    },
  };
}

test("a failure links to its app in every preset, and a success does not", async () => {
  await using it = await start({}, presetNames);
  await it.merge("Round the totals", bundles({ "apps/cart": "acme/cart:2" }), deploysMs);
  expect(it.linksIn(it.posts)).toEqual([]);
  await it.merge("Accept gift cards", broken("pay"), deploysMs);
  const link = `${boardUrl}?app=fleet-default%2Fhouse&bundle=house-apps-pay`;
  for (const name of presetNames) {
    const path = name === "slack-one-message" ? "/api/chat.postMessage" : `/${name}`;
    expect(it.linksIn(it.posts.findLast((post) => post.path.startsWith(path))), name).toEqual([link]);
  }
  expect(it.newPosts("/pagerduty")).toMatchObject([{ links: [{ href: `${it.host.url}/pull/2` }, { href: link }] }]);
  expect(it.leadAt(link)).toEqual(["pay 1 2 failed staging", "pay 1 2 failed prod", immutable]);
});

test("the page linked from a status shows the commit's own app first, and then the other, unhealthy app", async () => {
  await using it = await start();
  const red = await it.merge("Accept gift cards", broken("pay"), deploysMs);
  const green = await it.merge("Round the totals", bundles({ "apps/cart": "acme/cart:2" }), deploysMs);
  expect(it.leadAt(it.statusLink(red.sha))).toEqual(["pay 1 2 failed staging", "pay 1 2 failed prod", immutable]);
  expect(it.leadAt(it.statusLink(green.sha))).toEqual([
    "cart 1 2 deployed staging,prod",
    "pay 2 failed staging (unchanged)",
    "pay 2 failed prod (unchanged)",
    immutable,
  ]);
  await it.merge("Mend pay", { "apps/pay/web.yaml": "selector: {}\n" }, deploysMs);
  expect(it.leadAt(it.statusLink(green.sha))).toEqual(["cart 1 2 deployed staging,prod"]);
  expect(it.leadAt(`${boardUrl}?app=pay`)).toEqual([]);
});

test("a status for all clusters is red if only staging fails, and so is its page", async () => {
  await using it = await start();
  it.deleteWorkload("wiki", "c2");
  const files = { ...bundles({ "apps/pay": "acme/pay:2" }), "apps/pay/staging.yaml": "tag: 2.l\n" };
  const { sha } = await it.merge("Try it in staging", files, 0);
  await it.pass();
  expect(await it.stateOn(sha)).toMatch(/^failure/);
  expect(it.leadAt(it.statusLink(sha))[0]).toBe("pay 1 2 failed staging");
  expect(it.leadAt(it.statusLink(sha))).toContain("pay 1 2 deployed prod");
});

test("the page linked from a status is green only if the status is", async () => {
  await using it = await start();
  const { sha } = await it.merge("Start slowly", bundles({ "apps/cart": "slow/cart:2" }), 0);
  const seen = new Set<string>();
  for (let ms = 0; ms < deploysMs; ms += 1_000) {
    await it.pass(1_000);
    const [state] = (await it.stateOn(sha)).split(":");
    if (state !== "") seen.add(`${state}: ${it.leadAt(it.statusLink(sha))[0]}`);
  }
  expect([...seen].filter((line) => !/^pending: .* deploying /.test(line))).toEqual(["success: cart 1 2 deployed staging,prod"]);
});

test("apps that fail together link to their GitRepo, whose page has their cause once and near its top", async () => {
  const names = Array.from({ length: 9 }, (_, index) => `app${index}`);
  await using it = await start({ files: apps("cart", ...names), hasLabels: false });
  await it.merge("Rename the selector", Object.assign({}, ...names.map(broken)) as Record<string, string>, deploysMs);
  const link = it.lastLink();
  expect(link).toBe(`${boardUrl}?app=fleet-default%2Fhouse`);
  expect(it.leadAt(link)).toEqual([...names.slice(0, 6).map((app) => `${app} 1 2 failed`), "+3", immutable]);
});

test("the page of a failed Job names the app that Fleet cannot read", async () => {
  await using it = await start();
  const { sha } = await it.merge("Typo", { "apps/wiki/fleet.yaml": "a: [\n" }, deploysMs);
  const lead = ["wiki failed staging,prod", expect.stringContaining("invalid fleet.yaml")];
  expect([it.leadAt(it.lastLink()), it.leadAt(it.statusLink(sha))]).toEqual([lead, lead]);
});

test("a change that Fleet could not read stays a failure of its app, and of no other", async () => {
  await using it = await start();
  const typo = await it.merge("Typo", { "apps/wiki/fleet.yaml": "a: [\n" }, deploysMs);
  await it.merge("Mend the typo", { "apps/wiki/fleet.yaml": "a: []\n" }, deploysMs);
  const failuresOf = (app: string) => {
    const view = buildViewForAddress(
      { app },
      { apps: buildGitRepoApps(it.stage.histories.all), present: emptyLiveStatus, now: it.now() },
    );
    const staging = view.kind === "app" ? view.stages[0] : undefined;
    return { count: staging?.figures.failures, failed: staging?.rollouts.filter(({ outcome }) => outcome === "failed") };
  };
  const address = { app: "fleet-default/house", target: "staging", commit: typo.sha };
  expect(failuresOf("wiki")).toMatchObject({ count: 1, failed: [{ address }] });
  expect(failuresOf("cart")).toEqual({ count: 0, failed: [] });
});

test.each([
  ["its only Bundle", { files: apps("pay") }, "house"],
  [
    "a Bundle of a GitRepo that is labelled as one app",
    { gitRepos: [{ name: "house", labels: { "signalman.dev/app": "shop" } }] },
    "shop",
  ],
])("the link of %s leads to the failure", async (_, options, name) => {
  await using it = await start({ ...options, hasLabels: false });
  await it.merge("Accept gift cards", broken("pay"), deploysMs);
  const expected = [expect.stringMatching(new RegExp(`^${name} .*failed$`)), expect.stringContaining(immutable)];
  expect(it.leadAt(it.lastLink())).toEqual(expected);
  expect(it.leadAt(`${boardUrl}?app=fleet-default/house&bundle=house-apps-pay`)).toEqual(expected);
});
