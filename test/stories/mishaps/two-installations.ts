import { expect, onTestFinished, test } from "vitest";
import { treeOfFiles, workload } from "../../../simulator/world/fleet-tree-of-files.ts";
import type { FleetTree } from "../../../simulator/world/fleet-content.ts";
import { VirtualClock } from "../../../src/clock/virtual-clock.ts";
import { rememberRanges, type StartHost } from "../pull-requests/play-virtually.ts";
import { VirtualStage } from "../pull-requests/virtual-stage.ts";

const [deploysMs, failsMs] = [120_000, 1_200_000];
const place = { gitRepo: "shop", path: "shop", cluster: "c1" };

/** Two management clusters without a name follow one repository with the same GitRepo name, and use one token. */
async function startTwo(startHost: StartHost, { order = "latest", commitStatus = {} } = {}) {
  const clocks = [0, 1].map(() => new VirtualClock(Date.UTC(2026, 10, 23, 12)));
  const host = await startHost(() => clocks[0]!.now());
  rememberRanges(host.git);
  const served = { host, heads: new Map<string, string>(), trees: new Map<string, FleetTree>(), tags: new Map<string, string>() };
  const push = async (version: number) => {
    await host.git.commit(
      { "shop/fleet.yaml": "{}\n", "shop/main.yaml": workload("main", `acme/shop:${version}`) },
      { message: "Bump" },
    );
    await host.push();
    const sha = host.git.head("main")!;
    served.trees.set(sha, treeOfFiles(await host.git.files(sha), { showsManifests: true }));
    served.heads.set("main", sha);
    return sha;
  };
  await push(1);
  const account = host.name === "github" ? {} : { apiUrl: host.apiUrl, auth: { tokenSecretRef: { name: "team", key: "token" } } };
  const stages = clocks.map((clock, index) => new VirtualStage({ clock, host, seed: 1, cluster: `cluster-${index}` }));
  onTestFinished(async () => {
    for (const stage of stages) stage.stop();
    await host.close();
  });
  const addGitRepo = (stage: VirtualStage) => stage.fleet.addGitRepo({ name: "shop", repo: host.url, paths: ["shop"] });
  for (const stage of stages) {
    stage.fleet.serve(served);
    addGitRepo(stage);
    await stage.rest();
    await stage.notify("team", { destinations: [{ name: "status", order, [host.name]: { ...account, commitStatus } }] });
  }
  const [east, west] = stages as [VirtualStage, VirtualStage];
  const stateOf = async (sha: string) => [...(await host.statuses(sha)).values()].map((it) => it.state).join();
  return { east, west, push, addGitRepo, stateOf };
}

function getFailing(stage: VirtualStage) {
  return stage.reports.get("team")?.failing ?? null;
}

/** The commit never becomes ready on one of the installation's clusters. */
async function failRollout(stage: VirtualStage, sha: string): Promise<void> {
  while (stage.fleet.runs(place.cluster, place.gitRepo).get(place.path)?.sha !== sha) await stage.pass(1_000);
  stage.fleet.setHealthy(place, false);
  await stage.pass(failsMs);
}

async function recover(stage: VirtualStage): Promise<void> {
  stage.fleet.setHealthy(place, true);
  await stage.pass(failsMs);
}

/** Each installation has its own clock, so a test decides which of them acts first. */
export function testTwoInstallations(startHost: StartHost): void {
  async function startWithFailure(options = {}) {
    const it = await startTwo(startHost, options);
    const sha = await it.push(2);
    await failRollout(it.east, sha);
    expect(await it.stateOf(sha)).toBe("failure");
    return { ...it, sha };
  }

  test.each([
    ["the default link", {}],
    ["scope: gitRepo", { scope: "gitRepo" }],
    ["a link with a fragment", { targetUrl: "https://example.com/apps#shop" }],
    ["a link that is too long for GitLab", { targetUrl: `https://example.com/${"a".repeat(230)}` }],
    ["a gate", { healthyFor: "1m" }],
  ])("with %s, a success waits until the other installation has recovered", async (_, commitStatus) => {
    const { east, west, push, stateOf } = await startTwo(startHost, { commitStatus });
    const sha = await push(2);
    await failRollout(east, sha);
    const before = await stateOf(sha);
    expect(before).toMatch(/failure|pending/);
    await west.pass(failsMs);
    expect(await stateOf(sha)).toBe(before);
    expect(getFailing(west)).toEqual({ code: "OtherWriter", message: expect.stringContaining('"name"') as string });
    await west.restart();
    expect([await stateOf(sha), getFailing(west)?.code]).toEqual([before, "OtherWriter"]);
    await recover(east);
    await west.pass(failsMs);
    expect([await stateOf(sha), getFailing(east), getFailing(west)]).toEqual(["success", null, null]);
  });

  test("a success does not replace a pending status, and the slower installation posts it", async () => {
    const { east, west, push, stateOf } = await startTwo(startHost);
    east.fleet.setClusterOnline("c1", false);
    const sha = await push(2);
    await east.pass(deploysMs);
    await west.pass(deploysMs);
    expect([await stateOf(sha), getFailing(west)?.code]).toEqual(["pending", "OtherWriter"]);
    east.fleet.setClusterOnline("c1", true);
    await east.pass(failsMs);
    expect(await stateOf(sha)).toBe("success");
  });

  test("if both fail, the commit is red until both have recovered", async () => {
    const { east, west, sha, stateOf } = await startWithFailure();
    await failRollout(west, sha);
    await recover(west);
    expect(await stateOf(sha)).toBe("failure");
    await recover(east);
    expect(await stateOf(sha)).toBe("success");
  });

  test.each(["latest", "every"])("with order: %s, a blocked success delays no later commit", async (order) => {
    const { west, sha, push, stateOf } = await startWithFailure({ order });
    await west.pass(failsMs);
    const next = await push(3);
    await west.pass(deploysMs);
    expect([await stateOf(sha), await stateOf(next)]).toEqual(["failure", "success"]);
  });

  test("a blocked success costs one read in five minutes, and no write", async () => {
    const { west } = await startWithFailure();
    await west.pass(failsMs);
    const before = west.requests;
    await west.pass(3_600_000);
    const requests = west.requested.slice(before).filter((it) => it.includes("/status"));
    expect(requests.map((it) => it.split(" ")[0])).toEqual(Array<string>(12).fill("GET"));
  });

  test.each<[string, (it: Awaited<ReturnType<typeof startWithFailure>>) => Promise<void>]>([
    ["a restart", ({ east }) => east.restart()],
    [
      "a reinstall",
      async ({ east }) => {
        east.loaded = () => [];
        await east.restart(failsMs);
      },
    ],
    [
      "a recreated GitRepo",
      async ({ east, addGitRepo }) => {
        east.fleet.removeGitRepo("shop");
        await east.rest();
        addGitRepo(east);
        await east.rest();
      },
    ],
  ])("after %s, an installation replaces its own failure", async (_, disturb) => {
    const it = await startWithFailure();
    await disturb(it);
    await recover(it.east);
    expect([await it.stateOf(it.sha), getFailing(it.east)]).toEqual(["success", null]);
  });
}
