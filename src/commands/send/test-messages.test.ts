import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { bundle, bundleDeployment, shaOf } from "../../../bench/rollout-objects.ts";
import { create, createRollouts } from "../../../bench/write-objects.ts";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { ApiClient } from "../../../test/e2e/contract/api-client.ts";
import { runCommand } from "../../../test/repository/docs/run-command.ts";
import { type SendStage, startSendStage } from "../../../test/support/samples/send-stage.ts";
import { recipe } from "../../../test/support/samples/recipe.ts";
import { presetNames } from "../../core/notification/presets/presets.ts";
import { renderCommand } from "../render.ts";
import { sendCommand } from "../send.ts";

const at = { nowMs: 0, namespace: "fleet-default" };
let stage: SendStage;
beforeEach(async () => {
  stage = await startSendStage();
});
afterEach(() => stage.stop());

interface Written {
  readonly webhook?: object;
  readonly when?: string;
  readonly spec?: object;
  readonly command?: typeof sendCommand;
}

/** Tests a pager with AppFailed, unless the arguments select something else. */
function tried({ webhook, when, spec, command = sendCommand }: Written, ...flags: string[]) {
  const destinations = [{ name: "d", when, webhook: { preset: "pagerduty", url: stage.receiverUrl, ...webhook } }];
  const object = {
    apiVersion: "signalman.dev/v1alpha1",
    kind: "Notification",
    metadata: { name: "n" },
    spec: { destinations, ...spec },
  };
  const access = [`--kubeconfig=${stage.kubeconfig}`, ...(command === sendCommand ? ["--allow-egress=127.0.0.1"] : [])];
  return runCommand(command, ["-", "--event=AppFailed", ...access, ...flags], JSON.stringify(object));
}

const keys = () => stage.receiver.requests.map(({ body }) => (JSON.parse(body) as { dedup_key: string }).dedup_key);

describe("a rejected message", () => {
  test.each([
    ['{"code":40009,"http":400,"error":"invalid request: topic invalid"}', " (invalid request: topic invalid)"],
    ['"invalid label set"\n', " (invalid label set)"],
    ["invalid_blocks\u001b", " (invalid_blocks)"],
    ['{"message":"Invalid","errors":["no key",{"message":"too long"}]}', " (Invalid: no key: too long)"],
    ['{"other":"data"}', ""],
    ["<html>Bad Request</html>", ""],
    ["x".repeat(300), ` (${"x".repeat(199)}…)`],
  ])("shows the reason in %s", async (body, shown) => {
    stage.receiver.behave({ kind: "status", status: 400, body });
    expect((await tried({})).stderr).toContain(`returned 400${shown}. Check which body`);
  });

  test("shows no secret that the receiver repeats", async () => {
    const values = { url: `${stage.receiverUrl}/hooks/T0secretPath`, user: "robot", password: 'p+w/"x"' };
    const data = Object.fromEntries(Object.entries(values).map(([key, it]) => [key, btoa(it)]));
    stage.objects.create(kinds.secret, { metadata: { name: "hook", labels: { "signalman.dev/secret": "true" } }, data }, at);
    const [urlSecretRef, usernameSecretRef, passwordSecretRef] = Object.keys(values).map((key) => ({ name: "hook", key }));
    const { password } = values;
    const body = `bad ${btoa(`robot:${password}`)} ${encodeURIComponent(password)} ${JSON.stringify(password)} at /T0secretPath.`;
    stage.receiver.behave({ kind: "status", status: 400, body });
    const webhook = { url: undefined, urlSecretRef, auth: { basic: { usernameSecretRef, passwordSecretRef } } };
    expect((await tried({ webhook })).stderr).toContain('returned 400 (bad *** *** "***" at /***.)');
  });

  test("names the Secret if there is no cluster to read it from", async () => {
    const webhook = { auth: recipe("pagerduty").webhook.auth };
    const { exitCode, stderr } = await tried({ webhook }, `--kubeconfig=${stage.missingKubeconfig}`);
    expect([exitCode, stderr.split("was not delivered: ")[1]]).toMatchInlineSnapshot(`
      [
        1,
        "Secret fleet-default/pagerduty could not be read: there is no usable kubeconfig. Point --kubeconfig or KUBECONFIG at the cluster that contains the Secret. "signalman render" works without Secrets. [SecretMissing]
      ",
      ]
    `);
  });
});

