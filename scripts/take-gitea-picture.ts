/**
 * Updates the README's picture of a pull request on a real Gitea: `node scripts/take-gitea-picture.ts`. Needs what the end-to-end tests need, Chromium, and a font with emoji.
 */
import { join } from "node:path";
import { GiteaStage } from "../test/e2e/gitea-stage.ts";
import { until } from "../test/e2e/until.ts";
import { startChromium } from "../test/e2e/page/chromium.ts";
import { bundles } from "../test/stories/bundles/estate.ts";

const path = join(import.meta.dirname, "../docs/pictures/gitea.png");
const overQuota = {
  kind: "applyFails",
  clusters: ["oslo"],
  message: 'persistentvolumeclaims "uploads" is forbidden: exceeded quota: storage, requested: 50Gi, used: 80Gi, limited: 100Gi',
} as const;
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
    timing: { settle: "1s", errorGrace: "10s" },
    targets: stages.map((env) => ({ name: env, match: { clusterSelector: { matchLabels: { env } } } })),
    destinations: [
      { name: "status", gitea: { ...world.account(), commitStatus: {} } },
      { name: "comment", gitea: { ...world.account(), pullRequestComment: {} } },
    ],
  });
  world.fleet.addGitRepo({ name: "platform", paths: ["apps"], repo: platform.url, pollingIntervalMs: 1_000 });
  const isDeployed = async (sha: string) =>
    (await platform.statuses(sha)).filter((it) => it.startsWith("success")).length === stages.length;
  const first = platform.git.head("main") ?? "";
  await until("the first commit is deployed", () => isDeployed(first));
  const message = "Release shop 2.4.1";
  await platform.git.commit(bundles({ "apps/shop": "acme/shop:2.4.1" }), {
    branch: "upgrade",
    parents: [first],
    message,
    authorName: "developer",
  });
  await platform.merge(await platform.openPullRequest("upgrade", message), "squash");
  const merged = platform.git.head("main") ?? "";
  const tree = [...(platform.trees.get(merged) ?? [])];
  platform.trees.set(
    merged,
    new Map(tree.map(([folder, it]) => [folder, folder === "apps/shop" ? { ...it, outcome: overQuota } : it])),
  );
  await until("the failure is shown", async () =>
    /✅ Deployed.*✅ Deployed.*❌ Failed/s.test((await platform.comments(1)).join()),
  );
  const browser = await startChromium({ colorScheme: "light", viewport: { width: 1_200, height: 1_400 } });
  const page = await browser.context.newPage();
  await page.goto(`${world.gitea.url}/acme/platform/pulls/1`, { waitUntil: "networkidle" });
  await page.getByText("Participants").waitFor();
  const comment = await page.locator(".timeline-item.comment", { hasText: "Signalman" }).boundingBox();
  if (comment === null) throw new Error("Gitea's page shows no comment");
  await page.screenshot({ path, clip: { x: 0, y: comment.y - 8, width: 884, height: comment.height + 8 } });
  await browser.close();
  console.log(path);
} finally {
  await product.stop();
  await world.stop();
}
