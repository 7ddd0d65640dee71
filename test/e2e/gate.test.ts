import { setTimeout as delay } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { GiteaStage } from "./gitea-stage.ts";

const context = "gate/fleet-default/staging";
const healthyForMs = 20_000;

test("Gitea merges into production only once staging has been healthy, and watched, for the gate's time", async () => {
  const world = await GiteaStage.start({ berlin: {}, lisbon: {} });
  onTestFinished(() => world.stop());
  let product = world.stage.startProduct("pod-1");
  onTestFinished(() => product.kill());
  const shop = await world.repository("shop");
  await shop.git.commit({ "README.md": "production" }, { branch: "production", parents: [shop.git.head("main")!] });
  await shop.git.commit({ "app/prices.yaml": "tea: 3" }, { message: "Show prices" });
  const sha = shop.git.head("main")!;
  const number = await shop.openPullRequest("main", "Promote", "production");
  await shop.call("POST", "/branch_protections", {
    rule_name: "production",
    enable_status_check: true,
    status_check_contexts: [context],
  });
  const shows = (text: RegExp) =>
    expect.poll(async () => (await shop.statuses(sha, context)).at(-1), { timeout: 90_000, interval: 200 }).toMatch(text);
  const isRefused = () => expect(shop.merge(number)).rejects.toThrow(/405.*status checks/i);
  const setHealthy = (isHealthy: boolean) =>
    world.fleet.setHealthy({ gitRepo: "staging", path: "app", cluster: "lisbon" }, isHealthy);

  await product.ready();
  const gitea = { ...world.account(), commitStatus: { healthyFor: `${healthyForMs}ms` } };
  await world.notify("promotion", { timing: { settle: "500ms" }, destinations: [{ name: "gate", gitea }] });
  world.fleet.addGitRepo({ name: "staging", repo: shop.url, pollingIntervalMs: 1_000 });
  await shows(/^pending Passes by .* UTC if 2\/2 clusters stay healthy /);
  await isRefused();

  // A crash loop. Its healthy rounds add up to half of the time.
  let healedMs = 0;
  for (let round = 0; round < 2; round += 1) {
    await delay(healthyForMs / 4);
    setHealthy(false);
    await delay(2_000);
    await shows(/^pending Time restarted, not ready: lisbon: /);
    healedMs = Date.now();
    setHealthy(true);
  }
  await isRefused();

  await delay(healthyForMs / 4);
  await product.kill();
  // By the clock, the time is over before the next process starts.
  await delay(healthyForMs);
  product = world.stage.startProduct("pod-1");
  await product.ready();
  await isRefused();

  await shows(/^success Healthy for 20s on 2\/2 clusters$/);
  expect(Date.now() - healedMs).toBeGreaterThan(2 * healthyForMs);
  expect(await shop.merge(number)).toBe(shop.git.head("production"));
}, 240_000);
