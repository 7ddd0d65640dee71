import { createServer, type Server } from "node:http";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type KubernetesApi, startKubernetesApi } from "../../../simulator/faces/kubernetes-api.ts";
import { KubernetesObjects } from "../../../simulator/world/kubernetes-objects.ts";
import { closeServer, listen, getServerUrl } from "../../../src/http/listening.ts";
import { startSampleBoard, writeFleetCounts, writeHistories } from "../../support/samples/board.ts";
import { busyWeeks } from "../../support/samples/busy-weeks.ts";
import { sampleCommit, sampleHistory, samplePastRollout, samplePullRequest } from "../../support/samples/rollout-history.ts";
import { startChromium } from "./chromium.ts";
import { findPoorContrast, findUnnamed } from "./looks.ts";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";

const prefix = "/api/v1/namespaces/signalman/services/http:signalman-board:80/proxy/";
const hostile = `<img src=x onerror=alert(1)><script>alert(2)</script> "><b>bold</b> &amp; \u202e${"W".repeat(200)}`;
const views = {
  board: "",
  cluster: "?cluster=lisbon",
  app: "?app=fleet-default/shop",
  rollout: `?app=fleet-default/shop&target=production&commit=${sampleCommit(413)}`,
  "hostile app": "?app=fleet-default/hostile",
  "hostile rollout": `?app=fleet-default/hostile&commit=${sampleCommit(1)}`,
};

/** Every error that the browser reported, and every URL outside the prefix that it requested. */
const complaints: string[] = [];
const objects = new KubernetesObjects({ nowMs: 0 });
let kubernetes: KubernetesApi;
let board: Awaited<ReturnType<typeof startSampleBoard>>;
let proxy: Server;
/** If it is not 0, the proxy itself responds with this status. */
let proxyStatus = 0;
let browser: Awaited<ReturnType<typeof startChromium>>;
let page: Page;
let base = "";

function hostileHistory() {
  const url = "javascript:alert(3)";
  const changed = [{ name: hostile, chartVersion: { before: "1", after: hostile } }];
  const rollout = samplePastRollout(1, {
    outcome: "failed",
    startedMs: Date.now() - 600_000,
    title: hostile,
    author: hostile,
    commitUrl: url,
    compareUrl: url,
    failure: { sinceMs: Date.now() - 500_000, cause: hostile, error: `${hostile}\nsecond line` },
    pullRequests: [samplePullRequest(1, { title: hostile, author: hostile, url })],
    versions: [{ kind: "image", name: hostile, version: hostile }],
    lastChange: { number: 1, commit: sampleCommit(1), title: hostile, author: hostile, url },
    pushes: [{ commit: sampleCommit(2), title: hostile, author: hostile, url }],
    changes: { added: [], changed, removed: [], addedCount: 0, changedCount: 1, removedCount: 0 },
  });
  const history = sampleHistory({
    gitRepo: "hostile",
    repo: url,
    branch: hostile,
    clusters: [{ name: hostile }],
    rollouts: [rollout],
  });
  return { ...history, current: { ...history.current, versions: rollout.versions, lastChange: rollout.lastChange } };
}

beforeAll(async () => {
  kubernetes = await startKubernetesApi(objects);
  writeHistories(objects, [...busyWeeks(Date.now()), hostileHistory()]);
  writeFleetCounts(objects, busyWeeks(Date.now()));
  board = await startSampleBoard(kubernetes.kubeconfig);
  // Every test goes through this proxy, which strips a prefix and forwards only complete responses.
  const relay = createServer(({ url = "" }, response) => {
    if (proxyStatus !== 0) return void response.writeHead(proxyStatus).end();
    void fetch(board.url + url.slice(prefix.length)).then(
      async (answer) => {
        const kept = ["content-type", "content-security-policy"].map((name) => [name, answer.headers.get(name) ?? ""]);
        const text = await answer.text();
        return response.writeHead(answer.status, kept.flat()).end(text);
      },
      () => response.destroy(),
    );
  });
  proxy = await listen(relay, { host: "127.0.0.1", port: 0 });
  base = getServerUrl(proxy) + prefix;
  browser = await startChromium({ colorScheme: "light", viewport: { width: 1_280, height: 900 } });
  page = await browser.context.newPage();
  page.on("console", (message) => /status of (401|503)/.test(message.text()) || complaints.push(message.text()));
  page.on("pageerror", (error) => complaints.push(error.message));
  page.on("request", (request) => request.url().startsWith(base) || complaints.push(request.url()));
});
afterAll(async () => {
  await browser.close();
  await Promise.all([closeServer(proxy), board.close()]);
  await kubernetes.close();
  expect(complaints).toEqual([]);
});

