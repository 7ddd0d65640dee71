import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { until } from "../e2e/until.ts";
import { namespace, rolledOut, shell } from "./cluster.ts";
import { Reader } from "./reader.ts";
import { isKnown, latest } from "./releases.ts";
import { Stage } from "./stage.ts";

const page = "docs/guide/upgrading.md";
let stage: Stage;
let folder: string;

beforeAll(async () => {
  stage = await Stage.start();
  folder = await mkdtemp(join(tmpdir(), "signalman-released-"));
});

afterAll(async () => {
  await stage?.stop();
  await rm(folder, { recursive: true, force: true });
});

const comments = (number: number) => stage.github.comments("acme/shop", number).map(({ body }) => body);

/** Merges a pull request, and waits for its status and its comment. */
async function merge(number: number, text = "Deployed to 2/2 clusters"): Promise<void> {
  const sha = await stage.fleet.commit("shop");
  stage.fleet.pullRequest("shop", { number, sha });
  await until("the status is green", () => stage.status("shop", sha) === `success ${text}`);
  await until("the pull request has its comment", () => comments(number).join().includes("✅"));
}

/** What the recommended settings could change in the cluster. */
async function settings() {
  const ours = "--all-namespaces --selector=app.kubernetes.io/name=signalman";
  const binding = '{range .items[*]}{.metadata.namespace}/{.metadata.name} {.subjects[*].name}{"\\n"}{end}';
  return {
    bindings: await shell(`kubectl get rolebindings,clusterrolebindings ${ours} --output=jsonpath='${binding}'`),
    flags: await shell(`kubectl get deployments ${ours} --output=jsonpath={..args}`),
    notification: await shell("kubectl get clusternotification deployments --output=jsonpath={.spec}"),
  };
}

test.skipIf(!isKnown)("the latest release, installed by its own README, keeps its settings in an upgrade", async () => {
  const readme = new Reader("README.md", "Install", { GITHUB_API_URL: stage.gitHubUrl });
  await readme.runs("docker build");
  await readme.runs("bin/signalman setup");
  await shell(`git archive ${latest} README.md deploy | tar --extract --directory=${folder}`);
  const [install = "false"] = /^helm upgrade --install[^`]+/m.exec(await readFile(join(folder, "README.md"), "utf8")) ?? [];
  await shell(`cd ${folder} && ${install.trim()} --set image.tag=release-${latest}`);
  await stage.fleet.commit("shop");
  stage.github.install("acme/shop");
  stage.fleet.addGitRepo("shop");
  await merge(1);
  const before = { settings: await settings(), comments: comments(1) };
  expect(before.settings.bindings).toContain("system:authenticated");

  await new Reader(page, "Upgrade and roll back", { TAG: "0.1.0" }).runs("helm upgrade");
  await shell(rolledOut);
  expect(await shell(`kubectl get deployment signalman --namespace=${namespace} --output=jsonpath={..image}`)).toContain(
    ":0.1.0",
  );
  await merge(2);
  expect({ settings: await settings(), comments: comments(1) }).toEqual(before);
});

test.skipIf(!isKnown)("it can then switch to the recommended settings", async () => {
  const before = await settings();
  const guide = new Reader(page, "Switch to the recommended settings");
  expect(await guide.runs("recommended=byApp")).not.toContain("override");
  guide.isDone();
  await shell(rolledOut);
  await merge(3, "shop deployed to 2/2 clusters");
  const after = await settings();
  expect(after.bindings).not.toContain("system:authenticated");
  expect(after.flags).toContain("--require-secret-label");
  expect(after.notification).toBe(before.notification.replace('"commitStatus":{}', '"commitStatus":{"scope":"apps"}'));
  expect([1, 2, 3].map((it) => comments(it).length)).toEqual([1, 1, 1]);
  expect(stage.github.violations).toEqual([]);
});
