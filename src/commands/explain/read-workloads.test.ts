import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type DemoWorld, demoNames, startDemoWorld } from "../../../simulator/demo-world.ts";
import { type DownstreamApi, downstreamToken, startDownstreamApi } from "../../../simulator/faces/downstream-api.ts";
import { workload } from "../../../simulator/world/fleet-tree-of-files.ts";
import { runCommand } from "../../../test/repository/docs/run-command.ts";
import { rancherIdLabel } from "../../core/workloads/access.ts";
import { explainCommand } from "../explain.ts";

let world: DemoWorld;
let downstream: DownstreamApi;
let folder: string;
beforeAll(async () => {
  let nowMs = Date.now() - 60_000;
  world = await startDemoWorld({ now: () => nowMs });
  downstream = await startDownstreamApi(world.fleet);
  folder = await mkdtemp(join(tmpdir(), "signalman-workloads-"));
  await writeFile(join(folder, "management"), world.kubeconfig);
  await world.push({ "web/deployment.yaml": workload("web", "shop:2.4.l") }, { message: "Typo" });
  for (const name of demoNames.clusters) world.fleet.setClusterLabels(name, { [rancherIdLabel]: name });
  world.act((fleet) => fleet.addGitRepo({ name: "shop", repo: demoNames.repo }));
  nowMs += 60_000;
  world.act(() => {});
});
afterAll(() => Promise.all([world.close(), downstream.close(), rm(folder, { recursive: true })]));

const workspace = "--workload-workspace=fleet-default";
const cause = "web: image shop:2.4.l cannot be pulled: not found";

async function explained(...flags: readonly string[]): Promise<string> {
  const { stdout, stderr } = await runCommand(explainCommand, [
    `--kubeconfig=${join(folder, "management")}`,
    "fleet-default/shop",
    ...flags,
  ]);
  return stdout + stderr;
}

async function fileWith(text: string): Promise<string> {
  await writeFile(join(folder, "access"), text);
  return join(folder, "access");
}

const throughRancher = async (token: string, url = downstream.url) =>
  explained(workspace, `--rancher-url=${url}`, `--rancher-token-file=${await fileWith(token)}`);
const withKubeconfig = async (text: string, named = workspace) =>
  explained(named, `--workload-kubeconfig=${await fileWith(text)}`);

test("it is off by default, and Rancher's URL alone gives a link", async () => {
  expect(await explained()).not.toMatch(/seen on|be read|Rancher/);
  expect(await explained("--rancher-url=https://rancher.test/")).toMatch(
    /in Rancher: https:\/\/rancher.test\/dashboard\/c\/berlin\/explorer\/apps.deployment\/shop\/web\n$/,
  );
});

test("the URL and the token can be pasted without editing", async () => {
  const text = await throughRancher(`\uFEFFBearer ${downstreamToken}\r\n`, `${downstream.url}/dashboard/home`);
  expect(text).toContain(`${cause} (seen on berlin)`);
});

test("a kubeconfig may cover only some clusters", async () => {
  const whole = JSON.parse(downstream.kubeconfig) as { contexts: unknown[] };
  const text = await withKubeconfig(JSON.stringify({ ...whole, contexts: whole.contexts.slice(-1), "current-context": "tokyo" }));
  expect(text).toContain(`${cause} (seen on tokyo)`);
  expect(text).toContain(
    "Cluster berlin could not be read: the kubeconfig has no context for this cluster. Add a context named fleet-default/berlin or berlin.",
  );
});

test.each([
  [() => throughRancher("token-old:void"), /Cluster tokyo could not be read: .*Unauthorized. Renew the token/],
  [() => throughRancher("\n"), /does not contain a valid token/],
  [() => explained(workspace, `--workload-kubeconfig=${folder}/none`), /none does not exist/],
  [() => withKubeconfig(`users: [{ token: ${downstreamToken}`), /is not a valid kubeconfig/],
  [() => withKubeconfig(downstream.kubeconfig, "--workload-workspace=team-a"), /workspace fleet-default are not read/],
])("it shows why a cluster could not be read, and keeps Fleet's text: %#", async (run, reason) => {
  const text = await run();
  expect(text).toMatch(reason);
  expect(text).toContain("Deployment shop/web: Replicas: 0/1");
  expect(text).not.toContain(downstreamToken);
});

test.each([
  [["--workload-kubeconfig=a"], "requires at least one workspace"],
  [[workspace], "requires access to the downstream clusters"],
  [[workspace, "--rancher-token-file=a"], "requires the Rancher URL"],
  [[workspace, "--rancher-token-file=a", "--workload-kubeconfig=a"], "Set only one of them"],
  [["--rancher-url=http://rancher.test"], "Use https://"],
])("%j is rejected", async (flags, remedy) => {
  expect(await explained(...flags)).toContain(remedy);
});
