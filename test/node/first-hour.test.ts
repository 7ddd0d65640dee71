import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { startBoard } from "../../src/commands/board/start-board.ts";
import { readSettings } from "../../src/settings/settings.ts";
import { readDocuments } from "../repository/docs/markdown.ts";
import { until } from "../e2e/until.ts";
import { namespace, refusal, shell, workspace } from "./cluster.ts";
import { backUp, restore } from "./rancher-backup.ts";
import { Reader } from "./reader.ts";
import { Stage } from "./stage.ts";

const file = "docs/guide/first-hour.md";
const blocks = readDocuments().find((it) => it.file === file)?.blocks ?? [];
const [shownStatus, shownMessage] = blocks.filter(({ info }) => info === "text").map(({ text }) => text);
const rancher = new Reader("docs/guide/rancher.md", "Rancher");

let stage: Stage;
let page: Reader;
let folder: string;
/** The kubeconfig of a member of the team in rancher.md, who has no permissions at first. */
let tenant: string;
let firstCommit: string;
beforeAll(async () => {
  stage = await Stage.start();
  await stage.fleet.commit("shop");
  stage.fleet.addGitRepo("shop");
  page = new Reader(file, "The first hour", { GITHUB_API_URL: stage.gitHubUrl, SLACK_URL: `${stage.receiverUrl}/slack` });
  folder = await mkdtemp(join(tmpdir(), "signalman-tenant-"));
  tenant = join(folder, "kubeconfig");
  const kubeconfig = parseDocument(await readFile(process.env["KUBECONFIG"] ?? "", "utf8"));
  kubeconfig.setIn(["users", 0, "user", "as"], "tenant");
  kubeconfig.setIn(["users", 0, "user", "as-groups"], ["shop-team"]);
  await writeFile(tenant, String(kubeconfig));
});
afterAll(async () => {
  await stage?.stop();
  await rm(folder, { recursive: true, force: true });
});

const comments = (number: number) => stage.github.comments("acme/shop", number).map(({ body }) => body);
const chat = () => stage.receiver.accepted().map(({ body }) => body);

/** Merges a pull request, and waits for its comment and for the status that the page shows. */
async function merge(number: number): Promise<string> {
  const sha = await stage.fleet.commit("shop");
  stage.fleet.pullRequest("shop", { number, sha });
  await until("the status is green", () => stage.status("shop", sha) === `success ${shownStatus}`);
  await until("the pull request has its comment", () => comments(number).join().includes("is deployed"));
  return sha;
}

test("the page leads from the README's install to a status and a comment", async () => {
  const readme = new Reader("README.md", "Install", { GITHUB_API_URL: stage.gitHubUrl });
  await readme.runs("docker build");
  await readme.runs("bin/signalman setup");
  stage.github.install("acme/shop");
  await readme.runs("helm upgrade --install");
  // release.test.ts follows the page's own install.
  for (const command of ["npm run demo", "npm install", "signalman setup", "helm upgrade"]) page.skips(command);
  await page.runs("kubectl wait");
  firstCommit = await merge(1);
  expect(await page.runs("signalman explain")).toContain(firstCommit.slice(0, 7));
});

test("it continues to a Slack message, with a tenant's permissions for the Notification", async () => {
  await page.runs("kubectl create secret");
  expect(await refusal(`KUBECONFIG=${tenant} kubectl create -f docs/recipes/slack.yaml`)).toContain("Forbidden");
  await rancher.runs("kubectl create rolebinding");
  await page.runs("kubectl apply", { KUBECONFIG: tenant });
  await merge(2);
  await until("Slack has a message", () => chat().length > 0);
  expect(chat()).toEqual([expect.stringContaining(String(shownMessage))]);
  // Kubernetes' client for Node impersonates a user without the groups, so the same role is bound to the user for a moment.
  await shell(`kubectl create rolebinding tenant --namespace=${workspace} --clusterrole=signalman-editor --user=tenant`);
  expect(await page.runs("signalman status", { KUBECONFIG: tenant })).toContain("shop");
  await shell(`kubectl delete rolebinding tenant --namespace=${workspace}`);
  expect(await page.runs("signalman doctor")).toContain("0 errors");
  expect(await refusal(`KUBECONFIG=${tenant} bin/signalman doctor -n ${workspace}`)).toContain("The result is incomplete");
  page.isDone();
});

test("an editor writes only the Notifications of the workspace, and a viewer only reads", async () => {
  await shell(`kubectl create rolebinding viewers --namespace=${workspace} --clusterrole=signalman-viewer --group=viewers`);
  for (const [group, action, answer] of [
    ["shop-team", "delete notifications", "yes"],
    ["shop-team", "create notifications --namespace=fleet-local", "no"],
    ["shop-team", "update deliveries", "no"],
    ["shop-team", "get lease/signalman --namespace=signalman", "yes"],
    ["viewers", "get lease/signalman --namespace=signalman", "no"],
    ["viewers", "list notifications", "yes"],
    ["viewers", "list deliveries", "yes"],
    ["viewers", "patch notifications", "no"],
  ]) {
    const printed = await shell(`kubectl auth can-i --as=tenant --as-group=${group} --namespace=${workspace} ${action} || true`);
    expect(printed.trim(), `${group}: ${action}`).toBe(answer);
  }
});

