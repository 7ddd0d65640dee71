import type { Locator, Page } from "playwright-core";
import { Writable } from "node:stream";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { demoNames } from "../../../simulator/demo-world.ts";
import { statusContext } from "../../../simulator/story/expectation.ts";
import { type DemoEnvironment, startDemoEnvironment } from "../../../src/commands/demo/start-environment.ts";
import { startChromium } from "./chromium.ts";
import { findPoorContrast, findUnnamed, tabThrough } from "./looks.ts";

/** Every error that the browser reported. It must be empty after each test. */
const complaints: string[] = [];
const stop = new AbortController();
const silent = new Writable({ write: (_chunk, _encoding, done) => done() });
let stage: DemoEnvironment;
let browser: Awaited<ReturnType<typeof startChromium>>;
let page: Page;

beforeAll(async () => {
  stage = await startDemoEnvironment({ port: 0, logLevel: "info", stderr: silent, signal: stop.signal });
  const { gitRepo: name, repo } = demoNames;
  stage.world.act((fleet) => fleet.addGitRepo({ name, repo, pollingIntervalMs: 1_000 }));
  browser = await startChromium({ colorScheme: "light", viewport: { width: 1_280, height: 900 } });
  page = await browser.context.newPage();
  page.on("console", (message) => complaints.push(`${message.type()}: ${message.text()}`));
  page.on("pageerror", (error) => complaints.push(error.message));
  await page.goto(stage.page?.url ?? "");
  await shows("#git", "deployed to staging and production");
});
afterAll(async () => {
  await browser.close();
  stop.abort();
  await stage.close();
  expect(complaints).toEqual([]);
});

/** Waits until the element shows this text. */
async function shows(place: string, text: string | RegExp): Promise<void> {
  const found = page.locator(place).filter({ hasText: text }).first();
  await found.waitFor().catch(async () => {
    throw new Error(
      `${place} does not show ${String(text)}, but:\n${(await page.locator(place).allInnerTexts()).join("\n--\n")}`,
    );
  });
}

async function press(name: string): Promise<void> {
  await acted(page.getByRole("button", { name, exact: true }));
}

async function flip(name: string): Promise<void> {
  await acted(page.getByRole("button", { name: new RegExp(`${name} (?:offline|online)$`) }));
}

