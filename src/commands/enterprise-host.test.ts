import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable, Writable } from "node:stream";
import { gunzipSync } from "node:zlib";
import { afterAll, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { gitRepo, shaOf } from "../../bench/rollout-objects.ts";
import { type KubernetesApi, startKubernetesApi } from "../../simulator/faces/kubernetes-api.ts";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { KubernetesObjects } from "../../simulator/world/kubernetes-objects.ts";
import { type Subcommand, subcommands } from "../settings/subcommands.ts";
import { readSettings } from "../settings/settings.ts";
import { Connections } from "./connections.ts";
import { explainCommand } from "./explain.ts";
import type { Command } from "./invocation.ts";
import { renderCommand } from "./render.ts";
import { replayCommand } from "./replay.ts";
import { sendCommand } from "./send.ts";
import { setupCommand } from "./setup.ts";
import { waitCommand } from "./wait.ts";

/** No request leaves this process: every request to a git host goes to this `fetch`. */
const { asked, fetch } = vi.hoisted(() => {
  const asked: string[] = [];
  const fetch = async (input: string | URL | Request) => {
    asked.push(new Request(input).url);
    return Response.json({ message: "said by the test" }, { status: new Request(input).url.endsWith("/rate_limit") ? 500 : 401 });
  };
  return { asked, fetch };
});
vi.mock("../http/client.ts", () => ({
  createHttpClient: () => ({ unguardedFetch: fetch, createGuardedFetch: () => fetch, close: async () => {} }),
}));
vi.mock("../settings/generates-code.ts", () => ({ canGenerateCode: () => false }));
vi.stubGlobal("fetch", fetch);

const host = "github.example.com";
const env = { GHE_HOST: host, GITHUB_TOKEN: "enterprise-token" };
const notification = "deploy/example-notification.yaml";
const waited = ["--repository=acme/shop", `--commit=${"a".repeat(40)}`, "--context=fleet/fleet-default/shop", "--timeout=5s"];

let folder: string;
let kubernetes: KubernetesApi;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "signalman-enterprise-"));
  const objects = new KubernetesObjects({ nowMs: 0 });
  for (const name of ["signalman", "fleet-default"]) objects.create(kinds.namespace, { metadata: { name } }, { nowMs: 0 });
  const shop = gitRepo({ gitRepo: "shop", commit: shaOf("one"), repo: `https://${host}/acme/shop.git`, clusters: [] });
  const place = { nowMs: 0, namespace: "fleet-default" };
  objects.replace(
    kinds.gitRepo,
    { ...objects.create(kinds.gitRepo, { ...shop, spec: { ...shop.spec, revision: "" } }, place), status: shop.status },
    { nowMs: 0, subresource: "status" },
  );
  kubernetes = await startKubernetesApi(objects, { now: () => 0 });
  await writeFile(join(folder, "kubeconfig"), kubernetes.kubeconfig);
});
beforeEach(() => void asked.splice(0));
afterAll(async () => {
  await kubernetes.close();
  await rm(folder, { recursive: true, force: true });
});

/** Runs a subcommand. Returns the URLs that it requested, and those of the requests to GitHub that it printed. */
async function addressesOf(command: Command, args: readonly string[], more: object = {}): Promise<readonly string[]> {
  let printed = "";
  const output = new Writable({ write: (chunk, _, done) => ((printed += String(chunk)), done()) });
  await command({ args, env: { ...env, ...more }, stdin: Readable.from([]), stdout: output, stderr: output });
  return [...asked, ...(printed.match(/https:\/\/[^\s"]*\/repos\//g) ?? [])];
}

/**
 * `run` exits only on a signal, and sends requests only when Fleet deploys. So this sends one through the connection that `run`
 * starts with.
 */
async function addressesOfRun(): Promise<readonly string[]> {
  const read = readSettings("run", { args: ["--no-app"], env });
  if (read.kind !== "settings") throw new Error(JSON.stringify(read));
  const { clients } = await new Connections(read.settings).gitHub();
  await clients.botLogin({ host, owner: "acme", name: "shop" }, new AbortController().signal).catch(() => {});
  return asked;
}

const kubeconfig = () => `--kubeconfig=${join(folder, "kubeconfig")}`;

/** A new subcommand needs a line here: how to make it call GitHub, or null if it never does. */
const calls: Readonly<Record<Subcommand, (() => Promise<readonly string[]>) | null>> = {
  run: addressesOfRun,
  demo: null,
  doctor: null,
  status: null,
  history: null,
  check: null,
  recipe: null,
  preset: null,
  render: () => addressesOf(renderCommand, [notification, "--event=GitRepoReady"]),
  send: () => addressesOf(sendCommand, [notification, "--event=GitRepoDeploying", "--gitrepo=fleet-default/shop", kubeconfig()]),
  explain: () => addressesOf(explainCommand, ["fleet-default/shop", kubeconfig()]),
  wait: () => addressesOf(waitCommand, waited),
  record: null,
  board: null,
  replay: async () => addressesOf(replayCommand, [await recordingOnHost(), `--notification=${notification}`]),
  setup: () => addressesOf(setupCommand, [kubeconfig()]),
};

async function recordingOnHost(): Promise<string> {
  const recorded = gunzipSync(await readFile("test/recordings/0.16.1-02-second-commit.jsonl.gz")).toString();
  const file = join(folder, "recording.jsonl");
  await writeFile(file, recorded.replaceAll("https://github.com/", `https://${host}/`));
  return file;
}

test.each(subcommands)("with GHE_HOST, %s contacts only that host, or reads no token at all", async (subcommand) => {
  const call = calls[subcommand];
  expect(call, `Say in "calls" whether ${subcommand} calls GitHub`).toBeDefined();
  if (call === null) {
    const settings = { gitHubToken: "", appId: 0, gitHubApiUrl: "" };
    const given = { GITHUB_TOKEN: "token", APP_ID: "1", GITHUB_API_URL: "https://api.github.com" };
    expect(readSettings(subcommand, { args: [], env: given })).toMatchObject({ settings });
    return;
  }
  expect([...new Set((await call()).map((it) => new URL(it).host))]).toEqual([host]);
});

test("in a workflow, wait accepts both GHE_HOST and GITHUB_API_URL only if they name the same API", async () => {
  expect(await addressesOf(waitCommand, waited, { GITHUB_API_URL: "https://api.github.com" })).toEqual([]);
  expect(await addressesOf(waitCommand, waited, { GITHUB_API_URL: `https://${host}/api/v3` })).not.toEqual([]);
});
