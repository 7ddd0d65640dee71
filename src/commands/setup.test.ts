import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { type GitHubUnderTest, gitHubUnderTest } from "../../simulator/faces/github-api-under-test.ts";
import { type KubernetesApi, startKubernetesApi } from "../../simulator/faces/kubernetes-api.ts";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { KubernetesObjects } from "../../simulator/world/kubernetes-objects.ts";
import { followManifest, pageAt, startForm, statusUnder, wayBack } from "../../test/support/samples/browser.ts";
import { Terminal } from "../../test/support/samples/setup-terminal.ts";
import { setup } from "./setup.ts";

let github: GitHubUnderTest;
let objects: KubernetesObjects;
let kubernetes: KubernetesApi;
let folder: string;
beforeEach(async () => {
  github = await gitHubUnderTest();
  objects = new KubernetesObjects({ nowMs: 0 });
  objects.create(kinds.namespace, { metadata: { name: "signalman" } }, { nowMs: 0 });
  kubernetes = await startKubernetesApi(objects, { now: () => 0 });
  folder = await mkdtemp(join(tmpdir(), "signalman-setup-"));
  await writeFile(join(folder, "kubeconfig"), kubernetes.kubeconfig);
});
afterEach(async () => {
  await kubernetes.close();
  await github.close();
  await rm(folder, { recursive: true, force: true });
  expect(github.world.violations).toEqual([]);
});

function started(...flags: readonly string[]) {
  const [terminal, stop] = [new Terminal(), new AbortController()];
  const args = ["--port=0", ...flags];
  const env = { GITHUB_API_URL: github.url, KUBECONFIG: join(folder, "kubeconfig") };
  const exitCode = setup({ args, env, stdin: Readable.from([]), stdout: terminal, stderr: terminal, signal: stop.signal });
  return { terminal, exitCode, stop };
}

function secretData(): Readonly<Record<string, string>> {
  const object = objects.read(kinds.secret, { namespace: "signalman", name: "signalman-github-app" });
  const data = Object.entries((object as unknown as { data: Record<string, string> }).data);
  return Object.fromEntries(data.map(([key, value]) => [key, Buffer.from(value, "base64").toString()]));
}

/** Removes the port and the random path, which differ in each run. */
function stable(text: string): string {
  return text.replaceAll(/http:\/\/127\.0\.0\.1:\d+(\/[\w-]{22})?/g, "http://127.0.0.1");
}