test("restored into a cluster with new uids, it edits its comments and repeats nothing", async () => {
  await rancher.runs("kubectl label secret");
  rancher.isDone();
  const values = await shell(`helm get values signalman --namespace=${namespace} --output=yaml`);
  await shell(`kubectl scale deployment/signalman --namespace=${namespace} --replicas=0`);
  await until("the Pods have ended", async () => (await shell(`kubectl get pods --namespace=${namespace}`)) === "");
  const backup = await backUp();

  await stage.moveRancher();
  // This install also shows that the image runs with a user ID like those that OpenShift assigns.
  const user = "--set=podSecurityContext.runAsUser=1000680000,podSecurityContext.runAsGroup=0";
  const install = `helm install signalman deploy/chart --namespace=${namespace} --create-namespace --wait --values=- ${user}`;
  await shell(install, { input: values });
  await restore(backup);
  await shell(`kubectl wait notification/slack --namespace=${workspace} --for=condition=Ready --timeout=90s`);

  stage.fleet.now.changeGitRepo("shop", { revision: firstCommit });
  await until("the rollback is reported", () => String(comments(2)[0]).includes("was rolled back") && chat().length > 1);
  // The install announces failures. The rollback gets one new comment, in addition to the one that was edited.
  await until("the rollback is announced", () => comments(2).length > 1);
  expect(comments(1)).toHaveLength(1);
  expect(comments(2)).toEqual([
    expect.stringContaining("### ↩️ shop was rolled back"),
    expect.stringContaining("was rolled back on"),
  ]);
  expect(chat().slice(1)).toEqual([expect.stringContaining("shop was rolled back")]);
  expect(stage.github.violations).toEqual([]);
});

test("the board opens through the service proxy, with all namespaces, and its account may read no Secret", async () => {
  await shell(`kubectl create namespace team-b
    kubectl get rollouthistory shop --namespace=${workspace} --output=yaml |
      sed 's/^  namespace: .*/  namespace: team-b/; /^  resourceVersion:/d; /^  uid:/d' | kubectl create --filename=-`);
  const guide = new Reader("docs/reference/board.md", "The board in the cluster");
  expect(await guide.runs("board.enabled=true")).toContain("Access to the board is blocked");
  // A policy never blocks a Pod's own node, and there is only one node. So its effect cannot be seen here.
  const sources = `kubectl get networkpolicy signalman-board --namespace=${namespace} --output=jsonpath='{.spec.ingress[*].from[*].ipBlock.cidr}'`;
  expect((await shell(sources)).trim()).toBe("");
  await guide.runs("kubectl get nodes");
  expect(await guide.runs("board.from")).not.toContain("Access to the board is blocked");
  expect((await shell(sources)).trim()).toBe("10.42.0.0/32");
  guide.isDone();
  const proxy = `/api/v1/namespaces/${namespace}/services/http:signalman-board:80/proxy/`;
  const visit = (path: string) => `kubectl get --as=visitor --as-group=developers --raw='${proxy}${path}'`;
  await until("the page opens", async () => (await shell(visit(""))).includes("<title>"));
  expect(namespacesIn(await shell(visit("view.json")))).toEqual([workspace, "team-b"]);
  expect(JSON.parse(await shell(visit(`clusters.json?app=${workspace}/shop`)))).not.toHaveProperty("problem");
  expect(await refusal(`kubectl get --as=tenant --as-group=shop-team --raw=${proxy}`)).toContain("Forbidden");
  const account = `--as=system:serviceaccount:${namespace}:signalman-board --namespace=${namespace}`;
  expect(await refusal(`kubectl get secret signalman-github-app ${account}`)).toContain("Forbidden");
});

test("with a tenant's kubeconfig, the board shows only the tenant's namespace", async () => {
  const token = await shell(`kubectl create serviceaccount tenant --namespace=team-b >/dev/null
    kubectl create rolebinding viewer --namespace=team-b --clusterrole=signalman-viewer --serviceaccount=team-b:tenant >/dev/null
    kubectl create token tenant --namespace=team-b`);
  const kubeconfig = parseDocument(await readFile(tenant, "utf8"));
  kubeconfig.setIn(["users", 0, "user"], { token: token.trim() });
  kubeconfig.setIn(["contexts", 0, "context", "namespace"], "team-b");
  await writeFile(tenant, String(kubeconfig));
  const viewWith = async (...args: string[]) => {
    const read = readSettings("board", { args: ["--port=0", ...args], env: { KUBECONFIG: tenant } });
    if (read.kind !== "settings") throw new Error(JSON.stringify(read));
    const board = await startBoard(read.settings, () => {});
    const view = await (await fetch(`${board.url}view.json`)).text();
    await board.close();
    return view;
  };
  expect(namespacesIn(await viewWith())).toEqual(["team-b"]);
  for (const args of [["-A"], ["-n", workspace]]) {
    const view = await viewWith(...args);
    expect(namespacesIn(view)).toEqual([]);
    expect(view).toContain("signalman-viewer");
  }
});

function namespacesIn(answer: string): readonly string[] {
  const { view } = JSON.parse(answer) as { view?: { apps?: readonly { namespace: string }[] } | null };
  return (view?.apps ?? []).map((it) => it.namespace).toSorted();
}
