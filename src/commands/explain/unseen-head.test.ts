import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, onTestFinished, test } from "vitest";
import { gitRepo } from "../../../bench/rollout-objects.ts";
import { gitHubUnderTest, type GitHubUnderTest } from "../../../simulator/faces/github-api-under-test.ts";
import { type KubernetesApi, startKubernetesApi } from "../../../simulator/faces/kubernetes-api.ts";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { KubernetesObjects } from "../../../simulator/world/kubernetes-objects.ts";
import { runCommand } from "../../../test/repository/docs/run-command.ts";
import { explainCommand } from "../explain.ts";
import { holdDeadlines } from "../../../test/hold-deadlines.ts";
import type { VirtualClock } from "../../clock/virtual-clock.ts";

const place = { nowMs: 0, namespace: "fleet-default" };
let folder: string;
let objects: KubernetesObjects;
let kubernetes: KubernetesApi;
let github: GitHubUnderTest;
let deadlines: VirtualClock;
beforeEach(async () => {
  deadlines = holdDeadlines();
  folder = await mkdtemp(join(tmpdir(), "signalman-unseen-"));
  objects = new KubernetesObjects({ nowMs: 0 });
  objects.create(kinds.namespace, { metadata: { name: place.namespace } }, { nowMs: 0 });
  kubernetes = await startKubernetesApi(objects, { now: () => 0 });
  await writeFile(join(folder, "kubeconfig"), kubernetes.kubeconfig);
  github = await gitHubUnderTest();
});
afterEach(async () => {
  await Promise.all([kubernetes.close(), github.close(), rm(folder, { recursive: true, force: true })]);
});

/** Fleet has the first commit. */
function addGitRepo(more: object = {}): void {
  const { status, ...shop } = gitRepo({ gitRepo: "shop", commit: github.first, repo: "", clusters: [] });
  const spec = { repo: `${github.url}/acme/shop.git`, branch: "main", pollingInterval: "48h", ...more };
  const made = objects.create(kinds.gitRepo, { ...shop, spec }, place);
  objects.replace(kinds.gitRepo, { ...made, status }, { nowMs: 0, subresource: "status" });
}

const push = async () => await github.shop.git.commit({ "fleet.yaml": "two" }, { message: "Unseen" });
const tokenFor = (url: string) => ({ GITHUB_TOKEN: "ada-token", GITHUB_API_URL: url });
const explained = async (env: Readonly<Record<string, string>> = {}, ...args: readonly string[]) =>
  await runCommand(explainCommand, ["fleet-default/shop", `--kubeconfig=${join(folder, "kubeconfig")}`, ...args], "", env);

test("explain names a head that Fleet has not picked up, and describes how Fleet polls", async () => {
  addGitRepo();
  const before = await explained(tokenFor(github.url));
  expect(before.stdout).not.toContain("behind");
  const head = await push();
  const { stdout, exitCode } = await explained(tokenFor(github.url));
  expect(stdout).toContain(
    `\nFleet is behind main: it has not picked up the latest commit, ${head}.\n  Fleet polls every 2 d and last polled `,
  );
  expect(exitCode).toBe(before.exitCode);
  expect(JSON.parse((await explained(tokenFor(github.url), "--output=json")).stdout)).toMatchObject({ behind: { head } });
});

test("it does not query the host if the given policy has no grant for the repository", async () => {
  addGitRepo();
  const head = await push();
  const withGrant = async (to: string) => await explained(tokenFor(github.url), `--repository-policy=fleet-default=${to}`);
  expect((await withGrant("acme/shop")).stdout).toContain(head);
  expect((await withGrant("acme/other")).stdout).not.toContain(head);
});

test("it queries the host with the account of a Notification", async () => {
  addGitRepo({ disablePolling: true });
  objects.create(
    kinds.secret,
    { metadata: { name: "github", labels: { "signalman.dev/secret": "true" } }, data: { token: btoa("ada-token") } },
    place,
  );
  const account = { apiUrl: github.url, auth: { tokenSecretRef: { name: "github", key: "token" } } };
  const destinations = [{ name: "status", github: { ...account, commitStatus: {} } }];
  objects.create(kinds.notification, { metadata: { name: "own" }, spec: { destinations } }, place);
  const head = await push();
  expect((await explained({}, "--allow-egress=127.0.0.0/8")).stdout).toContain(`${head}.\n  Polling is disabled`);
});

test.each([{ paused: true }, { revision: "v1" }])("a GitRepo with %j is not behind", async (spec) => {
  addGitRepo(spec);
  await push();
  expect((await explained(tokenFor(github.url))).stdout).not.toContain("behind");
});

test("it prints the rest if the token is wrong, a variable is invalid, or the host does not respond", async () => {
  const silent = createServer(() => deadlines.moveTo(5_001));
  await new Promise<void>((resolve) => silent.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => silent.close().closeAllConnections());
  const url = `http://127.0.0.1:${(silent.address() as AddressInfo).port}`;
  addGitRepo();
  await push();
  const plain = await explained();
  expect(await explained({ ...tokenFor(github.url), GITHUB_TOKEN: "wrong" })).toEqual(plain);
  expect(await explained({ APP_ID: "com.example.shop" })).toEqual({
    ...plain,
    stderr: expect.stringMatching(/skipping the check.*APP_ID/) as unknown,
  });
  expect(await explained(tokenFor(url))).toEqual(plain);
});