describe("the manifest flow", () => {
  test("creates a missing namespace, and stores the keys there", async () => {
    const { terminal, exitCode } = started("--namespace=ops");
    await followManifest(await terminal.page);
    expect(await exitCode).toBe(0);
    expect(terminal.text).toMatch(/^Created the namespace ops\.\n/);
    expect(objects.read(kinds.secret, { namespace: "ops", name: "signalman-github-app" })).toHaveProperty("data.APP_ID");
  });

  test("registers what app.yml says, stores the keys as deploy/ reads them, and prints none", async () => {
    const { terminal, exitCode } = started(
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
    expect(secretData()).toEqual({
      APP_ID: String(installations.app.id),
      PRIVATE_KEY: secrets.PRIVATE_KEY,
      WEBHOOK_SECRET: secrets.WEBHOOK_SECRET,
      GITHUB_API_URL: github.url,
    });
    expect(stable(terminal.text)).toMatchInlineSnapshot(`
      "Open http://127.0.0.1 in a browser on this machine, and continue to GitHub. Press Ctrl-C to cancel.
      Signalman of acme is registered (https://github.com/apps/signalman), and its keys are in Secret signalman/signalman-github-app. Next steps:
        1. Install it on the repositories that your GitRepos name: https://github.com/apps/signalman/installations/new
        2. Its webhooks go to https://signalman.acme.example. Route that URL to the Service signalman in namespace signalman, port 80.
        3. If Signalman is not installed yet, put the repository of your image into IMAGE, and run:
           helm upgrade --install signalman deploy/chart --namespace signalman --create-namespace --reset-then-reuse-values --wait --set image.repository="\${IMAGE:?}" --set recommended=byApp --set publicUrl=https://signalman.acme.example
      If Signalman already runs in namespace signalman, it loads the keys automatically within two minutes.
      "
    `);
    expect(done).toContain("/apps/signalman/installations/new");
    for (const secret of Object.values(secrets)) expect(terminal.text + done).not.toContain(secret);
  });

  test("a named installation gets an App name of its own, and is installed under its name", async () => {
    const { terminal, exitCode } = started("--organization=acme", "--name=prod");
    await followManifest(await terminal.page);
    expect(await exitCode).toBe(0);
    expect(github.world.manifests.registered).toMatchObject([{ manifest: { name: "Signalman acme prod" } }]);
    expect(terminal.text).toContain("--set name=prod");
  });

  test("without a public address the App has no webhook, and nothing is to be done about that", async () => {
    const { terminal, exitCode } = started();
    await followManifest(await terminal.page);
    expect(await exitCode).toBe(0);
    expect(github.world.manifests.registered).toMatchObject([
      {
        organization: "",
        manifest: { name: expect.stringMatching(/^Signalman [0-9a-f]{6}$/) as string, hookUrl: "", events: [] },
      },
    ]);
    // For who may write checks GitHub opens a check suite on each push (github-facts §1.2).
    expect(github.world.manifests.registered[0]?.manifest.permissions).not.toHaveProperty("checks");
    expect(Object.keys(secretData())).toEqual(["APP_ID", "PRIVATE_KEY", "GITHUB_API_URL"]);
    expect(terminal.text).not.toMatch(/webhook|--no-app|publicUrl/);
  });

  test('with checks and no public address the webhook is on, so that GitHub lists clicks on "Re-run"', async () => {
    const { terminal, exitCode } = started("--with=checks");
    await followManifest(await terminal.page);
    expect(await exitCode).toBe(0);
    expect(github.world.manifests.registered).toMatchObject([
      { manifest: { hookUrl: "https://signalman.invalid/api/github/webhooks", events: ["check_run", "check_suite"] } },
    ]);
    expect(terminal.text).toContain("Leave them on");
  });
});

describe("which requests are accepted", () => {
  test("only what this page asked for: a wrong state, no code, another host name or path are refused, and the flow goes on", async () => {
    const { terminal, exitCode } = started();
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

  test("a code is taken once, and one that GitHub does not know ends the flow", async () => {
    const { terminal, exitCode } = started();
    const page = await terminal.page;
    const form = await startForm(page);
    const answer = `${new URL(page).origin}/registered?code=unknown&state=${new URL(form.action).searchParams.get("state")}`;
    const answers = await Promise.all([pageAt(answer), pageAt(answer)]);
    expect(new Set(answers.map((it) => it.status))).toEqual(new Set([409, 502]));
    expect(await exitCode).toBe(1);
    expect(stable(terminal.text)).toMatchInlineSnapshot(`
      "Open http://127.0.0.1 in a browser on this machine, and continue to GitHub. Press Ctrl-C to cancel.
      signalman setup: GitHub did not return the GitHub App's keys: GitHub does not know the code: it was used, or is older than an hour. Run setup again; if a GitHub App without a key is left, delete it on GitHub.
      "
    `);
    expect(github.world.requests.filter((it) => it.method === "POST")).toHaveLength(1);
  });

  test("it is served on 127.0.0.1 alone, loads nothing and is kept nowhere", async () => {
    const { terminal, exitCode, stop } = started();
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
      "cancelled before the browser returned from GitHub. Run setup again; if a GitHub App without a key is left",
    );
  });
});

describe("before anything is registered", () => {
  test("a Secret that is there is never overwritten", async () => {
    objects.create(kinds.secret, { metadata: { name: "signalman-github-app" }, data: {} }, { nowMs: 0, namespace: "signalman" });
    const { terminal, exitCode } = started();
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
    const { terminal, exitCode } = started("--namespace=ops");
    expect(await exitCode).toBe(1);
    expect(terminal.text).toBe(
      "signalman setup: there is no namespace ops. If Fleet's controllers run in this cluster, create it: kubectl create namespace ops\n",
    );
  });

  test("misuse is 2", async () => {
    const tooLong = started(`--app-name=${"x".repeat(35)}`);
    expect(await tooLong.exitCode).toBe(2);
    const operand = started("shop");
    expect(await operand.exitCode).toBe(2);
    expect(tooLong.terminal.text + operand.terminal.text).toMatchInlineSnapshot(`
      "signalman setup: --app-name "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx" is not a valid GitHub App name. Use at most 34 characters, none of them invisible. [InvalidSetting]
      signalman setup: takes flags only, and found "shop". Repeat the flag for each value, or see "signalman setup --help". [WrongArguments]
      "
    `);
  });
});

test("Ctrl-C while GitHub hands over the App comes too late: it exists, and its keys are stored", async () => {
  const { terminal, exitCode, stop } = started("--organization=acme");
  // GitHub has answered at this moment, and the command has not read the answer yet.
  github.world.onRequest(({ path }) => path.endsWith("/conversions") && stop.abort());
  const done = followManifest(await terminal.page);
  expect(await exitCode).toBe(0);
  expect(await done).toContain("/apps/signalman/installations/new");
  expect(Object.keys(secretData())).toContain("PRIVATE_KEY");
  expect(stable(terminal.text)).toMatchInlineSnapshot(`
    "Open http://127.0.0.1 in a browser on this machine, and continue to GitHub. Press Ctrl-C to cancel.
    signalman setup: the GitHub App is already registered. Storing its keys first, because GitHub returns them only once. Press Ctrl-C again to exit now; then delete the GitHub App and run setup again.
    Signalman acme is registered (https://github.com/apps/signalman), and its keys are in Secret signalman/signalman-github-app. Next steps:
      1. Install it on the repositories that your GitRepos name: https://github.com/apps/signalman/installations/new
      2. If Signalman is not installed yet, put the repository of your image into IMAGE, and run:
         helm upgrade --install signalman deploy/chart --namespace signalman --create-namespace --reset-then-reuse-values --wait --set image.repository="\${IMAGE:?}" --set recommended=byApp
    If Signalman already runs in namespace signalman, it loads the keys automatically within two minutes.
    "
  `);
});

describe("after an error that may pass", () => {
  const secret = { namespace: "signalman", name: "signalman-github-app" };
  const failGitHub = (times: number) =>
    github.world.fault({ kind: "serverError", status: 502, times, match: { method: "POST", path: /conversions$/ } });

  test("of GitHub, the page reloads itself, and the keys are stored", async () => {
    failGitHub(2);
    const { terminal, exitCode } = started();
    const back = await wayBack(await terminal.page);
    const failures = [await pageAt(back), await pageAt(back)];
    for (const { html } of failures) expect(html).toContain('<meta http-equiv="refresh"');
    expect(await pageAt(back.replace(/code=\w/, "code=_"))).toMatchObject({ status: 409 });
    expect((await pageAt(back)).html).not.toContain("refresh");
    expect(await exitCode).toBe(0);
    expect(Object.keys(secretData())).toContain("PRIVATE_KEY");
    expect(terminal.text.match(/GitHub 502.*Nothing is lost yet/g)).toHaveLength(1);
  });

  test("of the cluster, the keys are kept, and GitHub is not asked again", async () => {
    const { terminal, exitCode } = started();
    const back = await wayBack(await terminal.page);
    kubernetes.refuse();
    expect(await pageAt(back)).toMatchObject({ status: 503 });
    kubernetes.accept();
    expect(await pageAt(back)).toMatchObject({ status: 200 });
    expect(await exitCode).toBe(0);
    expect(secretData()).toHaveProperty("PRIVATE_KEY", github.world.installations.privateKey);
    expect(github.world.requests.filter((it) => it.path.endsWith("/conversions"))).toHaveLength(1);
  });

  test("Ctrl-C gives up: nothing is stored, and the code is not shown", async () => {
    failGitHub(1);
    const { terminal, exitCode, stop } = started();
    const html = await followManifest(await terminal.page);
    stop.abort();
    expect(await exitCode).toBe(1);
    expect(terminal.text).toMatch(/GitHub did not return the GitHub App's keys: GitHub 502.*Run setup again/);
    const [code] = github.world.requests.flatMap(({ path }) => /app-manifests\/([^/]+)\//.exec(path)?.[1] ?? []);
    expect(code).toMatch(/^[0-9a-f]{40}$/);
    expect(terminal.text + html).not.toContain(code);
    expect(objects.find(kinds.secret, secret)).toBeUndefined();
  });
});

test("keys that cannot be stored are kept nowhere, and it says what to do", async () => {
  const { terminal, exitCode } = started("--organization=acme");
  const page = await terminal.page;
  objects.create(kinds.secret, { metadata: { name: "signalman-github-app" }, data: {} }, { nowMs: 0, namespace: "signalman" });
  await followManifest(page);
  expect(await exitCode).toBe(1);
  expect(stable(terminal.text)).toMatchInlineSnapshot(`
    "Open http://127.0.0.1 in a browser on this machine, and continue to GitHub. Press Ctrl-C to cancel.
    signalman setup: Signalman acme is registered (https://github.com/apps/signalman), but its keys could not be stored in Secret signalman/signalman-github-app: secrets "signalman-github-app" already exists. The keys are lost. Generate a new private key and webhook secret in the GitHub App's settings and create the Secret by hand (docs/reference/git-hosts.md#the-github-app), or delete the GitHub App and run setup again.
    "
  `);
});