async function open(query: string): Promise<void> {
  await page.goto(base + query);
  await page.locator("h1").waitFor();
}

async function shows(place: string, text: string | RegExp): Promise<void> {
  const shown = async () => (await page.locator(place).allInnerTexts()).join(" ").replaceAll(/\s+/g, " ");
  await expect.poll(shown).toMatch(text);
}

describe("the board, in a browser and under a path prefix", () => {
  test("shows problems first, the versions, the last change, how far a stage is behind, and the gate's time", async () => {
    await open(views.board);
    await shows(".app h2", "hostile shop payments search postgres website");
    await shows(
      ".cell",
      /2\.13\.0 in staging 1 behind gate soaking, \d h left last deployed 2\.9\.0 2\.12\.0 failed in production 4 behind/,
    );
    await open(views.app);
    const shop = ".stage";
    await shows(
      `${shop}:nth-child(2)`,
      /^staging shop: ?2\.13\.0 Deployed .* 1\/1 ready #414 Retry .* by octocat Gate soaking, \d h left/,
    );
    await shows(
      `${shop}:nth-child(3)`,
      /^production Last deployed: shop: ?2\.9\.0 .* 2\.12\.0 failed .* 4 changes behind staging #414 /,
    );
    await shows("#lead", /^shop 2\.9\.0 → 2\.12\.0 Failed in production .*field is immutable/);
    await open("?app=search");
    await shows(
      ".stages",
      /Bump search to 5.5.0 by renovate\[bot\].* 1 version behind staging search:5.5.0 \(this stage runs 5.4.0\)/,
    );
  });

  test("shows one cluster, and then all clusters again", async () => {
    await open(views.board);
    await page.getByRole("combobox", { name: "Cluster" }).selectOption("lab");
    await shows("#counts", "Apps on lab");
    await shows(".stage-name", /^in dev in dev$/);
    await page.getByRole("combobox", { name: "Cluster" }).selectOption("");
    await shows("#counts", "Apps by stage");
  });

  test("can be filtered, and the filter is part of the URL", async () => {
    await page.getByRole("searchbox").pressSequentially("pay deploying");
    await shows(".app h2", /^payments$/);
    await page.reload();
    await shows(".app h2", /^payments$/);
    expect(await page.getByRole("searchbox").inputValue()).toBe("pay deploying");
  });

  test("an app has a timeline and its figures, and a symbol links to its rollout", async () => {
    await open(views.app);
    await shows(
      "#figures tbody tr:last-child",
      /^production [\d.]+ per week .* 60 s .* 29 % 2 of 7 rollouts \d+ h after a failure$/,
    );
    await expect.poll(() => page.locator(".lane a").count()).toBe(35);
    await shows("#rollouts h2", "20 rollouts");
    await page.getByRole("link", { name: "24 hours" }).click();
    await shows("#rollouts h2", "2 rollouts");
    await page.goBack();
    await shows("#rollouts h2", "20 rollouts");
    await page.locator(".lane:last-of-type a").last().click();
    await page.getByText("Full error").click();
    await shows("#lead pre", 'cannot patch "web" with kind Deployment');
    await shows("#pull-requests", /#411 Add gift cards.*#412.*#413/);
    await shows("#changes", "shop-web changed chart 1.412.0 → 1.413.0");
    expect(page.url()).toBe(base + views.rollout);
  });

  test("the keyboard navigates from the board to a rollout, and the focus is visible", async () => {
    await open("?find=shop");
    const follow = async (name: RegExp) => {
      const focused = page.locator(":focus");
      for (let stops = 0; stops === 0 || !name.test(await focused.innerText()); stops += 1) {
        expect(stops).toBeLessThan(10);
        await page.keyboard.press("Tab");
      }
      expect(await focused.evaluate((it) => getComputedStyle(it).outlineStyle)).toBe("solid");
      await page.keyboard.press("Enter");
    };
    await follow(/^shop$/);
    await expect.poll(() => page.title()).toBe("fleet-default/shop · Signalman");
    await follow(/#415/);
    await shows("h1", /^Update the base image$/);
  });

  test.each(["board", "hostile app", "hostile rollout"] as const)("hostile input is shown as plain text: %s", async (name) => {
    await open(views[name]);
    expect(await page.locator("main").textContent()).toContain(hostile);
    expect(await page.locator("main :is(img, script, b, [onerror], a[href^=javascript])").count()).toBe(0);
  });

  test("a URL that matches nothing is shown as plain text too", async () => {
    await open(`?app=${encodeURIComponent(hostile)}`);
    expect(await page.locator("h1").textContent()).toBe(`No history for ${hostile}`);
  });

  test.each(Object.entries(views))("is legible in both themes, names its controls, and fits a phone: %s", async (_, query) => {
    await open(query);
    for (const [colorScheme, width] of [
      ["dark", 360],
      ["light", 1_280],
    ] as const) {
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize({ width, height: 900 });
      expect(await page.evaluate(findPoorContrast)).toEqual([]);
      await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
    }
    expect(await page.evaluate(findUnnamed)).toEqual([]);
  });

  test("no two states share a symbol, and each has a label", async () => {
    await open(views.app);
    const marks = await page
      .locator("#rollouts .mark")
      .evaluateAll((all) =>
        all.map((it) => [it.textContent, [...it.querySelectorAll("path")].map((path) => path.getAttribute("d")).join()] as const),
      );
    const symbols = new Map(marks);
    expect([...symbols.keys()].sort()).toEqual(["Deployed", "Failed", "Recovered", "Replaced"]);
    expect(new Set(symbols.values()).size).toBe(4);
  });

  test("stays current without a reload, and warns if the cluster or the board is unreachable or the login is lost", async () => {
    await open("?find=new");
    await shows("#currency", "Live");
    writeHistories(objects, [sampleHistory({ gitRepo: "new" })]);
    await shows(".app h2", "new");
    kubernetes.refuse();
    await shows("[role=alert]", /^This data is from .*The cluster cannot be reached.*Check that/);
    await shows("#currency", "Stale");
    kubernetes.accept();
    proxyStatus = 503;
    await shows("[role=alert]", /^This data is from .*Check that "signalman board" is running/);
    proxyStatus = 401;
    await shows("[role=alert]", "Reload the page to log in again");
    await shows(".app h2", "new");
    proxyStatus = 0;
    await shows("#currency", "Live");
    expect(await page.getByRole("alert").count()).toBe(0);
  });

  test("shows no plain green that Fleet contradicts, and warns when Fleet cannot read the repository", async () => {
    const troubles = {
      "troubled-poll": { conditions: [{ type: "GitPolling", status: "False", message: "authentication required" }] },
      "troubled-job": {
        commit: sampleCommit(99),
        gitJobStatus: "Failed",
        conditions: [{ type: "Stalled", status: "True", message: "no resource found" }],
      },
    };
    const options = { nowMs: 0, namespace: "fleet-default" };
    for (const [name, status] of Object.entries(troubles)) {
      writeHistories(objects, [sampleHistory({ gitRepo: name, repo: `https://example.com/acme/${name}` })]);
      const created = objects.create(kinds.gitRepo, { metadata: { name } }, options);
      objects.replace(kinds.gitRepo, { ...created, status }, { ...options, subresource: "status" });
    }
    await open("?find=troubled");
    await shows(
      ".apps",
      /Not up to date .*behind Fleet.*no resource found.* troubled-poll: .*cannot read the repository.*authentication required.* Deployed .* warning/,
    );
    await open("?find=troubled-poll");
    await shows("h1 .wait", "1 matching app is deployed, with 1 warning");
  });

  test("warns at the top that run is not running", async () => {
    writeHistories(objects, [sampleHistory({ gitRepo: "unwritten", lease: "fleet-default/signalman-shard-eu" })]);
    await open("?find=unwritten");
    await shows("[role=alert]", /^Signalman shard eu is not running.* unwritten may be out of date/);
    await shows("#currency", "Stale");
    await shows("h1 .plain", "Last known: 1 matching app is deployed");
    expect(await page.locator(".cell.unseen").count()).toBe(1);
    await open("?app=unwritten");
    expect(await page.locator(".stage.unseen").count()).toBe(1);
  });
});
