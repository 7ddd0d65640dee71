import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { startKubernetesApi } from "../../../simulator/faces/kubernetes-api.ts";
import { KubernetesObjects } from "../../../simulator/world/kubernetes-objects.ts";
import type { BundleHistory, RolloutHistory } from "../../../src/core/history/rollout-history.ts";
import { startSampleBoard, writeHistories } from "../../support/samples/board.ts";
import { commonLayout } from "../../support/samples/common-layout.ts";
import { oneCluster, threeStages } from "../../support/samples/large-layouts.ts";
import { sampleCommit, sampleHistory, samplePastRollout } from "../../support/samples/rollout-history.ts";
import { sampleFailedChange } from "../../support/samples/failed-change.ts";
import { startChromium } from "./chromium.ts";
import { findCrampedTexts, findPoorContrast } from "./looks.ts";
import { release, startShop } from "../../stories/mishaps/world.ts";
import { deploysMs } from "../../stories/stages/world.ts";
import { apps, startOnCall } from "../../stories/apps/on-call.ts";

let browser: Awaited<ReturnType<typeof startChromium>>;
let page: Page;

beforeAll(async () => {
  browser = await startChromium({ colorScheme: "light", viewport: { width: 1_280, height: 900 } });
});
afterAll(() => browser.close());

async function open(histories: readonly RolloutHistory[], query = ""): Promise<void> {
  const objects = new KubernetesObjects({ nowMs: 0 });
  const kubernetes = await startKubernetesApi(objects);
  writeHistories(objects, histories);
  const board = await startSampleBoard(kubernetes.kubeconfig);
  page = await browser.context.newPage();
  onTestFinished(async () => {
    for (const it of [page, board, kubernetes]) await it.close();
  });
  await page.goto(board.url + query);
  await page.locator("h1").waitFor();
}

const textsOf = (place: string) => page.locator(`${place}:visible`).allTextContents();
const edgesOf = (place: string, edge: "left" | "top" | "bottom" | "height") =>
  page
    .locator(`${place}:visible`)
    .evaluateAll((all, name) => all.map((it) => Math.round(it.getBoundingClientRect()[name])), edge);

test("25 healthy apps fit one screen, each in a line with its last change and how far it is behind", async () => {
  await open(commonLayout(Date.now(), { isCalm: true }));
  expect(await textsOf("h1 > .good")).toEqual(["All 28 apps are deployed"]);
  expect((await edgesOf(".app", "bottom")).filter((it) => it <= 900)).toHaveLength(25);
  expect(Math.max(...(await edgesOf(".app", "height")))).toBeLessThan(32);
  expect(await textsOf(".app")).toContainEqual(expect.stringMatching(/^basket.*2\.5\.0.*2 behind#351 Keep a guest's/));
});

test("among a hundred apps, problems come first with their cause, and stages line up at both widths", async () => {
  await open(commonLayout(Date.now(), { healthyCount: 100 }));
  expect(await textsOf("h1 > .bad")).toEqual(["1 of 105 apps needs attention"]);
  const lines = await textsOf(".app");
  expect(lines).toHaveLength(102);
  expect(lines[0]).toMatch(
    /^shop.*last deployed 2\.9\.0 2\.12\.0 failed.*#413.*Failed in production.*lisbon.*field is immutable.*2\.12\.0 is ready on 2 of 3 clusters/,
  );
  for (const [colorScheme, width] of [
    ["light", 1_280],
    ["dark", 390],
  ] as const) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 900 });
    expect(new Set(await edgesOf(".cells > *", "left")).size).toBe(3);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
    expect(await page.evaluate(findPoorContrast)).toEqual([]);
  }
  await page.getByRole("link", { name: "1 deploying" }).click();
  await expect.poll(() => textsOf(".app h2")).toEqual(["payments"]);
});

test("a cause is shown next to its own cell, and is not truncated on a phone", async () => {
  const cause = `3/3 clusters failed: berlin, lisbon, oslo: ${"MEMORY ".repeat(24)}the point`;
  const withCause = (it: BundleHistory) => (it.current.state === "failed" ? { ...it, current: { ...it.current, cause } } : it);
  await open(commonLayout(Date.now(), { healthyCount: 1 }).map((it) => ({ ...it, bundles: it.bundles?.map(withCause) })));
  const [[cell], [why]] = await Promise.all([edgesOf(".cell.bad", "left"), edgesOf(".why.bad", "left")]);
  expect(Math.abs(why! - cell!)).toBeLessThan(24);
  await page.setViewportSize({ width: 390, height: 900 });
  expect((await edgesOf(".why.bad", "bottom"))[0]).toBeLessThanOrEqual((await edgesOf(".cell.bad", "top"))[0]!);
  const isCut = () => page.locator(".cause", { hasText: "the point" }).evaluate((it) => it.scrollHeight > it.clientHeight);
  expect(await isCut()).toBe(false);
  await page.getByRole("link", { name: "shop", exact: true }).click();
  await page.locator("#lead").waitFor();
  expect(await isCut()).toBe(false);
});