describe("a test message", () => {
  test.each(presetNames)("is marked as a test in %s", async (preset) => {
    stage.receiver.behave({
      kind: "status",
      status: 200,
      body: '{"ok":true,"id":1,"ts":1,"number":1,"channel":1,"channel_id":1}',
    });
    expect(await tried({ webhook: { preset, channel: recipe(preset).webhook.channel } })).toMatchObject({ exitCode: 0 });
    const withText = stage.receiver.requests.filter((it) => it.body.includes("failed"));
    expect(withText).not.toEqual([]);
    for (const { body } of withText) expect(body).toContain("Test: ");
  });

  test("opens and resolves only an alert of its own, and the filter sees the real key", async () => {
    const when = 'alertKey.endsWith("shop-web") && rollout.clusters.failed > 0';
    for (const event of ["AppFailed", "AppRecovered"]) await tried({ when }, `--event=${event}`);
    expect(keys()).toEqual(Array(2).fill("fleet/fleet-default/shop//shop-web_trial"));
    expect((await tried({ command: renderCommand })).stdout).toContain('"fleet/fleet-default/shop//shop-web"');
  });

  test("cannot resolve an alert whose key is made of the GitRepo's name", async () => {
    const webhook = { preset: undefined, format: "template", body: '{"dedup_key": "fleet/{{gitRepo.name}}"}' };
    await tried({ webhook, when: 'gitRepo.name == "shop"' }, "--event=GitRepoReady");
    expect(keys()).toEqual(["fleet/shop_trial"]);
  });
});

describe("a team's filter", () => {
  const when = 'app.name == "pay" && app.namespace == "payments" && app.labels.tier == "1" && stage == "prod"';
  const pay = ["--app=pay", "--app-namespace=payments", "--app-label=team=pay, tier=1", "--stage=prod"];
  const targets = ["dev", "prod"].map((name) => ({ name, match: { clusterName: name } }));

  test("that filters out everything is reported", async () => {
    expect((await tried({ when })).stderr).toMatchInlineSnapshot(`
      "signalman send: Notification fleet-default/n, destination "d" sends nothing: "when" is false for app.name "web", app.namespace "shop", app.labels {"team":"shop"}, stage ""
      signalman send: nothing was sent, because "when" filters out every message. The receiver was not tested. Change the sample with --app, --app-namespace, --app-label and --stage, or use --gitrepo.
      "
    `);
    expect(stage.receiver.requests).toEqual([]);
    expect((await tried({ when: 'stage == "prod"', spec: { targets } })).stderr).not.toContain("nothing was sent");
  });

  test("is tested with the app that the user names, in one stage", async () => {
    await tried({ when }, ...pay);
    await tried({ when, spec: { targets } }, ...pay);
    expect(keys()).toEqual(["fleet/fleet-default/shop//shop-pay_trial", "fleet/fleet-default/shop/prod/shop-pay_trial"]);
    const { stdout } = await tried({ when, command: renderCommand }, ...pay);
    expect(stdout).toContain("pay 2.4.0 → 2.4.1 failed in prod: Deployment");
  });

  test.each([
    [["--event=GitRepoReady", "--app=pay"], "GitRepoReady is not an app event"],
    [["--gitrepo=fleet-default/shop", "--app-namespace=a"], "real namespace and labels are used"],
    [["--app-label=team:pay"], "must have the format KEY=VALUE"],
  ])("is not tested with %j", async (flags, words) => {
    expect(await tried({}, ...flags)).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(words) as unknown });
  });

  test("is tested with a real app, whose stage only its sibling confirms", async () => {
    await addGitRepos({ "shop-test": "dev", "shop-prod": "prod" });
    const own = { when: 'app.name == "pay" && app.namespace == "shop-test" && stage == "test"' };
    const live = (...flags: string[]) => tried(own, "--gitrepo=fleet-default/shop-test", ...flags);
    expect((await live()).stderr).toContain("Select one with --app: cart, pay.");
    expect((await live("--app=pai")).stderr).toContain("Did you mean pay?");
    expect((await live("--app=cart")).stderr).toContain("nothing was sent");
    await live("--app=pay");
    expect(keys()).toEqual(["fleet/fleet-default/shop-test//shop-test-a-pay_trial"]);
  });

  test("is tested with the targets of a Notification in the cluster", async () => {
    await addGitRepos({ shop: "prod" });
    stage.objects.create(kinds.notification, { metadata: { name: "deployments" }, spec: { targets } }, at);
    await tried({ when: 'stage == "prod"', spec: { targetsFrom: "deployments" } }, "--gitrepo=fleet-default/shop", "--app=pay");
    expect(keys()).toEqual(["fleet/fleet-default/shop/prod/shop-a-pay_trial"]);
  });
});

/** Adds GitRepos that run the apps cart and pay, each on one cluster. */
async function addGitRepos(clusters: Readonly<Record<string, string>>): Promise<void> {
  const client = new ApiClient({ url: stage.kubernetes.url, token: stage.kubernetes.token, certificateAuthority: "" });
  for (const [gitRepo, cluster] of Object.entries(clusters)) {
    const rollout = { gitRepo, commit: shaOf("a"), repo: "https://github.com/acme/shop.git", clusters: [cluster] };
    await createRollouts(client, [{ ...rollout, part: { folder: "cart", tag: "1" } }], "ready");
    const pay = { ...rollout, part: { folder: "pay", tag: "1" } };
    await create(client, bundle(pay));
    await create(client, bundleDeployment(pay, cluster, "ready"));
  }
  await client.close();
}
