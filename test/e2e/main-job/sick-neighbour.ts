import { execFile } from "node:child_process";
import { promisify } from "node:util";
import type { ExpectStatic } from "vitest";
import { workload } from "../../../simulator/world/fleet-tree-of-files.ts";
import type { GiteaStage } from "../gitea-stage.ts";
import { patienceMs } from "../../patience.ts";

const soon = { timeout: patienceMs, interval: 200 };

/**
 * Changes cart while wiki, in the same GitRepo, is Modified. The status for the whole GitRepo shows that wiki stays unhealthy.
 */
export async function playSickNeighbour(world: GiteaStage, expect: ExpectStatic): Promise<void> {
  const [own, whole] = ["fleet/fleet-default/duo", "whole/duo"];
  const app = (name: string, version: string) => ({ [`apps/${name}/web.yaml`]: workload(name, `acme/${name}:${version}`) });
  const folders = { "apps/cart/fleet.yaml": "", "apps/wiki/fleet.yaml": "" };
  const duo = await world.repository("duo", { ...folders, ...app("cart", "1.0.0"), ...app("wiki", "2.0.0") });
  const has = (sha: string, context: string, text: RegExp) =>
    expect.poll(async () => (await duo.statuses(sha, context)).at(-1), soon).toMatch(text);
  const wait = async (sha: string) => {
    const host = ["--git-host=gitea", `--api-url=${world.gitea.url}`, "--repository=acme/duo"];
    const env = { PATH: process.env["PATH"], GIT_HOST_TOKEN: world.gitea.tokens.signalman };
    const args = ["wait", ...host, `--commit=${sha}`, `--context=${own}`, "--timeout=1m"];
    return (await promisify(execFile)("bin/signalman", args, { env })).stdout;
  };
  const destinations = [
    { name: "status", gitea: { ...world.account(), commitStatus: {} } },
    { name: "whole", gitea: { ...world.account(), commitStatus: { scope: "gitRepo", context: whole } } },
  ];
  // A Modified app fails only after errorGrace.
  await world.notify("duo", { gitRepos: { names: ["duo"] }, timing: { settle: "500ms", errorGrace: "10s" }, destinations });
  await expect.poll(() => world.condition("duo", "Ready"), soon).toMatch(/^True/);
  world.fleet.addGitRepo({ name: "duo", repo: duo.url, pollingIntervalMs: 1_000 });
  const first = duo.git.head("main")!;
  for (const context of [own, whole]) await has(first, context, /^success/);
  world.fleet.setWhole({ gitRepo: "duo", path: "apps/wiki", cluster: "berlin" }, false);
  await has(first, whole, /^failure .*wiki/);

  const head = await duo.git.commit(app("cart", "1.1.0"), { branch: "cart", parents: [first] });
  const merged = await duo.merge(await duo.openPullRequest("cart", "Cart"));
  await has(merged, whole, /^failure .*wiki/);
  for (const sha of [merged, head]) await has(sha, own, /^success cart 1\.1\.0 deployed to 2\/2 clusters$/);
  expect(await wait(merged)).toContain("cart 1.1.0 deployed");

  const pushed = await duo.git.commit(app("cart", "1.2.0"));
  await duo.push();
  await has(pushed, own, /^success cart 1\.2\.0 deployed to 2\/2 clusters$/);
  expect(await wait(pushed)).toContain("cart 1.2.0 deployed");

  const broken = await duo.git.commit({ ...app("cart", "1.3.0"), "apps/cart/more.yaml": "selector: changed" });
  await duo.push();
  await has(broken, own, /^failure cart 1\.3\.0 failed on 2\/2 clusters: .*field is immutable/);
  await expect(wait(broken)).rejects.toMatchObject({ code: 1 });
  for (const sha of [merged, pushed]) expect((await duo.statuses(sha, own)).join("\n")).not.toMatch(/^(failure|error)/m);
}
