/**
 * Updates the README's picture of a pull request on a real Gitea: `node scripts/take-gitea-picture.ts`. Needs what the end-to-end tests need, Chromium, and a font with emoji.
 */
import { join } from "node:path";
import { GiteaStage } from "../test/e2e/gitea-stage.ts";
import { until } from "../test/e2e/until.ts";
import { startChromium } from "../test/page/chromium.ts";

const path = join(import.meta.dirname, "../docs/pictures/gitea.png");
const world = await GiteaStage.start({ berlin: { env: "staging" }, lisbon: { env: "production" }, oslo: { env: "production" } });
const product = world.stage.startProduct();
try {
  const shop = await world.repository("shop");
  await product.ready();
  await world.notify("deployments", {
    timing: { settle: "1s" },
    targets: ["staging", "production"].map((env) => ({ name: env, match: { clusterSelector: { matchLabels: { env } } } })),
    destinations: [
      { name: "status", gitea: { ...world.account(), commitStatus: {} } },
      { name: "comment", gitea: { ...world.account(), pullRequestComment: {} } },
    ],
  });
  world.fleet.addGitRepo({ name: "shop", repo: shop.url, pollingIntervalMs: 1_000 });
  const isDeployed = async (sha: string) => (await shop.statuses(sha)).filter((it) => it.startsWith("success")).length === 2;
  const first = shop.git.head("main") ?? "";
  await until("the first commit is deployed", () => isDeployed(first));
  const message = "Run three replicas of the shop";
  const head = await shop.git.commit(
    { "app/values.yaml": "replicas: 3\n" },
    { branch: "replicas", parents: [first], message, authorName: "developer" },
  );
  await shop.merge(await shop.openPullRequest("replicas", message), "squash");
  await until(
    "the pull request is deployed",
    async () => (await isDeployed(head)) && (await shop.comments(1)).join().split("✅").length > 2,
  );
  const browser = await startChromium({ colorScheme: "light", viewport: { width: 1_200, height: 900 } });
  const page = await browser.context.newPage();
  await page.goto(`${world.gitea.url}/acme/shop/pulls/1`, { waitUntil: "networkidle" });
  await page.getByText("Participants").waitFor();
  await page.screenshot({ path, clip: { x: 0, y: 138, width: 1_200, height: 752 } });
  await browser.close();
  console.log(path);
} finally {
  await product.stop();
  await world.stop();
}
