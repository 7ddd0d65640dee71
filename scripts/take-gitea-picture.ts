/**
 * Updates the README's picture of a pull request on a real Gitea: `node scripts/take-gitea-picture.ts`. Needs what the end-to-end tests need, Chromium, and a font with emoji.
 */
import { join } from "node:path";
import { GiteaStage } from "../test/e2e/gitea-stage.ts";
import { until } from "../test/e2e/until.ts";
import { startChromium } from "../test/e2e/page/chromium.ts";
import { bundles } from "../test/stories/bundles/estate.ts";

const path = join(import.meta.dirname, "../docs/pictures/gitea.png");
const world = await GiteaStage.start({
  lab: { env: "dev" },
  berlin: { env: "test" },
  lisbon: { env: "prod" },
  oslo: { env: "prod" },
});
const stages = ["dev", "test", "prod"];
const product = world.stage.startProduct();
try {
  const platform = await world.repository(
    "platform",
    bundles({ "apps/shop": "acme/shop:2.4.0", "apps/cart": "acme/cart:1.8.2" }),
  );
  await product.ready();
  await world.notify("deployments", {
    timing: { settle: "1s", notReadyDeadline: "5s" },
    targets: stages.map((env) => ({ name: env, match: { clusterSelector: { matchLabels: { env } } } })),
    destinations: [
      { name: "status", gitea: { ...world.account(), commitStatus: {} } },
      { name: "comment", gitea: { ...world.account(), pullRequestComment: { announceFailures: true } } },
    ],
  });
  world.fleet.addGitRepo({ name: "platform", paths: ["apps"], repo: platform.url, pollingIntervalMs: 1_000 });
  const isDeployed = async (sha: string) =>
    (await platform.statuses(sha)).filter((it) => it.startsWith("success")).length === stages.length;
  const first = platform.git.head("main") ?? "";
  await until("the first commit is deployed", () => isDeployed(first));
  const message = "Release shop 2.4.1";
  const head = await platform.git.commit(bundles({ "apps/shop": "acme/shop:2.4.1" }), {
    branch: "upgrade",
    parents: [first],
    message,
    authorName: "developer",
  });
  await platform.merge(await platform.openPullRequest("upgrade", message), "squash");
  await until(
    "the pull request is deployed",
    async () => (await isDeployed(head)) && (await platform.comments(1)).join().includes("dev, test and prod"),
  );
  world.fleet.setHealthy({ gitRepo: "platform", path: "apps/shop", cluster: "oslo" }, false);
  await until("the failure is shown", async () => (await platform.comments(1)).join().includes("❌ Failed"));
  const browser = await startChromium({ colorScheme: "light", viewport: { width: 1_200, height: 1_400 } });
  const page = await browser.context.newPage();
  await page.goto(`${world.gitea.url}/acme/platform/pulls/1`, { waitUntil: "networkidle" });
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
