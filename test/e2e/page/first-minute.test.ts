import { Readable, Writable } from "node:stream";
import type { Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { demoStory } from "../../../simulator/story/demo-story.ts";
import { gateStep } from "../../../simulator/story/gate-step.ts";
import type { StoryStep } from "../../../simulator/story/play-story.ts";
import { sickAppSteps } from "../../../simulator/story/sick-app-steps.ts";
import { slackText } from "../../../simulator/story/slack-message.ts";
import { demoCommand } from "../../../src/commands/demo.ts";
import { type DemoEnvironment, startDemoEnvironment } from "../../../src/commands/demo/start-environment.ts";
import { startChromium } from "./chromium.ts";
import { playSteps } from "./play-steps.ts";

const screens = [
  { width: 390, height: 844 },
  { width: 1_366, height: 768 },
];
const stop = new AbortController();
const silent = new Writable({ write: (_chunk, _encoding, done) => done() });
/** The tests run the story step by step. It is paused between them, so no test races against its clock. */
const story = demoStory(null);
let stage: DemoEnvironment;
let browser: Awaited<ReturnType<typeof startChromium>>;
let page: Page;

beforeAll(async () => {
  stage = await startDemoEnvironment({ port: 0, logLevel: "info", stderr: silent, signal: stop.signal });
  browser = await startChromium({ colorScheme: "light", viewport: { width: 1_366, height: 768 } });
  page = await browser.context.newPage();
  await page.goto(stage.page?.url ?? "");
});
afterAll(async () => {
  await browser.close();
  stop.abort();
  await stage.close();
});

const play = (steps: readonly StoryStep[]) => playSteps(stage, steps, stop.signal);

async function shows(place: Locator, text: string | RegExp): Promise<void> {
  await expect.poll(async () => (await place.allInnerTexts()).join(" ").replaceAll(/\s+/g, " ")).toMatch(text);
}

/** The fraction of an element that is on the screen, and not hidden by a scrolling container. */
function visibleShare(place: Locator): Promise<number> {
  return place.evaluate(
    (it) =>
      new Promise<number>((resolve) => {
        new IntersectionObserver(([entry]) => resolve(entry?.intersectionRatio ?? 0)).observe(it);
      }),
  );
}

async function firstScreenShows(onPullRequest: RegExp, message: RegExp): Promise<void> {
  const [written, newest] = [page.locator("#pull section"), page.locator("#chat .message").last()];
  await shows(written, onPullRequest);
  await shows(newest, message);
  for (const screen of screens) {
    await page.setViewportSize(screen);
    for (const place of [written, newest, page.getByRole("link", { name: "Open the board" })]) {
      await expect.poll(() => visibleShare(place)).toBeGreaterThan(0.99);
    }
  }
}

async function boardShows(text: RegExp): Promise<void> {
  const [board] = await Promise.all([page.waitForEvent("popup"), page.getByRole("link", { name: "Open the board" }).click()]);
  await shows(board.locator("main"), text);
  await board.close();
}

describe("the first screen, on a phone and on a desktop", () => {
  test("links to a board with stages before any pull request", async () => {
    await play(story.slice(0, 1));
    await boardShows(/staging production .*cart .*1\.7\.2 .*1\.7\.2/);
  });

  test("shows the pending status while production waits", async () => {
    await play(story.slice(1, 2));
    await firstScreenShows(/^Merged as \w{7} .*fleet\/fleet-default\/shop — \w/, /web 2.4.0 are deployed/);
    expect(await page.locator("#pull .mark.pending").count()).toBe(1);
    await shows(page.locator("#clusters"), /berlin staging healthy .*web 2.4.1 lisbon production web not up to date .*web 2.4.0/);
  });

  test("then shows it in production", async () => {
    await play(story.slice(2, 3));
    await firstScreenShows(
      /web 2.4.1 is deployed to staging and production/,
      /web 2.4.0 → 2.4.1 is deployed to staging and production/,
    );
  });

  test("then shows a change that breaks, with its cause", async () => {
    await play(story.slice(3, 4));
    await firstScreenShows(/❌ web 2.5.0 failed .*field is immutable/, /❌ web 2.4.1 → 2.5.0 failed .*field is immutable/);
  });

  test("is above the buttons and the guarantees, whose figures count Signalman's correct reports", async () => {
    for (const screen of screens) {
      await page.setViewportSize(screen);
      const [pull, chat, controls, promises] = await Promise.all(
        ["#pull", "#chat", "#controls", "#promises"].map((it) => page.locator(it).boundingBox()),
      );
      const bottoms = [pull, chat].map((it) => (it?.y ?? Infinity) + (it?.height ?? 0));
      expect(Math.max(...bottoms)).toBeLessThan(Math.min(controls?.y ?? 0, promises?.y ?? 0));
    }
    await shows(page.locator("#promises .figure.good strong"), /^2 of 2 (\d+) of \1 \1 of \1$/);
    expect(await page.locator("#promises").innerText()).not.toContain("wrong");
  });

  test("renders what Slack received, and shows a user's markup as plain text", async () => {
    await play(story.slice(4, 5));
    const title = "<img src=x onerror=alert(1)> *bold* <!channel>";
    await stage.world.mergeChange(title, { "cart/note.yaml": "kind: ConfigMap\n" });
    await expect.poll(() => page.locator("#chat .link", { hasText: title }).count()).toBe(1);
    const got = stage.world.slack.accepted().map(({ body }) => slackText(body));
    const drawn = await page.locator("#chat .text").allTextContents();
    expect(drawn).toEqual(got.slice(-drawn.length));
    const elements = await page.locator("#chat .text :not(span)").allTextContents();
    expect(new Set(elements)).toEqual(new Set(["View on the board"]));
  });
});

describe("the page does not contradict itself:", () => {
  test("a gate of 3 s shows no time of day", async () => {
    await play([gateStep]);
    const said = stage.world.gitHub.requests
      .map(({ body }) => JSON.stringify(body ?? ""))
      .filter((it) => /Passes |healthy for /.test(it));
    expect(said).not.toEqual([]);
    expect(said.filter((it) => it.includes("UTC"))).toEqual([]);
  });

  test("no red check appears below `All checks have passed`, although another app fails", async () => {
    await play(sickAppSteps.slice(0, 2));
    await shows(page.locator(".showcase"), /Greet visitors.*All checks have passed/);
    expect(await page.locator(".showcase .mark:not(.success)").count()).toBe(0);
    await shows(page.locator("#clusters"), /berlin staging search not up to date/);
  });

  test("an unhealthy cluster is red", async () => {
    await play(sickAppSteps.slice(2, 3));
    const card = page.locator("#clusters li", { hasText: "tokyo" });
    await shows(card, "unhealthy");
    // The page replaces its elements at each update, and one that was replaced has no colour. So all are read in one step.
    const colours = await page.evaluate(() => {
      const styleOf = (selector: string, text = "") => {
        const found = [...document.querySelectorAll(selector)].find((it) => it.textContent.includes(text));
        return getComputedStyle(found!);
      };
      return {
        card: styleOf("#clusters li", "tokyo").borderTopColor,
        failure: styleOf(".mark.failure").color,
      };
    });
    expect(Object.values(colours)).not.toContain("");
    expect(colours.card).toBe(colours.failure);
  });
});

test("the terminal output begins with the URLs of the page and the board", async () => {
  const lines: string[] = [];
  const interrupt = new AbortController();
  const stdout = new Writable({
    write: (chunk: Buffer, _encoding, done) => {
      if (lines.push(chunk.toString()) === 2) interrupt.abort();
      done();
    },
  });
  const call = { args: ["--port=0"], env: {}, stdin: Readable.from([]), stdout, stderr: silent, signal: interrupt.signal };
  expect(await demoCommand(call)).toBe(0);
  expect(lines.slice(0, 2).join("")).toMatch(/^Page +http:\S+ +← open this in a browser\nBoard +http:\S+\n$/);
});