/** Clicks, and waits until the action is finished. */
async function acted(button: Locator): Promise<void> {
  await Promise.all([page.waitForResponse(/\/acts\//), button.click()]);
}

/** Follows the link in this tab, although it would open another. */
async function openBoard(): Promise<void> {
  await page.goto((await page.getByRole("link", { name: "Open the board" }).getAttribute("href")) ?? "");
}

function head(): string {
  return stage.world.repository.git.head("main") ?? "";
}

/** The status that GitHub shows on a commit, by default on the branch's head. */
function status(sha = head()): string {
  const said = stage.world.gitHub.latestStatuses(demoNames.repository, sha).get(statusContext);
  return `${said?.state}: ${said?.description}`;
}

/** Waits until GitHub and the page show the branch's head as deployed to every cluster. */
async function headIsDeployed(): Promise<void> {
  await shows(
    "#git li.head",
    new RegExp(`${head().slice(0, 7)} (.* deployed to staging and production|No changes; 3/3 clusters)`),
  );
  expect(stage.world.clustersWith(head())).toBe(3);
  expect(status()).toMatch(/^success: /);
}

describe("the demo's page, in a browser", () => {
  test("shows what Signalman waits for, as signalman explain prints it", async () => {
    await shows("#explain", /deployed; 3 of 3 clusters ready/);
  });

  test("`Merge a pull request` deploys a commit to every cluster, and the pull request shows it", async () => {
    await press("Merge a pull request");
    await headIsDeployed();
    await shows("#pull", "Set the price of tea to 11");
    await shows("#pull .comment", "✅ A change to web (version 2.4.0) is deployed");
    await shows("#checks", "All checks have passed");
    await shows("#chat .message", /deployed to staging and production.*Set the price of tea to 11/s);
    await expect.poll(() => page.locator("#clusters .healthy").count()).toBe(3);
    expect(stage.world.clustersWith(head())).toBe(3);
    expect(status()).toBe("success: A change to web (version 2.4.0) is deployed to staging and production");
    expect(stage.takenOver.aborted).toBe(true);
  });

  test("each naive report is shown with the real cluster count and Signalman's report", async () => {
    await shows("#words td.wrong", /Ready \(too early\).*running on 0 of 3/);
    await shows("#true", /^Accurate2 of 2 reports of “deployed” were correct.*Fleet reported Ready too early [12] of 2/);
    expect(await page.locator("#words td.wrong[data-label=Signalman]").count()).toBe(0);
  });

  test("`Push a broken commit` shows a failure on all clusters; the same button fixes it", async () => {
    await press("Push a broken commit");
    await shows("#git li.head", /failed/);
    expect(status()).toMatch(/^failure: A change to web failed in .*no matches for kind/);
    await press("Push a fix");
    await headIsDeployed();
  });

  test("the board link opens the demo's own history, which links to the clusters of its newest rollout", async () => {
    await openBoard();
    await shows(".cell", /Deployed/);
    await page.getByRole("link", { name: "web", exact: true }).click();
    await shows(".stage", /production.*Deployed.*2\/2 ready/s);
    await shows("#rollouts tr", /Deployed.*Set the price of tea to 11/s);
    await shows("#rollouts tr", /Failed.*no matches for kind/s);
    await page.locator("#rollouts tbody a").first().click();
    await shows("#clusters", /deployed; (1 of 1 cluster ready.*berlin|2 of 2 clusters ready.*lisbon.*tokyo)/s);
    await page.goto(stage.page?.url ?? "");
    await headIsDeployed();
  });

  test("the board links from a Modified app to the lines for its fleet.yaml", async () => {
    const edited = { gitRepo: "shop", path: "cart", cluster: "berlin" };
    stage.world.act((fleet) => fleet.setWhole(edited, false));
    await openBoard();
    await page.getByRole("link", { name: "How to make Fleet ignore these fields" }).click();
    await shows("#remedies", /edited them manually.*fleet.yaml of shop-cart:.*comparePatches:.*- \/data\//s);
    stage.world.act((fleet) => fleet.setWhole(edited, true));
    await page.goto(stage.page?.url ?? "");
    await headIsDeployed();
  });

  test("`Roll back one commit` pins the GitRepo to an older commit; `Undo the rollback` removes the pin", async () => {
    await press("Merge a pull request");
    await headIsDeployed();
    await press("Roll back one commit");
    await shows("#clusters", "pinned to");
    await shows("#webhooks", "GitRepoRolledBack");
    await expect.poll(() => status()).toMatch(/^failure: Rolled back to/);
    await press("Undo the rollback");
    await headIsDeployed();
  });

  test("`Force-push to main` removes the last commit from the branch, and the new one is deployed", async () => {
    const before = head();
    await press("Force-push to main");
    await shows("#git .gone", before.slice(0, 7));
    expect(head()).not.toBe(before);
    await headIsDeployed();
  });

  test("a cluster goes offline and comes back: a commit waits for it, and the explanation names it", async () => {
    await flip("tokyo");
    await shows("#clusters .offline", "tokyo");
    await press("Merge a pull request");
    await shows("#explain", /tokyo/);
    await expect.poll(() => stage.world.clustersWith(head())).toBe(2);
    expect(status()).not.toMatch(/^success/);
    await flip("tokyo");
    await headIsDeployed();
  });

  test("of two quick pull requests, the older commit is superseded and reported with the newer one", async () => {
    // The older commit must not finish deploying before the newer one arrives.
    await flip("tokyo");
    await press("Merge a pull request");
    const older = head();
    await expect.poll(() => status(older)).toMatch(/^pending/);
    await press("Merge a pull request");
    await shows("#order", `A newer commit arrived before ${older.slice(0, 7)}`);
    await flip("tokyo");
    await expect.poll(() => status(older)).toMatch(/^success: Superseded by #\d+; .*web .*deployed to staging and production$/);
  });

  test("while GitHub is offline, pushes fail and the page shows this; afterwards everything continues", async () => {
    await flip("GitHub");
    await expect.poll(() => stage.world.gitHub.outage).toBe("refused");
    const before = head();
    await press("Merge a pull request");
    await shows("#answer", "Cannot push while GitHub is offline.");
    expect(head()).toBe(before);
    await flip("GitHub");
    await expect.poll(() => stage.world.gitHub.outage).toBe("up");
  });

  test("a message that the receiver rejected survives `Crash Signalman`, a kill -9, and arrives once", async () => {
    await flip("receiver");
    await shows("[data-act=receiver].offline", "Bring the webhook receiver online");
    await press("Merge a pull request");
    await shows("#webhooks li:first-child .answer-code.refused", "503");
    await shows("#lost", "queued until the receiver is back online");
    await shows("#lost .figure:not(.good):not(.bad)", "webhooks were delivered exactly once");
    const { pid } = stage.product;
    await press("Crash Signalman");
    await expect.poll(() => stage.product.crashes.at(-1)?.upMs ?? null).not.toBeNull();
    expect(() => process.kill(pid, 0)).toThrow("ESRCH");
    expect(stage.product.pid).not.toBe(pid);
    await flip("receiver");
    await shows("#lost", new RegExp(`Process ${pid} was killed.*Delivered at`));
    const ids = stage.world.receiver.accepted().map(({ headers }) => headers["webhook-id"]);
    expect(new Set(ids).size).toBe(ids.length);
  });
});

describe("accessibility of the demo's page", () => {
  test.each([
    { colorScheme: "light", width: 1_280 },
    { colorScheme: "dark", width: 1_280 },
    { colorScheme: "light", width: 360 },
    { colorScheme: "dark", width: 360 },
  ] as const)("$colorScheme, $width px wide: every text is legible, and nothing overflows", async ({ colorScheme, width }) => {
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    await page.setViewportSize({ width, height: 800 });
    expect(await page.evaluate(findPoorContrast)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
    expect(
      await page
        .locator("button")
        .first()
        .evaluate((it) => getComputedStyle(it).transitionDuration),
    ).toBe("0s");
  });

  test("counter-test: low contrast, an unnamed button and an overflow are detected", async () => {
    await page.evaluate(() => {
      const [note] = document.querySelectorAll<HTMLElement>("#lost .note");
      const [button] = document.querySelectorAll<HTMLElement>("[data-act=merge]");
      if (note === undefined || button === undefined) throw new Error("the page is not as this test knows it");
      note.style.color = getComputedStyle(document.body).backgroundColor;
      button.textContent = "";
      button.style.width = "2000px";
    });
    expect(await page.evaluate(findPoorContrast)).toHaveLength(1);
    expect(await page.evaluate(findUnnamed)).toHaveLength(1);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeGreaterThan(360);
    await page.reload();
    await shows("#git", "deployed to staging and production");
  });

  test("every control has a name, there is one h1, and no heading level is skipped", async () => {
    expect(await page.evaluate(findUnnamed)).toEqual([]);
    const levels = await page.locator("h1, h2, h3").evaluateAll((all) => all.map((it) => Number(it.tagName[1])));
    expect(levels.filter((level) => level === 1)).toHaveLength(1);
    expect(levels.every((level, index) => level <= (levels[index - 1] ?? 0) + 1)).toBe(true);
  });

  test("the keyboard reaches every button in page order, and the focus is visible", async () => {
    await page.setViewportSize({ width: 1_280, height: 900 });
    // The comment and the chat link to the board, once for each of their messages.
    const boardLinks = new Set(["fleet-default/shop", "View on the board"]);
    const stops = (await tabThrough(page, 20)).filter(({ name }) => !boardLinks.has(name)).slice(0, 13);
    expect(stops.map(({ name }) => name)).toEqual([
      "Skip to controls",
      "Open the board",
      "Messages in Slack",
      "Merge a pull request",
      "Push a broken commit",
      "Roll back one commit",
      "Force-push to main",
      "Take berlin offline",
      "Take lisbon offline",
      "Take tokyo offline",
      "Take GitHub offline",
      "Take the webhook receiver offline",
      "Crash Signalman",
    ]);
    expect(stops.filter(({ outline }) => outline !== "solid")).toEqual([]);
  });

  test("nothing is loaded from elsewhere", async () => {
    const { origin } = new URL(stage.page?.url ?? "");
    const asked = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
    expect(asked.filter((url) => !url.startsWith(`${origin}/`))).toEqual([]);
    expect(asked.length).toBeGreaterThan(5);
  });
});
