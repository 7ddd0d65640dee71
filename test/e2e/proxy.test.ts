import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { startForwardProxy } from "../../simulator/faces/forward-proxy.ts";
import { startGitHubApi } from "../../simulator/faces/github-api.ts";
import { createAuthority } from "../../simulator/world/certificates.ts";
import { version } from "../../src/telemetry/version.ts";
import { followManifest } from "../support/samples/browser.ts";
import { Terminal } from "../support/samples/setup-terminal.ts";
import { startProduct } from "./product.ts";
import { SimulatedStage } from "./simulated-stage.ts";
import { until } from "./until.ts";

const destinations = [{ name: "status", github: { commitStatus: { scope: "gitRepo" } } }];

let stage: SimulatedStage;
/** The stage's GitHub, over TLS. */
let gitHub: Awaited<ReturnType<typeof startGitHubApi>>;
let folder: string;
let sha: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "signalman-proxy-"));
  stage = await SimulatedStage.start();
  await stage.product.ready();
  stage.notify("shop", { destinations });
  sha = await stage.commit("shop");
  stage.addGitRepo("shop");
  await until("the commit is reported", () => stage.status("shop", sha).startsWith("success"));
  await stage.product.stop();
  const authority = createAuthority("the company");
  await writeFile(join(folder, "ca.crt"), authority.certificate);
  const metadata = { name: "shop", namespace: "fleet-default" };
  const notification = { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata, spec: { destinations } };
  await writeFile(join(folder, "shop.json"), JSON.stringify(notification));
  gitHub = await startGitHubApi(stage.github, { tls: authority.issue("github", { hosts: ["127.0.0.1", "localhost"] }) });
});
afterAll(async () => {
  await gitHub?.close();
  await stage?.stop();
  await rm(folder, { recursive: true, force: true });
});

async function behindProxy(status = 200) {
  const proxy = await startForwardProxy({ status });
  onTestFinished(() => proxy.close());
  const env = { GITHUB_API_URL: gitHub.url, HTTPS_PROXY: proxy.url, NODE_EXTRA_CA_CERTS: join(folder, "ca.crt") };
  return { proxy, env };
}

function signalman(args: readonly string[], env: Readonly<Record<string, string>>) {
  const program = join(import.meta.dirname, "../../bin/signalman");
  const child = spawn(program, args, { cwd: folder, env: { PATH: process.env["PATH"], ...stage.environment, ...env } });
  onTestFinished(() => void child.kill());
  const terminal = new Terminal();
  for (const output of [child.stdout, child.stderr]) output.pipe(terminal, { end: false });
  return { terminal, ended: once(child, "close").then(() => ({ code: child.exitCode, text: terminal.text })) };
}

const waiting = () => [
  "wait",
  "--repository=acme/shop",
  `--commit=${sha}`,
  "--context=fleet/fleet-default/shop",
  "--timeout=20s",
];

test.each(["wait", "render", "send"])(
  "%s calls GitHub through HTTPS_PROXY, unless a range in NO_PROXY contains it",
  async (subcommand) => {
    const { proxy, env } = await behindProxy();
    const args =
      subcommand === "wait" ? waiting() : [subcommand, "shop.json", "--event=GitRepoReady", "--gitrepo=fleet-default/shop"];
    const excepted = { ...env, NO_PROXY: "<local>,127.0.0.0/8", NODE_USE_ENV_PROXY: "1" };
    expect(await signalman(args, excepted).ended).toMatchObject({ code: 0 });
    expect(proxy.asked).toEqual([]);
    expect(await signalman(args, env).ended).toMatchObject({ code: 0 });
    expect(proxy.asked).toContain(new URL(gitHub.url).host);
  },
);

test("the proxy gets GitHub's name, which only the proxy may be able to resolve", async () => {
  const { proxy, env } = await behindProxy();
  const host = `localhost:${new URL(gitHub.url).port}`;
  expect(await signalman(waiting(), { ...env, GITHUB_API_URL: `https://${host}` }).ended).toMatchObject({ code: 0 });
  expect(proxy.asked).toContain(host);
});

test("setup exits before an App is registered if it would not be able to fetch the keys", async () => {
  const { env } = await behindProxy(407);
  const { code, text } = await signalman(["setup", "--port=0"], env).ended;
  expect(code).toBe(1);
  expect(text).toMatch(
    /^signalman setup: \S+ is unreachable: the proxy returned 407\. Set its username and password in HTTPS_PROXY/,
  );
});

test("setup fetches the App's keys through the proxy", async () => {
  const { proxy } = await behindProxy();
  // Without TLS, because the test's browser does not trust the certificate authority.
  const { terminal, ended } = signalman(["setup", "--port=0"], { HTTP_PROXY: proxy.url });
  await followManifest(await terminal.page);
  expect(await ended).toMatchObject({ code: 0 });
  expect(proxy.asked).toContain(new URL(stage.environment["GITHUB_API_URL"]!).host);
});

test("run reports through the proxy, and has its version in the log and a metric", async () => {
  const { proxy, env } = await behindProxy();
  const { KUBECONFIG: kubeconfigPath = "", GITHUB_TOKEN: gitHubToken = "" } = stage.environment;
  const product = startProduct({ kubeconfigPath, gitHubUrl: gitHub.url, gitHubToken, podUid: "", env });
  onTestFinished(() => product.kill());
  await product.ready();
  const next = await stage.commit("shop");
  await until("the next commit is reported", () => stage.status("shop", next).startsWith("success"));
  expect(new Set(proxy.asked)).toEqual(new Set([new URL(gitHub.url).host]));
  expect(product.log.find((it) => it.includes('"started"'))).toContain(`"version":"${version}"`);
  expect(await (await fetch(`${product.opsUrl}/metrics`)).text()).toContain(`signalman_build_info{version="${version}"} 1`);
});
