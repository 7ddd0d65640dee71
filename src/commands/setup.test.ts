import { describe, expect, test } from "vitest";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { followManifest, pageAt, startForm, statusUnder } from "../../test/support/samples/browser.ts";
import {
  github,
  kubernetes,
  maskUrls,
  objects,
  readSecretData,
  startSetup,
  useSetupStage,
} from "../../test/support/samples/setup-stage.ts";

useSetupStage();

describe("the manifest flow", () => {
  test("creates a missing namespace, and stores the keys there", async () => {
    const { terminal, exitCode } = startSetup("--namespace=ops");
    await followManifest(await terminal.page);
    expect(await exitCode).toBe(0);
    expect(terminal.text).toMatch(/^Created the namespace ops\.\n/);
    expect(objects.read(kinds.secret, { namespace: "ops", name: "signalman-github-app" })).toHaveProperty("data.APP_ID");
  });

  test("registers the App of app.yml, stores the keys as deploy/ reads them, and prints none", async () => {
    const { terminal, exitCode } = startSetup(
      "--organization=acme",
      "--app-name=Signalman of acme",
      "--public-url=https://signalman.acme.example",
      "--with=checks",
    );
    const done = await followManifest(await terminal.page);
    expect(await exitCode).toBe(0);
    expect(github.world.manifests.registered).toMatchObject([
      {
        organization: "acme",
        manifest: {
          name: "Signalman of acme",
          hookUrl: "https://signalman.acme.example/api/github/webhooks",
          events: ["push", "check_run", "check_suite"],
          permissions: {
            statuses: "write",
            checks: "write",
            deployments: "write",
            pull_requests: "write",
            contents: "read",
            metadata: "read",
          },
        },
      },
    ]);
    const { installations, manifests } = github.world;
    const secrets = {
      PRIVATE_KEY: installations.privateKey,
      WEBHOOK_SECRET: manifests.registered[0]?.webhookSecret ?? "",
      clientSecret: manifests.registered[0]?.clientSecret ?? "",
    };
    expect(readSecretData()).toEqual({
      APP_ID: String(installations.app.id),
      PRIVATE_KEY: secrets.PRIVATE_KEY,
      WEBHOOK_SECRET: secrets.WEBHOOK_SECRET,
      GITHUB_API_URL: github.url,
    });
    expect(maskUrls(terminal.text)).toMatchInlineSnapshot(`
      "Open http://127.0.0.1 in a browser on this machine, and continue to GitHub. Press Ctrl-C to cancel.
      Signalman of acme is registered (https://github.com/apps/signalman), and its keys are in Secret signalman/signalman-github-app. Next steps:
        1. Install it on the repositories that your GitRepos use: https://github.com/apps/signalman/installations/new
        2. GitHub sends webhooks to https://signalman.acme.example. Route that URL to the Service signalman in namespace signalman, port 80.
        3. If Signalman is not installed yet, set IMAGE to your image repository and run:
           helm upgrade --install signalman deploy/chart --namespace signalman --create-namespace --reset-then-reuse-values --wait --set image.repository="\${IMAGE:?}" --set publicUrl=https://signalman.acme.example
      If Signalman is already running in namespace signalman, it loads the keys automatically within two minutes.
      "
    `);
    expect(done).toContain("/apps/signalman/installations/new");
    for (const secret of Object.values(secrets)) expect(terminal.text + done).not.toContain(secret);
  });

  test("a named installation gets an App name of its own, and is installed under its name", async () => {
    const { terminal, exitCode } = startSetup("--organization=acme", "--name=prod");
    await followManifest(await terminal.page);
    expect(await exitCode).toBe(0);
    expect(github.world.manifests.registered).toMatchObject([{ manifest: { name: "Signalman acme prod" } }]);
    expect(terminal.text).toContain("--set name=prod");
  });

  test("without a public URL the App has no webhook, and needs no further step", async () => {
    const { terminal, exitCode } = startSetup();
    await followManifest(await terminal.page);
    expect(await exitCode).toBe(0);
    expect(github.world.manifests.registered).toMatchObject([
      {
        organization: "",
        manifest: { name: expect.stringMatching(/^Signalman [0-9a-f]{6}$/) as string, hookUrl: "", events: [] },
      },
    ]);
    // GitHub opens a check suite on each push for every App that may write checks (github-facts §1.2).
    expect(github.world.manifests.registered[0]?.manifest.permissions).not.toHaveProperty("checks");
    expect(Object.keys(readSecretData())).toEqual(["APP_ID", "PRIVATE_KEY", "GITHUB_API_URL"]);
    expect(terminal.text).not.toMatch(/webhook|--no-app|publicUrl/);
  });

  test('with checks and no public URL the webhook is on, so that GitHub lists clicks on "Re-run"', async () => {
    const { terminal, exitCode } = startSetup("--with=checks");
    await followManifest(await terminal.page);
    expect(await exitCode).toBe(0);
    expect(github.world.manifests.registered).toMatchObject([
      { manifest: { hookUrl: "https://signalman.invalid/api/github/webhooks", events: ["check_run", "check_suite"] } },
    ]);
    expect(terminal.text).toContain("Keep them enabled");
  });
});

