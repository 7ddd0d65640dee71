/**
 * Updates the README's picture of a pull request on a real Gitea: `node scripts/take-gitea-picture.ts`. Needs what the end-to-end tests need, Chromium, and a font with emoji.
 */
import { hash } from "node:crypto";
import { join } from "node:path";
import { GiteaStage } from "../test/e2e/gitea-stage.ts";
import { until } from "../test/e2e/until.ts";
import { startChromium } from "../test/page/chromium.ts";

const path = join(import.meta.dirname, "../docs/pictures/gitea.png");
const world = await GiteaStage.start({ berlin: { env: "staging" }, lisbon: { env: "production" }, oslo: { env: "production" } });
const built = (from: string) => `labels:\n  source.signalman.dev/web: ${hash("sha1", from)}\n`;
const product = world.stage.startProduct();
try {
  const shop = await world.repository("shop", { "web/fleet.yaml": built("before"), "cache/fleet.yaml": "" });
  await product.ready();
  await world.notify("deployments", {
    timing: { settle: "1s", notReadyDeadline: "5s" },
    targets: ["staging", "production"].map((env) => ({ name: env, match: { clusterSelector: { matchLabels: { env } } } })),
    destinations: [
      { name: "status", gitea: { ...world.account(), commitStatus: {} } },
      { name: "comment", gitea: { ...world.account(), pullRequestComment: { announceFailures: true } } },
    ],
  });
  world.fleet.addGitRepo({ name: "shop", repo: shop.url, pollingIntervalMs: 1_000 });
  const isDeployed = async (sha: string) => (await shop.statuses(sha)).filter((it) => it.startsWith("success")).length === 2;
  const first = shop.git.head("main") ?? "";
  await until("the first commit is deployed", () => isDeployed(first));
  const message = "Upgrade the shop, and drop its cache";
  const head = await shop.git.commit(
    { "web/fleet.yaml": built("after"), "cache/fleet.yaml": null },
    { branch: "upgrade", parents: [first], message, authorName: "developer" },
  );
  await shop.merge(await shop.openPullRequest("upgrade", message), "squash");
  await until(
    "the pull request is deployed",
    async () => (await isDeployed(head)) && (await shop.comments(1)).join().split("✅").length > 2,
  );
  world.fleet.setHealthy({ gitRepo: "shop", path: "web", cluster: "oslo" }, false);
  await until("the failure is shown", async () => (await shop.comments(1)).join().includes("❌ Failed"));
  const browser = await startChromium({ colorScheme: "light", viewport: { width: 1_200, height: 1_400 } });
  const page = await browser.context.newPage();
  await page.goto(`${world.gitea.url}/acme/shop/pulls/1`, { waitUntil: "networkidle" });
  await page.getByText("Participants").waitFor();
  const comments = page.locator(".timeline-item.comment", { hasText: "Signalman" });
  const [top, bottom] = [await comments.first().boundingBox(), await comments.last().boundingBox()];
  if (top === null || bottom === null) throw new Error("Gitea's page shows no comment");
  await page.screenshot({ path, clip: { x: 0, y: top.y - 8, width: 884, height: bottom.y + bottom.height - top.y + 8 } });
  await browser.close();
  console.log(path);
} finally {
  await product.stop();
  await world.stop();
}
