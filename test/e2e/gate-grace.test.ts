import { setTimeout as delay } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { GiteaStage } from "./gitea-stage.ts";

// A healthy spell counts from the deadline on, which is 10 s here and 10 minutes by default.
const timing = { settle: "500ms", notReadyDeadline: "10s" };
const commitStatus = { healthyFor: "16s", unreadyGrace: "9s" };

test("with unreadyGrace, Gitea merges a commit that has dips, and refuses one in a crash loop", async () => {
  const world = await GiteaStage.start({ berlin: {} });
  onTestFinished(() => world.stop());
  const product = world.stage.startProduct("pod-1");
  onTestFinished(() => product.kill());
  const [scaled, crashing] = [await promotion(world, "scaled"), await promotion(world, "crashing")];
  await product.ready();
  await world.notify("promotion", { timing, destinations: [{ name: "gate", gitea: { ...world.account(), commitStatus } }] });
  await Promise.all([scaled.deploy(), crashing.deploy()]);

  const scaling = new AbortController();
  const loop = async () => {
    // By the end, the healthy rounds add up to more than the gate's time.
    for (let healthyMs = 0; !scaling.signal.aborted || healthyMs < 20_000; healthyMs += 4_000) {
      await crashing.dip();
      await delay(4_000);
    }
  };
  const scale = async () => {
    await delay(3_000);
    await scaled.dip();
    await scaled.shows(/^success Healthy for 16s on 1\/1 clusters$/);
    await scaled.dip();
    await delay(1_500);
  };
  await Promise.all([loop(), scale().finally(() => scaling.abort())]);

  // Neither dip has started the time again, or taken the success back.
  expect((await scaled.statuses()).filter((it) => !/^pending Passes (once|by .*\)$)/.test(it))).toEqual([
    "success Healthy for 16s on 1/1 clusters",
  ]);
  expect((await scaled.statuses()).at(-1)).toMatch(/^success/);
  await scaled.merge();
  expect((await crashing.statuses()).filter((it) => it.startsWith("success"))).toEqual([]);
  await expect(crashing.merge()).rejects.toThrow(/405.*status checks/i);
}, 180_000);

/** A repository whose pull request into production requires the gate of the GitRepo with the same name. */
async function promotion(world: GiteaStage, name: string) {
  const context = `gate/fleet-default/${name}`;
  const repository = await world.repository(name);
  const { git } = repository;
  await git.commit({ "README.md": "production" }, { branch: "production", parents: [git.head("main")!] });
  await git.commit({ "app/prices.yaml": "tea: 3" }, { message: "Show prices" });
  const sha = git.head("main")!;
  const number = await repository.openPullRequest("main", "Promote", "production");
  const rule = { rule_name: "production", enable_status_check: true, status_check_contexts: [context] };
  await repository.call("POST", "/branch_protections", rule);
  const statuses = () => repository.statuses(sha, context);
  const shows = (text: RegExp) =>
    expect.poll(async () => (await statuses()).at(-1), { timeout: 90_000, interval: 200 }).toMatch(text);
  const setHealthy = (isHealthy: boolean) => world.fleet.setHealthy({ gitRepo: name, path: "app", cluster: "berlin" }, isHealthy);
  return {
    statuses,
    shows,
    merge: () => repository.merge(number),
    deploy: async () => {
      world.fleet.addGitRepo({ name, repo: repository.url, pollingIntervalMs: 1_000 });
      await shows(/^pending Passes by /);
    },
    /** Long enough for Signalman to see both its beginning and its end. */
    dip: async () => {
      setHealthy(false);
      await delay(2_000);
      setHealthy(true);
    },
  };
}