test("on a phone, the pages of an alert and of a status begin with the failing app, and give its cause once", async () => {
  await using it = await startOnCall({ files: apps("cart", "pay", "wiki"), hasStages: false, hasLabels: true });
  const { sha } = await it.merge("Accept gift cards", { "apps/pay/web.yaml": "selector: changed\n" }, deploysMs);
  for (const query of ["&bundle=house-apps-pay", `&commit=${sha}`, ""]) {
    await open(it.stage.histories.all, `?app=fleet-default/house${query}`);
    await page.setViewportSize({ width: 390, height: 700 });
    const text = await page.locator("main").innerText();
    expect(text.match(/field is immutable/g), query).toHaveLength(1);
    expect(text.split("field is immutable")[0]).toMatch(/pay\s+1\s+A change failed in prod/);
    expect(text.split("field is immutable")[0]).not.toMatch(/cart|wiki/);
    expect(text).not.toContain("house-apps-pay");
    expect((await edgesOf("#lead", "bottom"))[0]).toBeLessThan(700);
  }
});

async function expectToFit(): Promise<void> {
  for (const width of [390, 1_280]) {
    await page.setViewportSize({ width, height: 900 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
    expect(await page.evaluate(findCrampedTexts)).toEqual([]);
  }
}

const lineOf = (name: string) => `.app:has(h2 a:text-is("${name}"))`;

test("140 apps on one cluster without a history show the cluster's name, their own full versions, and no last change", async () => {
  await open(oneCluster(Date.now()));
  expect(await textsOf(".titles span")).toEqual(["App", "home-prod-1", "Last change"]);
  expect(await page.locator(".change").allTextContents()).toEqual(Array.from({ length: 140 }, () => ""));
  expect(await textsOf(`${lineOf("home-assistant")} .version`)).toEqual(["2024.10.3-alpine"]);
  expect(await textsOf(`${lineOf("network-tools")} .runs`)).toEqual(["Deployed"]);
  await expectToFit();
  await page.getByRole("link", { name: "network-tools", exact: true }).click();
  await expect.poll(() => textsOf(".stage .versions li")).toHaveLength(5);
});

test("a namespace filters the list, and stays in the URL after a search and a reload", async () => {
  await open(oneCluster(Date.now()));
  await page.getByRole("combobox", { name: "Namespace" }).selectOption("monitoring");
  await expect.poll(() => textsOf("h1")).toEqual(["All 42 apps are deployed"]);
  await page.getByRole("searchbox").fill("-14");
  await page.reload();
  await expect.poll(() => textsOf("h1")).toEqual(["All 3 matching apps are deployed"]);
  expect(new URL(page.url()).search).toBe("?namespace=monitoring&find=-14");
});

test("40 apps in three stages begin with the failure and today's changes, and show as behind only if that is certain", async () => {
  await open(threeStages(Date.now()));
  const first = ["pihole", "rancher-monitoring", "synthetic-endpoint-probe-exporter", "cert-manager", "cert-manager-2"];
  expect((await textsOf(".app h2")).slice(0, 5)).toEqual(first);
  expect(await textsOf(".cell small:not(.owner)")).toEqual(["1 behind"]);
  expect(new Set(await textsOf(".cell .owner"))).toEqual(new Set(["chart "]));
  await expectToFit();
  await page.getByRole("link", { name: "cert-manager", exact: true }).click();
  await expect.poll(() => textsOf(".stage")).toContainEqual(expect.stringContaining("Differences from dev are unknown"));
});

test("a failing bundle shows its own commit and links to its error, although another bundle has a later commit", async () => {
  await open(threeStages(Date.now()));
  expect(await textsOf(`${lineOf("pihole")} .change .sha`)).toEqual([sampleCommit(7).slice(0, 7)]);
  await page.locator(".cell.bad").click();
  await expect.poll(() => textsOf("#lead .cause")).toHaveLength(1);
  await page.getByText("Full error").click();
  expect(await textsOf("#lead pre")).toEqual([expect.stringContaining("cannot patch")]);
  expect(page.url()).toContain(sampleCommit(7));
});

test("configuration is collapsed, and a click or a search shows it", async () => {
  await open(commonLayout(Date.now(), { healthyCount: 1, isCalm: true }));
  expect(await textsOf(".app h2")).toEqual(["accounts"]);
  await page.getByText("3 bundles with only CRDs or configuration").click();
  expect(await textsOf(".app h2")).toHaveLength(4);
  await page.locator("#folded summary").click();
  await page.getByRole("searchbox").fill("crds");
  await expect.poll(() => textsOf(".app h2")).toEqual(["cert-manager-crds"]);
});

test("many stages share cells, and one that fails has its own", async () => {
  const rollouts = [samplePastRollout(3, { outcome: "failed" })];
  await open(Array.from({ length: 20 }, (_, it) => sampleHistory({ target: `store-${it}`, ...(it === 7 && { rollouts }) })));
  expect([await textsOf(".good > .stage-name"), await textsOf(".bad > .stage-name")]).toEqual([["in 19 stages"], ["in store-7"]]);
});

test("a line points out an excluded cluster, and a tag that is only set in values", async () => {
  const versions = [{ kind: "image", name: "", version: "v7", isSetInValues: true }] as const;
  await open([
    sampleHistory({ current: { ...sampleHistory().current, versions }, clusters: [{ name: "tokyo", isBehind: true }] }),
  ]);
  expect(await textsOf("h1 > .wait")).toEqual(["1 app is deployed, with 1 warning"]);
  expect((await textsOf(".apps")).join()).toMatch(/older commit: tokyo.*v7\*.*1 excluded.*\* Set in Helm values/);
});

test("the timeline shows versions, also of a rollout that kept its version, and of one that failed", async () => {
  const rollouts = ["2", "1", "1"].map((version, age) =>
    samplePastRollout(3 - age, {
      startedMs: Date.now() - (age + 1) * 3_600_000,
      outcome: age === 0 ? "failed" : "deployed",
      versions: [{ kind: "image", name: "acme/web", version }],
    }),
  );
  const history = sampleHistory({ rollouts });
  await open([{ ...history, current: { ...history.current, versions: rollouts[0]?.versions } }], "?app=Shop");
  await expect.poll(() => textsOf(".lane :is(.newest, .ran text)")).toEqual(["web 2 failed", "web 1", "web 1"]);
});

test("apps with the same name are distinguished, and a URL with that name offers both", async () => {
  await open(
    ["team-a", "team-b"].map((namespace) => sampleHistory({ namespace })),
    "?app=shop",
  );
  expect(await textsOf("main a")).toEqual(["team-a/shop", "team-b/shop"]);
  await page.getByRole("link", { name: "team-b/shop" }).click();
  await page.getByRole("link", { name: "All apps" }).click();
  await expect.poll(() => textsOf(".app-name")).toEqual(["shop team-a/shop", "shop team-b/shop"]);
});

test("a blocked GitRepo is shown above its healthy apps, with the cause and the waiting changes", async () => {
  await using it = await startShop();
  it.setChartFault("serverDown");
  await it.merge("Cart: <b>bold</b> prices", release("cart"), deploysMs);
  await open(it.stage.histories.all);
  expect(await textsOf("h1 > .bad")).toEqual(["1 GitRepo is blocked"]);
  expect(await textsOf(".apps > :first-child p")).toEqual([
    expect.stringMatching(/^Fleet cannot apply commits for fleet-default\/house because of cache for \d/),
    expect.stringMatching(/error code: 503$/),
    "Fleet does not retry automatically. To retry, use Force Update or push a commit.",
    "Waiting: #2 Cart: <b>bold</b> prices by author2",
  ]);
  expect([await textsOf("#caveats"), await page.evaluate(findPoorContrast)]).toEqual([[], []]);
  expect((await textsOf(".app")).join()).not.toContain("503");
  await expectToFit();
});

test("the running version comes first, with a failed change next to it, and two stages share its error and its row", async () => {
  await open(["staging", "prod"].map((target, targetIndex) => ({ ...sampleFailedChange({ target }), targetIndex })));
  expect(await textsOf(".cell > :is(.version, .mark)")).toEqual(["2.4.1", "2.5.0 failed", "2.4.1", "2.5.0 failed"]);
  expect(await textsOf(".cause")).toEqual([expect.stringMatching(/immutable \(on staging-1; on prod-1\)$/)]);
  await expectToFit();
  await page.getByRole("link", { name: "web", exact: true }).click();
  await expect.poll(() => textsOf("#rollouts h2")).toEqual(["2 rollouts"]);
  expect((await textsOf(".stage"))[0]).toMatch(/2\.4\.1.*Show prices.*2\.5\.0 failed.*Rename the labels/);
  await page.locator("#rollouts a", { hasText: "Rename the labels" }).click();
  await page.locator("#times").waitFor();
  expect(await page.locator("main").innerText()).toMatch(/^(?!.*Unknown).*2\.4\.1 → 2\.5\.0/s);
});

test("a failed change that keeps the version does not colour that version", async () => {
  await open([sampleFailedChange({ version: "2.4.1" })]);
  expect(await textsOf(".cell > :is(.version, .mark)")).toEqual(["2.4.1", "A change failed"]);
  const backgroundOf = (place: string) => page.locator(place).evaluate((it) => getComputedStyle(it).backgroundColor);
  expect(await backgroundOf(".cell")).toBe("rgba(0, 0, 0, 0)");
  await page.getByRole("link", { name: "web", exact: true }).click();
  await expect.poll(() => textsOf(":is(#lead, .stage) .mark")).toEqual(["A change failed", "A change failed"]);
  expect(await backgroundOf(".stage")).toBe("rgba(0, 0, 0, 0)");
});
