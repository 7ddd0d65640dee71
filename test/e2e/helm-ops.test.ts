import { execFile } from "node:child_process";
import { resolve } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { ProductProcess } from "../../simulator/product-process.ts";
import { installCrds } from "./servers/control-plane/apply.ts";
import { MirroredObjects } from "./mirrored-objects.ts";
import { ObjectPlayer } from "./object-player.ts";
import { PlayedFleet } from "./played-fleet.ts";
import { PlayedHelmOp } from "./played-helm-op.ts";
import { Stage } from "./stage.ts";
import { until } from "./until.ts";

const root = resolve(import.meta.dirname, "../..");
const namespace = "fleet-default";
const path = `/apis/signalman.dev/v1alpha1/namespaces/${namespace}/notifications`;
const clusters = ["berlin", "lisbon"];

let stage: Stage;
let fleet: PlayedFleet;
let product: ProductProcess;
let mirrored: MirroredObjects;
let helmOp: PlayedHelmOp;

beforeAll(async () => {
  stage = await Stage.start();
  await installCrds(stage.client, [resolve(root, "test/e2e/servers/control-plane/helmop-crd.yaml")]);
  mirrored = new MirroredObjects(stage.client, namespace);
  fleet = new PlayedFleet(mirrored.objects, stage.github);
  for (const name of clusters) fleet.now.addCluster({ name });
  await mirrored.written();
  helmOp = new PlayedHelmOp(new ObjectPlayer(stage.client, 0), { name: "shop", clusters });
  product = stage.startProduct();
  await product.ready();
});
afterAll(async () => {
  fleet?.stop();
  await mirrored?.written();
  const code = await product?.stop();
  await stage?.stop();
  expect(code).toBe(0);
});

const events = ["GitRepoReady", "GitRepoFailed", "GitRepoDegraded", "GitRepoRemoved", "BundleDeployed", "BundleDrifted"] as const;

async function notify(name: string, spec: object): Promise<void> {
  const destinations = [
    { name: "chat", order: "every", events, webhook: { url: `${stage.receiverUrl}/${name}` } },
    { name: "status", github: { commitStatus: { scope: "gitRepo" } } },
  ];
  const timing = { settle: "200ms", errorGrace: "500ms" };
  const object = {
    apiVersion: "signalman.dev/v1alpha1",
    kind: "Notification",
    metadata: { name },
    spec: { ...spec, timing, destinations },
  };
  expect(await stage.client.request("POST", path, { body: object })).toMatchObject({ code: 201 });
}

/** The summaries that a Notification's webhook received, as a chat shows them. */
const summaries = (name: string) =>
  stage.receiver
    .accepted()
    .filter((it) => it.path === `/${name}`)
    .map(({ body }) => (JSON.parse(body) as { data: { summary: string } }).data.summary);

const fail = (why: string): never => {
  throw new Error(why);
};

const explained = async (...args: readonly string[]) => {
  const env = { PATH: process.env["PATH"] ?? "", KUBECONFIG: stage.controlPlane.kubeconfigPath };
  return promisify(execFile)(resolve(root, "bin/signalman"), ["explain", ...args], { env }).then(
    ({ stdout }) => stdout,
    (error: { stdout: string; stderr: string }) => error.stdout + error.stderr,
  );
};

test("a selected HelmOp is reported separately from a same-named GitRepo: deploy, failure, drift, downgrade, removal", async () => {
  await notify("charts", { helmOps: { selector: { matchLabels: { team: "shop" } } } });
  await notify("git", {});
  const sha = await fleet.commit("shop");
  fleet.addGitRepo("shop");
  const ofGit = `fleet-default/shop: ${sha.slice(0, 7)} deployed to 2/2 clusters`;
  await until("the GitRepo is reported to both", () => ["charts", "git"].every((it) => summaries(it).includes(ofGit)));

  const charts = () => summaries("charts").filter((it) => it.startsWith("fleet-default/helmop/shop: "));
  const told = async (summary: string) => {
    await until(summary, () => charts().some((it) => it.includes(summary)) || fail(charts().join("\n")));
  };
  await helmOp.deploy({ version: "1.2.3" });
  await told(": 1.2.3 deployed to 2/2 clusters");
  await helmOp.deploy({ version: "1.3.0-rc.1", error: 'Deployment.apps "web" is invalid' });
  await told("1.3.0-rc.1 failed");
  const failed = await explained(`${namespace}/HelmOps/shop`);
  expect(failed).toMatch(/fleet-default\/helmop\/shop {2}1\.3\.0-rc\.1\n {2}failed on [12] of 2 clusters(?!.* ready)/);
  expect(failed).toContain('shop on berlin: Deployment.apps "web" is invalid');
  await helmOp.deploy({ version: "1.2.4" });
  await told(": 1.2.4 deployed to 2/2 clusters");
  await helmOp.drift();
  await told("bundle shop on lisbon was changed outside git");
  await told("Deployment shop/web differs in spec.replicas");
  await helmOp.deploy({ version: "1.2.3" });
  await until(
    "the older version is reported again",
    () => charts().filter((it) => it.endsWith(" 1.2.3 deployed to 2/2 clusters")).length === 2,
  );
  await helmOp.remove();
  await told(": HelmOp deleted");

  const inOrder = stage.receiver.accepted().flatMap(({ path: at, body }) => {
    const { type, data } = JSON.parse(body) as { type: string; data: { commit: string; gitRepo: { name: string } } };
    return at === "/charts" && data.gitRepo.name === "helmop/shop" && type.startsWith("GitRepo")
      ? [`${type} ${data.commit}`]
      : [];
  });
  expect(inOrder).toEqual([
    "GitRepoReady 1.2.3",
    "GitRepoFailed 1.3.0-rc.1",
    "GitRepoReady 1.2.4",
    "GitRepoDegraded 1.2.4",
    "GitRepoReady 1.2.3",
    "GitRepoRemoved 1.2.3",
  ]);
  const first = stage.receiver.accepted().find((it) => it.body.includes("helmop/shop: 1.2.3 deployed"));
  expect(JSON.parse(first?.body ?? "{}")).toMatchObject({
    data: {
      gitRepo: { namespace, name: "helmop/shop", repo: "https://charts.example.com shop", branch: "", revision: "1.2.3" },
      commit: "1.2.3",
      pullRequests: [],
    },
  });
  // A Notification that does not select HelmOps reports only the GitRepo, and GitHub shows only the GitRepo's status.
  expect(summaries("git").filter((it) => it.includes("helmop"))).toEqual([]);
  expect([...stage.github.latestStatuses("acme/shop", sha).keys()]).toEqual(["fleet/fleet-default/shop"]);
  expect(await explained(`${namespace}/shop`)).toContain(`fleet-default/shop  ${sha}\n  deployed`);
});
