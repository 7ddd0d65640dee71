/**
 * Updates the pictures of the board: `node scripts/take-board-picture.ts`. They show the real board over sample histories. Needs
 * Chromium (`CHROMIUM`, or /usr/bin/chromium).
 */
import { join } from "node:path";
import { startKubernetesApi } from "../simulator/faces/kubernetes-api.ts";
import { KubernetesObjects } from "../simulator/world/kubernetes-objects.ts";
import { startChromium } from "../test/e2e/page/chromium.ts";
import { startSampleBoard, writeFleetCounts, writeHistories } from "../test/support/samples/board.ts";
import { commonLayout } from "../test/support/samples/common-layout.ts";

const objects = new KubernetesObjects({ nowMs: 0 });
const kubernetes = await startKubernetesApi(objects);
const histories = commonLayout(Date.now(), { healthyCount: 12 });
writeHistories(objects, histories);
writeFleetCounts(objects, histories);
const board = await startSampleBoard(kubernetes.kubeconfig);
const browser = await startChromium({ colorScheme: "light", viewport: { width: 1_280, height: 600 } });
try {
  const page = await browser.context.newPage();
  for (const [name, query, last] of [
    ["board", "", "main > .apps"],
    ["board-cluster", "?cluster=lisbon", "main > .apps"],
    ["board-app", "?app=shop", "#figures"],
  ] as const) {
    await page.goto(board.url + query);
    await page.locator(".app").first().waitFor();
    const { y = 0, height = 0 } = (await page.locator(last).boundingBox()) ?? {};
    const path = join(import.meta.dirname, `../docs/pictures/${name}.png`);
    await page.screenshot({ path, fullPage: true, clip: { x: 0, y: 0, width: 1_280, height: y + height + 14 } });
    console.log(path);
  }
} finally {
  await Promise.all([browser.close(), board.close()]);
  await kubernetes.close();
}
