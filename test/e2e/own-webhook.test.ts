import { execFile } from "node:child_process";
import { mkdir, mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import type { ProductProcess } from "../../simulator/product-process.ts";
import { readDocuments, root } from "../repository/docs/markdown.ts";
import { MirroredObjects } from "./mirrored-objects.ts";
import { PlayedFleet } from "./played-fleet.ts";
import { Stage } from "./stage.ts";
import { until } from "./until.ts";

// The guide's files and commands run unchanged, except for the receivers' host, which is on loopback and must be allowed.

const blocks = readDocuments().find((it) => it.file === "docs/guide/own-webhook.md")?.blocks ?? [];
const [storing = "", trying = "", applying = "", asking = ""] = blocks.filter((it) => it.info === "sh").map((it) => it.text);
const tokens = {
  TOKEN: "for-all",
  PAY_USER: "fleet",
  PAY_PASSWORD: "for-pay",
  SHOP_TOKEN: "for-shop",
  SHOP_PROD_TOKEN: "for-shop-prod",
};
const gitRepos = ["shop", "pay", "wiki"];

let stage: Stage;
let fleet: PlayedFleet;
let product: ProductProcess;
let mirrored: MirroredObjects;
const folder = await mkdtemp(join(tmpdir(), "signalman-own-webhook-"));

beforeAll(async () => {
  stage = await Stage.start();
  mirrored = new MirroredObjects(stage.client, "fleet-default");
  fleet = new PlayedFleet(mirrored.objects, stage.github);
  fleet.now.addCluster({ name: "berlin", labels: { env: "prod" } });
  fleet.now.addCluster({ name: "lisbon", labels: { env: "dev" } });
  await mirrored.written();
  product = stage.startProduct("", stage.withOwnRights, { flags: ["--agent-checkin-interval=1m"] });
  await product.ready();
  await mkdir(join(folder, "bin"));
  await symlink(join(root, "bin/signalman"), join(folder, "bin/signalman"));
  for (const { text } of blocks.filter((it) => it.info === "yaml"))
    await writeFile(
      join(folder, `${parse(text).metadata.name}.yaml`),
      text.replaceAll("https://hooks.example.com", stage.receiverUrl),
    );
});
afterAll(async () => {
  fleet?.stop();
  await mirrored?.written();
  await product?.stop();
  await stage?.stop();
  await rm(folder, { recursive: true, force: true });
});

async function shell(commands: string): Promise<string> {
  // If kubectl is not installed, the copy in the API server's folder is used.
  const PATH = [join(folder, "bin"), process.env["KUBEBUILDER_ASSETS"], process.env["PATH"]].join(delimiter);
  const env = { ...process.env, ...tokens, PATH, KUBECONFIG: stage.controlPlane.kubeconfigPath };
  return (await promisify(execFile)("sh", ["-eu", "-c", commands], { cwd: folder, env })).stdout;
}

let read = 0;

/** Waits for as many further requests as are expected, and compares their paths, tokens and bodies. */
async function expectRequests(expected: readonly string[]): Promise<void> {
  await until("the requests have come", () => stage.receiver.accepted().length >= read + expected.length, 420_000);
  const requests = stage.receiver.accepted().slice(read);
  read += requests.length;
  for (const { path, headers } of requests)
    expect([headers["authorization"], headers["content-type"]]).toEqual(
      path === "/pay"
        ? [`Basic ${btoa("fleet:for-pay")}`, "text/plain; charset=utf-8"]
        : [`Bearer for-${path.slice(1)}`, "application/json"],
    );
  const told = requests.map(({ path, body }) => {
    if (path === "/pay")
      return [path, /^\w+(?=: )/.exec(body), /\bpay\b/.exec(body), /berlin|lisbon/.exec(body)].filter(Boolean).join(" ");
    const { event, gitRepo, cluster, kind, stage: name } = JSON.parse(body) as Record<string, string>;
    return [path, event, gitRepo, cluster, kind && `${kind} in ${name}`].filter(Boolean).join(" ");
  });
  expect(told.sort()).toEqual(expected.toSorted());
}

test("each receiver of the guide gets exactly its own requests, with its own credentials", { timeout: 600_000 }, async () => {
  await shell(storing);
  await shell(trying.replace("signalman send", "$& --allow-egress 127.0.0.1"));
  read = stage.receiver.accepted().length;
  expect(stage.receiver.accepted().map((it) => it.path)).toEqual(["/all", "/pay", "/shop-prod", "/shop"]);
  await shell(applying);

  for (const name of gitRepos) {
    await fleet.commit(name);
    fleet.addGitRepo(name);
  }
  await expectRequests([
    "/all GitRepoAdded wiki",
    "/pay GitRepoAdded pay",
    "/shop GitRepoAdded shop",
    "/all GitRepoReady wiki",
    "/pay GitRepoReady pay",
    "/shop GitRepoReady shop",
    "/shop-prod GitRepoReady in prod",
  ]);

  await fleet.commit("shop", { kind: "applyFails", message: "field is immutable" });
  fleet.now.setWhole({ gitRepo: "pay", path: "app", cluster: "berlin" }, false);
  fleet.now.setWhole({ gitRepo: "wiki", path: "app", cluster: "lisbon" }, false);
  await expectRequests([
    "/all BundleDrifted wiki lisbon",
    "/pay BundleDrifted pay berlin",
    "/shop BundleFailed shop lisbon",
    "/shop-prod BundleFailed in prod",
  ]);

  fleet.now.setClusterAway("berlin", 3_600_000);
  await expectRequests(["/all ClusterOffline berlin"]);

  const explained = await shell(asking);
  expect(explained).toMatch(/events .* ClusterNotification hook: spec.destinations\[0\].events/);
  expect(explained).toMatch(/webhook.url .*\/shop-prod +Notification fleet-default\/hook-shop: spec.targets\[0\]/);
  await expectRequests([]);
});
