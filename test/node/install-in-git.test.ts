import { afterAll, beforeAll, expect, test } from "vitest";
import type { NotificationStatus } from "../../src/kubernetes/notification-status.ts";
import { fleetYaml } from "../repository/deploy/fleet-yaml.ts";
import { markedYaml } from "../repository/docs/markdown.ts";
import { until } from "../e2e/until.ts";
import { apply, get, rolledOut, shell, workspace } from "./cluster.ts";
import { Reader } from "./reader.ts";
import { Stage } from "./stage.ts";

const page = "docs/guide/install-in-git.md";
const { defaultNamespace, helm } = fleetYaml;

let stage: Stage;
beforeAll(async () => {
  stage = await Stage.start();
});
afterAll(async () => stage?.stop());

/** The values of the last deployment that succeeded. */
let applied = "";

/**
 * Runs Helm as Fleet's agent does: a dry run first, always with all values, and again after an error. It skips the values that it
 * last applied. The chart comes from a clone, so its image is added, and so is PagerDuty's address.
 */
async function deploy(values: object): Promise<void> {
  const input = JSON.stringify(values);
  const pager = `--set 'notifications[1].spec.destinations[0].webhook.url=${stage.receiverUrl}/pagerduty'`;
  const image = "--set image.repository=registry.example.com/signalman";
  const wait = helm.timeoutSeconds === undefined ? "" : `--wait --timeout=${helm.timeoutSeconds}s`;
  const release = `${helm.releaseName} deploy/chart --namespace=${defaultNamespace} ${wait} --take-ownership ${image}`;
  for (let tries = 1; applied !== input; tries += 1) {
    try {
      for (const dryRun of ["server", "none"])
        await shell(`helm upgrade --install ${release} --dry-run=${dryRun} --values=- ${pager}`, { input });
      applied = input;
    } catch (error) {
      // The first install may apply the Notifications before their CRDs are served.
      if (tries === 3 || !String(error).includes("no matches for kind")) throw error;
    }
  }
  await shell(rolledOut);
}

const pagerName = `notification/pagerduty --namespace=${workspace}`;
const message = 'Deployment.apps "web" is invalid: spec.selector: field is immutable';
const pages = () => stage.hooks("pagerduty").map(({ body }) => JSON.parse(body) as unknown);
const inSlack = (text: string) => stage.hooks("slack").filter(({ body }) => body.includes(text));

test("the values install on a cluster without the CRDs, and doctor reports no error", async () => {
  expect(await shell("kubectl get crds")).not.toContain("signalman.dev");
  await new Reader("README.md", "Install").runs("docker build");
  const env = { GITHUB_API_URL: stage.gitHubUrl, SLACK_URL: `${stage.receiverUrl}/slack`, ROUTING_KEY: "key" };
  const guide = new Reader(page, "Install with Fleet", env);
  await guide.runs("kubectl create secret");
  await apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: "fleet-local" } });
  await shell("kubectl apply --dry-run=server --filename=-", { input: markedYaml("gitrepo") });
  await deploy(helm.values);
  guide.skips("--server-side=false");
  await shell("kubectl wait clusternotifications,notifications --all --all-namespaces --for=condition=Ready");
  expect(await guide.runs("signalman doctor")).toMatch(/0 errors.*deployments.*pagerduty.*slack/s);
  guide.isDone();
});

test("a failure gets a status, a message in Slack and a page", async () => {
  const first = await stage.fleet.commit("shop");
  stage.github.install("acme/shop");
  stage.fleet.addGitRepo("shop");
  await until("the status is green", () => stage.status("shop", first).startsWith("success"));
  const broken = await stage.fleet.commit("shop", { kind: "applyFails", message });
  await until("the status is red", () => stage.status("shop", broken).startsWith("failure"));
  await until("Slack has the cause", () => inSlack("field is immutable").length > 0);
  await until("somebody is paged", () => pages().length > 0);
});

test("an upgrade with new Pods adds a webhook, repeats nothing, and the open alert is still resolved", async () => {
  const webhook = { url: `${stage.receiverUrl}/own`, format: "template", body: '{"ready": "{{gitRepo.name}}"}' };
  const own = {
    metadata: { name: "own", namespace: workspace },
    spec: { destinations: [{ name: "own", events: ["GitRepoReady"], webhook }] },
  };
  await deploy({ ...helm.values, logLevel: "debug", notifications: [...helm.values.notifications, own] });

  const sha = await stage.fleet.commit("shop");
  stage.fleet.pullRequest("shop", { number: 1, sha });
  await until("the status is green", () => stage.status("shop", sha).startsWith("success"));
  await until("the pull request has its comment", () => stage.github.comments("acme/shop", 1).length > 0);
  await until("the alert is resolved", () => pages().length > 1);
  await until("the new webhook is called", () => stage.hooks("own").length > 0);
  await until("Slack has the fix", () => stage.hooks("slack").at(-1)?.body.includes("✅") === true);
  expect(pages()).toMatchObject(["trigger", "resolve"].map((it) => ({ routing_key: "key", event_action: it })));
  expect(stage.hooks("own").map(({ body }) => JSON.parse(body) as unknown)).toEqual([{ ready: "shop" }]);
  expect(inSlack("field is immutable")).toHaveLength(1);
});

test("after a typo in the pager and a restart, an outage pages and is resolved, and a revert repairs the pager", async () => {
  const before = JSON.parse(applied) as object;
  await deploy(JSON.parse(applied.replace('"when":"production"', '"when":"prodution"')) as object);
  await shell(`kubectl wait ${pagerName} --for=condition=Ready=false`);
  const statusOfPager = async () => (await get<{ status: NotificationStatus }>(pagerName)).status;
  const { lastValid, conditions, lastSentTime = "" } = await statusOfPager();
  expect(conditions[0]?.message).toMatch(new RegExp(`^Generation ${lastValid?.generation} stays in effect.*"prodution"`));
  // The API server drops a status that comes with the object, which is all that an editor may write.
  await shell(`kubectl patch ${pagerName} --type=merge --patch='{"status": {"lastValid": {"spec": "{}"}}}'`);
  expect((await statusOfPager()).lastValid).toEqual(lastValid);

  await shell(`kubectl delete pods --all --namespace=${defaultNamespace} && ${rolledOut}`);
  await stage.fleet.commit("shop", { kind: "applyFails", message });
  await until("somebody is paged", () => pages().length > 2);
  await stage.fleet.commit("shop");
  await until("the alert is resolved", () => pages().length > 3);
  expect(pages().slice(2)).toMatchObject([{ event_action: "trigger" }, { event_action: "resolve" }]);
  await until("the status has the time", async () => ((await statusOfPager()).lastSentTime ?? "") > lastSentTime);

  await deploy(before);
  await shell(`kubectl wait ${pagerName} --for=condition=Ready`);
  expect(pages()).toHaveLength(4);
});
