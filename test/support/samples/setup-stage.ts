import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { afterEach, beforeEach, expect } from "vitest";
import { type GitHubUnderTest, gitHubUnderTest } from "../../../simulator/faces/github-api-under-test.ts";
import { type KubernetesApi, startKubernetesApi } from "../../../simulator/faces/kubernetes-api.ts";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { KubernetesObjects } from "../../../simulator/world/kubernetes-objects.ts";
import { setupCommand } from "../../../src/commands/setup.ts";
import { Terminal } from "./setup-terminal.ts";

export let github: GitHubUnderTest;
export let objects: KubernetesObjects;
export let kubernetes: KubernetesApi;
let folder: string;

/** Gives each test of the calling file a new simulated GitHub, and a new cluster with the namespace `signalman`. */
export function useSetupStage(): void {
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
}

export function startSetup(...flags: readonly string[]) {
  const [terminal, stop] = [new Terminal(), new AbortController()];
  const args = ["--port=0", ...flags];
  const env = { GITHUB_API_URL: github.url, KUBECONFIG: join(folder, "kubeconfig") };
  const exitCode = setupCommand({ args, env, stdin: Readable.from([]), stdout: terminal, stderr: terminal, signal: stop.signal });
  return { terminal, exitCode, stop };
}

export function readSecretData(): Readonly<Record<string, string>> {
  const object = objects.read(kinds.secret, { namespace: "signalman", name: "signalman-github-app" });
  const data = Object.entries((object as unknown as { data: Record<string, string> }).data);
  return Object.fromEntries(data.map(([key, value]) => [key, Buffer.from(value, "base64").toString()]));
}

/** Removes the port and the random path, which differ in each run. */
export function maskUrls(text: string): string {
  return text.replaceAll(/http:\/\/127\.0\.0\.1:\d+(\/[\w-]{22})?/g, "http://127.0.0.1");
}
