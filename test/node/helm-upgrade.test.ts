import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { parse } from "yaml";
import { version } from "../../src/telemetry/version.ts";
import { until } from "../e2e/until.ts";
import { apply, namespace, refusal, rolledOut, shell, workspace } from "./cluster.ts";
import { Reader, runTyped } from "./reader.ts";
import { beforePresets, isKnown, latest } from "./releases.ts";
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
async function merge(number: number): Promise<string> {
  const sha = await stage.fleet.commit("shop");
  stage.fleet.pullRequest("shop", { number, sha });
  await until("the status is green", () => stage.status("shop", sha) === `success ${appText}`);
  await until("the pull request has its comment", () => comments(number).join().includes("✅"));
  return sha;
}

/** What an upgrade could change in the cluster. */
async function settings() {
  const ours = "--all-namespaces --selector=app.kubernetes.io/name=signalman";
  const binding = '{range .items[*]}{.metadata.namespace}/{.metadata.name} {.subjects[*].name}{"\\n"}{end}';
  return {
    bindings: await shell(`kubectl get rolebindings,clusterrolebindings ${ours} --output=jsonpath='${binding}'`),
    flags: await shell(`kubectl get deployments ${ours} --output=jsonpath={..args}`),
    notification: await shell("kubectl get clusternotification deployments --ignore-not-found --output=jsonpath={.spec}"),
  };
}

/** Installs the latest release with `values`, and adds the GitRepo `shop`. */
async function install(values: string): Promise<void> {
  const readme = new Reader("README.md", "Install", { GITHUB_API_URL: stage.gitHubUrl });
  await readme.runs("docker build");
  await readme.runs("bin/signalman setup");
  await shell(`git archive ${latest}:deploy/chart | tar --extract --directory=${folder}
    helm install signalman ${folder} --namespace=${namespace} --wait \
      --set image.repository=registry.example.com/signalman,image.tag=release-${latest},${values}`);
  await stage.fleet.commit("shop");
  stage.github.install("acme/shop");
  stage.fleet.addGitRepo("shop");
}

/** Runs the guide's command, with `flags` added. */
async function upgrade(flags = ""): Promise<void> {
  const guide = new Reader(page, "Upgrade and roll back", { TAG: version });
  guide.fillIn = (block) => `${block.trimEnd()} ${flags}`;
  await guide.runs("helm upgrade");
  await shell(rolledOut);
  expect(await shell(`kubectl get deployment signalman --namespace=${namespace} --output=jsonpath={..image}`)).toContain(
    `:${version}`,
  );
}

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

const failure = { kind: "applyFails", message: 'Deployment.apps "pay" is invalid: spec.selector: field is immutable' } as const;
const createSecret = `kubectl create secret generic pagerduty --namespace=${workspace} --from-literal=routingKey=key`;

/** Adds the GitRepo `pay`, which fails, and waits for its page. */
async function openAlert(): Promise<void> {
  await stage.fleet.commit("pay", failure);
  stage.github.install("acme/pay");
  stage.fleet.addGitRepo("pay");
  await until("the alert is open", () => pages().length > 0);
}

const readsSecretsIn = async (name: string) =>
  (await shell(`kubectl auth can-i get secrets -n ${name} --as=system:serviceaccount:${namespace}:signalman || true`)).trim();

describe.skipIf(!isKnown)("the latest release with its defaults, and a pager whose Secret has no label", () => {
  useNewStage();
  let error = "";

  test("is not upgraded, and keeps paging", async () => {
    await install("logLevel=info");
    await shell(createSecret);
    await applyPager(await shell("cat docs/recipes/pagerduty.yaml"));
    const state = () =>
      shell(`helm history signalman -n ${namespace} && kubectl get deployment signalman -n ${namespace} -o jsonpath={.spec}`);
    const before = await state();
    error = await refusal(`helm upgrade signalman deploy/chart --namespace=${namespace} --reset-then-reuse-values`);
    expect(error).toContain(`The Secret ${workspace}/pagerduty (used by Notification ${workspace}/pagerduty) needs a label`);
    expect(await state()).toBe(before);
    await openAlert();
    expect(await readsSecretsIn("kube-system")).toBe("yes");
  });

  test("is upgraded after the printed steps, repeats nothing, and cannot read Secrets in kube-system", async () => {
    await runTyped(error.match(/(?<=^ +)kubectl .*/gm)?.join("\n") ?? "false", { env: {} });
    await upgrade(/(?<=^ +)--.*/m.exec(error)?.[0]);
    expect([await readsSecretsIn("kube-system"), await readsSecretsIn(workspace)]).toEqual(["no", "yes"]);
    expect((await settings()).bindings).not.toContain("system:authenticated");
    // Only the new Pods may send the resolve.
    await until(
      "the previous Pods have ended",
      async () => !(await shell(`kubectl get pods -n ${namespace} -o jsonpath={..spec..image}`)).includes(latest),
    );
    await stage.fleet.commit("pay");
    await until("the alert is resolved", () => pages().length > 1);
    expect(pages()).toMatchObject(["trigger", "resolve"].map((action) => ({ routing_key: "key", event_action: action })));
  });
});

describe.skipIf(!isKnown)("the latest release with `recommended=byApp`", () => {
  useNewStage();

  test("needs no step, keeps its statuses and its stored data, and does not notify again", async () => {
    await install("recommended=byApp,clusterNotification.spec.timing.settle=3s");
    const seen = await stage.fleet.commit("shop");
    // The first commit that Signalman sees gets the outcome of the whole GitRepo, whatever the scope.
    const firstStatuses = new Set([`success ${wholeText}`, `success ${appText}`]);
    await until("a first commit is reported", () => firstStatuses.has(stage.status("shop", seen)));
    const sha = await merge(1);
    const told = () => ({ statuses: stage.github.statuses("acme/shop", sha).length, comments: comments(1) });
    const before = { settings: await settings(), told: told() };
    await shell(`${createSecret} && kubectl label secret pagerduty --namespace=${workspace} signalman.dev/secret=true`);
    // This recipe was copied before there were presets.
    await applyPager(await shell(`git show ${beforePresets}:docs/recipes/pagerduty.yaml`));
    await openAlert();

    await upgrade();
    const next = await merge(2);
    expect({ settings: await settings(), told: told() }).toEqual(before);
    const history = () => shell("bin/signalman history -A -o json");
    await until("the history has the new commit", async () => (await history()).includes(next));
    expect(await history()).toContain(sha);
  });

  test("can then switch to a preset, which resolves the alert that the recipe opened", async () => {
    await applyPager(await shell("cat docs/recipes/pagerduty.yaml"));
    const written = await shell(`kubectl get notification pagerduty --namespace=${workspace} --output=jsonpath={.spec}`);
    expect(written).not.toMatch(/dedup_key|events|maxHold/);
    await merge(3);
    await stage.fleet.commit("pay");
    await until("the alert is resolved", () => pages().length > 1);
    const alert = { routing_key: "key", dedup_key: `fleet/${workspace}/pay//pay-app` };
    expect(pages()).toMatchObject(["trigger", "resolve"].map((action) => ({ ...alert, event_action: action })));
  });
});
