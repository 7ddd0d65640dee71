import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { startGitHubApi } from "../../simulator/faces/github-api.ts";
import { startKubernetesApi } from "../../simulator/faces/kubernetes-api.ts";
import { Fleet } from "../../simulator/world/fleet.ts";
import type { FleetTree } from "../../simulator/world/fleet-content.ts";
import { fleetObjectsIn } from "../../simulator/world/fleet-objects.ts";
import { fastTimings } from "../../simulator/world/fleet-timings.ts";
import { createGitHubWorld } from "../../simulator/world/github.ts";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { KubernetesObjects } from "../../simulator/world/kubernetes-objects.ts";
import { seededRandom } from "../../simulator/world/seeded-random.ts";
import { simulatedGitLab } from "./contract/host-under-test.ts";
import { startProduct } from "./product.ts";
import { until } from "./until.ts";

const now = () => Date.now();
const repo = "git@127.0.0.1:acme/team/shop.git";
const [platform, tenant] = ["fleet-default", "team-a"];

/** Starts the product with a simulated API server. Signalman's own GitHub is on a different host from the repository. */
async function startOn(objects: KubernetesObjects): Promise<void> {
  const api = await startKubernetesApi(objects, { now });
  const github = await startGitHubApi(createGitHubWorld({ now }));
  const folder = await mkdtemp(join(tmpdir(), "signalman-e2e-"));
  const kubeconfigPath = join(folder, "kubeconfig");
  await writeFile(kubeconfigPath, api.kubeconfig, { mode: 0o600 });
  const gitHubUrl = github.url.replace("127.0.0.1", "localhost");
  const env = { REPOSITORY_POLICY: `${tenant}=acme/team/shop` };
  const product = startProduct({ kubeconfigPath, gitHubUrl, gitHubToken: "unused", podUid: "", env });
  onTestFinished(async () => {
    await product.stop();
    await Promise.all([api.close(), github.close(), rm(folder, { recursive: true })]);
  });
  await product.ready();
}

test("a tenant's apiUrl under the host's name is used only for that tenant's history queries", async () => {
  const [real, ofTenant] = [await simulatedGitLab(), await simulatedGitLab()];
  onTestFinished(async () => void (await Promise.all([real.close(), ofTenant.close()])));
  const objects = new KubernetesObjects({ nowMs: now() });
  for (const name of [platform, tenant, "signalman"]) objects.create(kinds.namespace, { metadata: { name } }, { nowMs: now() });
  const trees = new Map<string, FleetTree>();
  const git = { head: () => [...trees.keys()].at(-1) ?? null, tree: (_: string, sha: string) => trees.get(sha) ?? null };
  const random = seededRandom(7);
  const fleet = new Fleet({ startMs: now(), timings: fastTimings, objects: fleetObjectsIn(objects, now), random, git });
  const timer = setInterval(() => fleet.advance(now()), 20);
  onTestFinished(() => clearInterval(timer));
  const push = async (manifest: string) => {
    const sha = await real.git.commit({ "app/n.yaml": manifest });
    trees.set(sha, new Map([["app", { manifest, outcome: { kind: "ok" } }]]));
    return sha;
  };
  const report = (namespace: string, { apiUrl, tokens }: typeof real) => {
    const secret = {
      metadata: { name: "git", labels: { "signalman.dev/secret": "true" } },
      data: { token: btoa(tokens.signalman) },
    };
    const gitlab = { apiUrl, auth: { tokenSecretRef: { name: "git", key: "token" } }, commitStatus: {} };
    const spec = { timing: { settle: "100ms" }, destinations: [{ name: "status", gitlab }] };
    objects.create(kinds.secret, secret, { nowMs: now(), namespace });
    objects.create(kinds.notification, { metadata: { name: "git" }, spec }, { nowMs: now(), namespace });
    fleet.addCluster({ namespace, name: namespace, labels: {} });
    fleet.addGitRepo({ namespace, name: "shop", repo, pollingIntervalMs: 1_000 });
  };
  const conditions = (namespace: string) => JSON.stringify(objects.read(kinds.notification, { namespace, name: "git" }).status);
  const isDeployed = (sha: string) =>
    real.project.jobs.some((it) => it.sha === sha && it.name === `fleet/${platform}/shop` && it.status === "success");

  await startOn(objects);
  const first = await push("one");
  // The tenant comes first, so its account is the first one that Signalman sees for the repository.
  report(tenant, ofTenant);
  await until("the tenant's Notification is taken", () => conditions(tenant).includes("Ready"));
  report(platform, real);
  await until("the first commit is reported", () => isDeployed(first));
  const second = await push("two");
  // The tenant's server does not have the commits. A stream that trusted its response would wait for five minutes.
  await until("the second commit is reported", () => isDeployed(second));
  expect(conditions(platform)).not.toContain('"False"');
});