describe("which requests are accepted", () => {
  test("a wrong state, a missing code, and another host name or path are rejected, and the flow continues", async () => {
    const { terminal, exitCode } = startSetup();
    const page = await terminal.page;
    const { origin, port } = new URL(page);
    const form = await startForm(page);
    const state = new URL(form.action).searchParams.get("state") ?? "";
    for (const other of ["x", "é"].map((it) => it.repeat(state.length)))
      expect(await pageAt(`${origin}/registered?code=abc&state=${other}`)).toMatchObject({ status: 403 });
    expect(await pageAt(`${origin}/registered?code=abc`)).toMatchObject({ status: 403 });
    expect(await pageAt(`${origin}/registered?state=${state}`)).toMatchObject({ status: 400 });
    expect(await pageAt(`${origin}/registered?code=a%0Ab&state=${state}`)).toMatchObject({ status: 400 });
    expect(await pageAt(`${origin}/`)).toMatchObject({ status: 404 });
    expect(await statusUnder(`evil.example:${port}`, page)).toBe(421);
    expect(github.world.requests.map((it) => it.path)).toEqual(["/rate_limit"]);
    await followManifest(page);
    expect(await exitCode).toBe(0);
  });

  test("a code is accepted once, and one that GitHub rejects ends the flow", async () => {
    const { terminal, exitCode } = startSetup();
    const page = await terminal.page;
    const form = await startForm(page);
    const answer = `${new URL(page).origin}/registered?code=unknown&state=${new URL(form.action).searchParams.get("state")}`;
    const answers = await Promise.all([pageAt(answer), pageAt(answer)]);
    expect(new Set(answers.map((it) => it.status))).toEqual(new Set([409, 502]));
    expect(await exitCode).toBe(1);
    expect(maskUrls(terminal.text)).toMatchInlineSnapshot(`
      "Open http://127.0.0.1 in a browser on this machine, and continue to GitHub. Press Ctrl-C to cancel.
      signalman setup: GitHub did not return the GitHub App's keys: GitHub rejected the code: it was already used or is more than an hour old. Run setup again. If this attempt created a GitHub App, delete it on GitHub.
      "
    `);
    expect(github.world.requests.filter((it) => it.method === "POST")).toHaveLength(1);
  });

  test("the page is served only on 127.0.0.1, loads nothing and is not cached", async () => {
    const { terminal, exitCode, stop } = startSetup();
    const page = await terminal.page;
    expect(new URL(page).hostname).toBe("127.0.0.1");
    const { headers } = await fetch(page);
    expect(Object.fromEntries(headers)).toMatchObject({
      "content-security-policy": `default-src 'none'; form-action 'self' ${github.url}; frame-ancestors 'none'; base-uri 'none'`,
      "cache-control": "no-store",
      "referrer-policy": "no-referrer",
    });
    stop.abort();
    expect(await exitCode).toBe(1);
    expect(terminal.text).toContain(
      "canceled before the browser returned from GitHub. Run setup again. If this attempt created a GitHub App",
    );
  });
});

describe("before anything is registered", () => {
  test("an existing Secret is never overwritten", async () => {
    objects.create(kinds.secret, { metadata: { name: "signalman-github-app" }, data: {} }, { nowMs: 0, namespace: "signalman" });
    const { terminal, exitCode } = startSetup();
    expect(await exitCode).toBe(1);
    expect(terminal.text).toMatchInlineSnapshot(`
      "signalman setup: Secret signalman/signalman-github-app already exists, and its keys may be in use. Keep it, or remove it first: kubectl delete secret signalman-github-app -n signalman
      "
    `);
  });

  test.each([
    ["the cluster has no Fleet", "gitrepos", 404],
    ["the user may not create it", "namespaces", 403],
  ])("a missing namespace is named if %s", async (_, plural, code) => {
    kubernetes.faults.add({ fault: { kind: "status", code, reason: "", message: "" }, when: (it) => it.kind?.plural === plural });
    const { terminal, exitCode } = startSetup("--namespace=ops");
    expect(await exitCode).toBe(1);
    expect(terminal.text).toBe(
      "signalman setup: namespace ops does not exist. If the Fleet controllers run in this cluster, create it: kubectl create namespace ops\n",
    );
  });

  test("wrong usage gives exit code 2", async () => {
    const tooLong = startSetup(`--app-name=${"x".repeat(35)}`);
    expect(await tooLong.exitCode).toBe(2);
    const operand = startSetup("shop");
    expect(await operand.exitCode).toBe(2);
    expect(tooLong.terminal.text + operand.terminal.text).toMatchInlineSnapshot(`
      "signalman setup: --app-name "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx" is not a valid GitHub App name. Use at most 34 printable characters. [InvalidSetting]
      signalman setup: expected only flags, but found "shop". Repeat the flag for each value, or see "signalman setup --help". [WrongArguments]
      "
    `);
  });
});
