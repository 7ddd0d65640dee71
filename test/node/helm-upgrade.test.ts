import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { parse } from "yaml";
import { version } from "../../src/telemetry/version.ts";
import { until } from "../e2e/until.ts";
import { apply, namespace, rolledOut, shell, workspace } from "./cluster.ts";
import { Reader } from "./reader.ts";
import { beforeByApp, beforePresets, beforeRecommended, isKnown, latest } from "./releases.ts";
import { Stage } from "./stage.ts";

const page = "docs/guide/upgrading.md";
const wholeText = "Deployed to 2/2 clusters";
const appText = "shop deployed to 2/2 clusters";
let stage: Stage;
let folder: string;

/** Gives the tests of a `describe` an empty cluster. */
function useNewStage(): void {
  beforeAll(async () => {
    stage = await Stage.start();
    folder = await mkdtemp(join(tmpdir(), "signalman-released-"));
  });
  afterAll(async () => {
    await stage?.stop();
    await rm(folder, { recursive: true, force: true });
  });
}

const comments = (number: number) => stage.github.comments("acme/shop", number).map(({ body }) => body);

/** Merges a pull request, and waits for its status and its comment. Returns its commit. */
async function merge(number: number, text = wholeText): Promise<string> {
  const sha = await stage.fleet.commit("shop");
  stage.fleet.pullRequest("shop", { number, sha });
  await until("the status is green", () => stage.status("shop", sha) === `success ${text}`);
  await until("the pull request has its comment", () => comments(number).join().includes("✅"));
  return sha;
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

/** Installs a release by its own README, with a short settle time, and adds the GitRepo `shop`. */
async function install(release: string): Promise<void> {
  const readme = new Reader("README.md", "Install", { GITHUB_API_URL: stage.gitHubUrl });
  await readme.runs("docker build");
  await readme.runs("bin/signalman setup");
  await shell(`git archive ${release} README.md deploy | tar --extract --directory=${folder}`);
  const [command = "false"] = /^helm upgrade --install[^`]+/m.exec(await readFile(join(folder, "README.md"), "utf8")) ?? [];
  await shell(`cd ${folder} && ${command.trim()} --set image.tag=release-${release},clusterNotification.spec.timing.settle=3s`);
  await stage.fleet.commit("shop");
  stage.github.install("acme/shop");
  stage.fleet.addGitRepo("shop");
}

async function upgrade(): Promise<void> {
  await new Reader(page, "Upgrade and roll back", { TAG: version }).runs("helm upgrade");
  await shell(rolledOut);
  expect(await shell(`kubectl get deployment signalman --namespace=${namespace} --output=jsonpath={..image}`)).toContain(
    `:${version}`,
  );
}

/** Sets `recommended=byApp`, and checks that the next commit gets the status of its app. */
async function switchToRecommended(): Promise<void> {
  const before = await settings();
  const guide = new Reader("docs/reference/install.md", "Switch to the recommended settings");
  expect(await guide.runs("recommended=byApp")).not.toContain("override");
  guide.isDone();
  await shell(rolledOut);
  await merge(3, appText);
  const after = await settings();
  expect(after.bindings).not.toContain("system:authenticated");
  expect(after.flags).toContain("--require-secret-label");
  expect(after.notification).toBe(before.notification.replace('"commitStatus":{}', '"commitStatus":{"scope":"apps"}'));
  expect([1, 2, 3].map((it) => comments(it).length)).toEqual([1, 1, 1]);
  expect(stage.github.violations).toEqual([]);
}

describe.skipIf(!isKnown)("the last release without `recommended`, installed by its own README", () => {
  useNewStage();

  test("keeps its settings in an upgrade", async () => {
    await install(beforeRecommended);
    await merge(1);
    const before = { settings: await settings(), comments: comments(1) };
    expect(before.settings.bindings).toContain("system:authenticated");

    await upgrade();
    await merge(2);
    expect({ settings: await settings(), comments: comments(1) }).toEqual(before);
  });

  test("can then switch to the recommended settings", switchToRecommended);
});

/** Installs a release and upgrades it. `text` is the status of a merge, before and after. */
async function upgradeQuietly(release: string, text: string, beforeUpgrade = async () => {}): Promise<void> {
  await install(release);
  const seen = await stage.fleet.commit("shop");
  // The first commit that Signalman sees gets the outcome of the whole GitRepo, whatever the scope.
  const firstStatuses = new Set([`success ${wholeText}`, `success ${text}`]);
  await until("a first commit is reported", () => firstStatuses.has(stage.status("shop", seen)));
  const sha = await merge(1, text);
  const told = () => ({ statuses: stage.github.statuses("acme/shop", sha).length, comments: comments(1) });
  const before = { settings: await settings(), told: told() };
  expect(before.settings.flags).toContain("--require-secret-label");

  await beforeUpgrade();
  await upgrade();
  const next = await merge(2, text);
  expect({ settings: await settings(), told: told() }).toEqual(before);
  const history = () => shell("bin/signalman history -A -o json");
  await until("the history has the new commit", async () => (await history()).includes(next));
  expect(await history()).toContain(sha);
}

describe.skipIf(!isKnown)("the last release that its own README installs with `recommended=true`", () => {
  useNewStage();

  test("keeps its settings and its stored data in an upgrade, and does not notify again", () =>
    upgradeQuietly(beforeByApp, wholeText));

  test("gives the next commit the status of its app after `recommended=byApp`", switchToRecommended);
});

/** Applies a recipe for PagerDuty, with the stage's receiver in its place, and waits until Signalman has read it. */
async function applyPager(recipe: string): Promise<void> {
  const object = parse(recipe) as { spec: { destinations: [{ webhook: { url: string } }] } };
  object.spec.destinations[0].webhook.url = `${stage.receiverUrl}/pagerduty`;
  await apply(object);
  const notification = `notification/pagerduty --namespace=${workspace}`;
  const generation = await shell(`kubectl get ${notification} --output=jsonpath={.metadata.generation}`);
  await shell(`kubectl wait ${notification} --for=jsonpath={.status.observedGeneration}=${generation}`);
  await shell(`kubectl wait ${notification} --for=condition=Ready`);
}

const pages = () => stage.hooks("pagerduty").map(({ body }) => JSON.parse(body) as unknown);

/** Lets a second GitRepo fail, under a recipe that was copied before there were presets. */
async function openAlert(): Promise<void> {
  await shell(`kubectl create secret generic pagerduty --namespace=${workspace} --from-literal=routingKey=key
    kubectl label secret pagerduty --namespace=${workspace} signalman.dev/secret=true`);
  await applyPager(await shell(`git show ${beforePresets}:docs/recipes/pagerduty.yaml`));
  await stage.fleet.commit("pay", {
    kind: "applyFails",
    message: 'Deployment.apps "pay" is invalid: spec.selector: field is immutable',
  });
  stage.github.install("acme/pay");
  stage.fleet.addGitRepo("pay");
  await until("the alert is open", () => pages().length > 0);
}

describe.skipIf(!isKnown)("the latest release, installed by its own README with `recommended=byApp`", () => {
  useNewStage();

  test("keeps its statuses by app and its stored data in an upgrade, and does not notify again", () =>
    upgradeQuietly(latest, appText, openAlert));

  test("can then switch to a preset, which resolves the alert that the recipe opened", async () => {
    await applyPager(await shell("cat docs/recipes/pagerduty.yaml"));
    const written = await shell(`kubectl get notification pagerduty --namespace=${workspace} --output=jsonpath={.spec}`);
    expect(written).not.toMatch(/dedup_key|events|maxHold/);
    await merge(3, appText);
    await stage.fleet.commit("pay");
    await until("the alert is resolved", () => pages().length > 1);
    const alert = { routing_key: "key", dedup_key: `fleet/${workspace}/pay//pay-app` };
    expect(pages()).toMatchObject(["trigger", "resolve"].map((action) => ({ ...alert, event_action: action })));
  });
});
