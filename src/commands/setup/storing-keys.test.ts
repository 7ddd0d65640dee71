import { describe, expect, test } from "vitest";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { followManifest, pageAt, wayBack } from "../../../test/support/samples/browser.ts";
import {
  github,
  kubernetes,
  maskUrls,
  objects,
  readSecretData,
  startSetup,
  useSetupStage,
} from "../../../test/support/samples/setup-stage.ts";

useSetupStage();

test("Ctrl-C while GitHub returns the App is too late: the App exists, and its keys are stored", async () => {
  const { terminal, exitCode, stop } = startSetup("--organization=acme");
  // At this point GitHub has responded, but the command has not read the response yet.
  github.world.onRequest(({ path }) => path.endsWith("/conversions") && stop.abort());
  const done = followManifest(await terminal.page);
  expect(await exitCode).toBe(0);
  expect(await done).toContain("/apps/signalman/installations/new");
  expect(Object.keys(readSecretData())).toContain("PRIVATE_KEY");
  expect(maskUrls(terminal.text)).toMatchInlineSnapshot(`
    "Open http://127.0.0.1 in a browser on this machine, and continue to GitHub. Press Ctrl-C to cancel.
    signalman setup: the GitHub App is already registered. Storing its keys first, because GitHub returns them only once. Press Ctrl-C again to exit now; then delete the GitHub App and run setup again.
    Signalman acme is registered (https://github.com/apps/signalman), and its keys are in Secret signalman/signalman-github-app. Next steps:
      1. Install it on the repositories that your GitRepos use: https://github.com/apps/signalman/installations/new
      2. If Signalman is not installed yet, set IMAGE to your image repository and run:
         helm upgrade --install signalman deploy/chart --namespace signalman --create-namespace --reset-then-reuse-values --wait --set image.repository="\${IMAGE:?}"
    If Signalman is already running in namespace signalman, it loads the keys automatically within two minutes.
    "
  `);
});

describe("after a transient error", () => {
  const secret = { namespace: "signalman", name: "signalman-github-app" };
  const failGitHub = (times: number) =>
    github.world.fault({ kind: "serverError", status: 502, times, match: { method: "POST", path: /conversions$/ } });

  test("from GitHub, the page reloads itself, and the keys are stored", async () => {
    failGitHub(2);
    const { terminal, exitCode } = startSetup();
    const back = await wayBack(await terminal.page);
    const failures = [await pageAt(back), await pageAt(back)];
    for (const { html } of failures) expect(html).toContain('<meta http-equiv="refresh"');
    expect(await pageAt(back.replace(/code=\w/, "code=_"))).toMatchObject({ status: 409 });
    expect((await pageAt(back)).html).not.toContain("refresh");
    expect(await exitCode).toBe(0);
    expect(Object.keys(readSecretData())).toContain("PRIVATE_KEY");
    expect(terminal.text.match(/GitHub 502.*Nothing is lost yet/g)).toHaveLength(1);
  });

  test("from the cluster, the keys are kept, and GitHub is not called again", async () => {
    const { terminal, exitCode } = startSetup();
    const back = await wayBack(await terminal.page);
    kubernetes.refuse();
    expect(await pageAt(back)).toMatchObject({ status: 503 });
    kubernetes.accept();
    expect(await pageAt(back)).toMatchObject({ status: 200 });
    expect(await exitCode).toBe(0);
    expect(readSecretData()).toHaveProperty("PRIVATE_KEY", github.world.installations.privateKey);
    expect(github.world.requests.filter((it) => it.path.endsWith("/conversions"))).toHaveLength(1);
  });

  test("Ctrl-C gives up: nothing is stored, and the code is not shown", async () => {
    failGitHub(1);
    const { terminal, exitCode, stop } = startSetup();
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

test("keys that cannot be stored are not saved elsewhere, and the error explains what to do", async () => {
  const { terminal, exitCode } = startSetup("--organization=acme");
  const page = await terminal.page;
  objects.create(kinds.secret, { metadata: { name: "signalman-github-app" }, data: {} }, { nowMs: 0, namespace: "signalman" });
  await followManifest(page);
  expect(await exitCode).toBe(1);
  expect(maskUrls(terminal.text)).toMatchInlineSnapshot(`
    "Open http://127.0.0.1 in a browser on this machine, and continue to GitHub. Press Ctrl-C to cancel.
    signalman setup: Signalman acme is registered (https://github.com/apps/signalman), but its keys could not be stored in Secret signalman/signalman-github-app: secrets "signalman-github-app" already exists. The keys are lost. Generate a new private key and webhook secret in the GitHub App's settings and create the Secret manually (docs/reference/git-hosts.md#the-github-app), or delete the GitHub App and run setup again.
    "
  `);
});
