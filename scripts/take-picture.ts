/**
 * Updates the README's pictures of the demo and of the chat: `node scripts/take-picture.ts`. Runs the first steps of the demo's
 * story. Needs Chromium (`CHROMIUM`, or /usr/bin/chromium) and a font with emoji.
 */
import { join } from "node:path";
import type { Page } from "playwright-core";
import { demoStory } from "../simulator/story/demo-story.ts";
import { startDemoEnvironment } from "../src/commands/demo/start-environment.ts";
import { startChromium } from "../test/e2e/page/chromium.ts";
import { playSteps } from "../test/e2e/page/play-steps.ts";

const pictures = join(import.meta.dirname, "../docs/pictures");
const { signal } = new AbortController();
const story = demoStory(null);

/** The first screen, after a change has been deployed. */
async function takeDemo(page: Page): Promise<void> {
  await page.locator("#pull .comment", { hasText: "is deployed to staging and production" }).waitFor();
  await page.locator("#chat", { hasText: "2.4.1 is deployed to staging" }).waitFor();
  const controls = await page.locator("#controls").boundingBox();
  const clip = { x: 0, y: 0, width: 1_240, height: (controls?.y ?? 0) + (controls?.height ?? 0) - 1 };
  await page.screenshot({ path: join(pictures, "demo.png"), clip });
}

/** The channel, cropped to two messages: a deployment and a failure. */
async function takeChat(page: Page): Promise<void> {
  await page.locator("#chat", { hasText: "failed in staging" }).waitFor();
  await page.locator("#chat").evaluate((chat) => {
    for (const it of chat.querySelectorAll(".message")) {
      if (!/→ .* production/.test(it.querySelector(".bold")?.textContent ?? "")) it.remove();
    }
    chat.style.height = "auto";
    chat.style.width = "660px";
  });
  await page.locator("#chat").screenshot({ path: join(pictures, "chat.png") });
}

const stage = await startDemoEnvironment({ port: 0, logLevel: "info", stderr: process.stderr, signal });
try {
  const browser = await startChromium({ colorScheme: "light", viewport: { width: 1_240, height: 900 } });
  try {
    const page = await browser.context.newPage();
    await page.goto(stage.page?.url ?? "");
    await playSteps(stage, story.slice(0, 3), signal);
    await takeDemo(page);
    await playSteps(stage, story.slice(3, 4), signal);
    await page.setViewportSize({ width: 800, height: 900 });
    await takeChat(page);
  } finally {
    await browser.close();
  }
} finally {
  await stage.close();
}
console.log(`${join(pictures, "demo.png")}\n${join(pictures, "chat.png")}`);
