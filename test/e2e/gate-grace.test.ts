import { setTimeout as delay } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { GiteaStage } from "./gitea-stage.ts";

const commitStatus = { healthyFor: "20s", unreadyGrace: "1m" };
/** A bundle's deadline starts anew only after 15 healthy seconds. Signalman may see their beginning late. */
const healedMs = 20_000;

test("with unreadyGrace, Gitea merges a commit that has dips, and refuses one in a crash loop", async () => {
  const world = await GiteaStage.start({ berlin: {} });
  onTestFinished(() => world.stop());
  const product = world.stage.startProduct("pod-1");
  onTestFinished(() => product.kill());
  const [scaled, crashing] = [await promotion(world, "scaled"), await promotion(world, "crashing")];
  await product.ready();
  const destinations = [{ name: "gate", gitea: { ...world.account(), commitStatus } }];
  const notify = (name: string, timing: object) => world.notify(name, { gitRepos: { names: [name] }, timing, destinations });
  // With this deadline, a dip is over after 10 healthy seconds.
  await notify("scaled", { settle: "500ms", notReadyDeadline: "10s" });
  await notify("crashing", { settle: "500ms" });
  await Promise.all([scaled.deploy(), crashing.deploy()]);

  const loop = async () => {
    // The dips stay within the grace, and the healthy rounds add up to the gate's time and a check-in.
    for (let round = 0; round < 6; round += 1) {
      await crashing.dip(1_000);
      await delay(4_500);
    }
    crashing.setHealthy(false);
  };
  const scale = async () => {
    await delay(healedMs);
    await scaled.dip(2_000);
    await Promise.all([scaled.shows(/^success/), delay(healedMs)]);
    await scaled.dip(2_000);
  };
  await Promise.all([loop(), scale()]);

  // Neither dip has started the time again, or taken the success back.
  expect((await scaled.statuses()).filter((it) => !/^pending Passes (once|by .*\)$)/.test(it))).toEqual([
    "success Healthy for 20s on 1/1 clusters",
  ]);
  expect((await scaled.statuses()).at(-1)).toMatch(/^success/);
  await scaled.merge();
  expect((await crashing.statuses()).filter((it) => it.startsWith("success"))).toEqual([]);
  await expect(crashing.merge()).rejects.toThrow(/405.*status checks/i);
}, 300_000);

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
    setHealthy,
    merge: () => repository.merge(number),
    deploy: async () => {
      world.fleet.addGitRepo({ name, repo: repository.url, pollingIntervalMs: 1_000 });
      await shows(/^pending Passes by /);
    },
    dip: async (ms: number) => {
      setHealthy(false);
      await delay(ms);
      setHealthy(true);
    },
  };
}
