import { resolve } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { ProductProcess } from "../../simulator/product-process.ts";
import { RecordedHistory } from "../../simulator/world/git-recorded-history.ts";
import { explain } from "../../src/commands/explain.ts";
import { readCommits, readRecording } from "../../src/commands/replay/recording.ts";
import { wait } from "../../src/commands/wait.ts";
import { runCommand } from "../docs/run-command.ts";
import { ObjectPlayer } from "./object-player.ts";
import { Stage } from "./stage.ts";

const recorded = resolve(import.meta.dirname, "../recordings/stages/canaryval");
const repository = "acme/canaryval";
/** When, in the recording, the first commit runs everywhere, and when Fleet has given the bad one up. */
const deployedMs = 1_140_000;
const failedMs = 1_815_000;

let stage: Stage;
let product: ProductProcess;
beforeAll(async () => {
  stage = await Stage.start();
  product = stage.startProduct();
  await product.ready();
});
afterAll(async () => {
  const code = await product?.stop();
  await stage?.stop();
  expect(code).toBe(0);
});

async function addNotification(): Promise<void> {
  await stage.client.request("POST", "/api/v1/namespaces", { body: { metadata: { name: "fleet-default" } } });
  const spec = {
    timing: { settle: "1s", notReadyDeadline: "20s" },
    destinations: [
      { name: "status", github: { commitStatus: {} } },
      { name: "chat", webhook: { url: `${stage.receiverUrl}/chat`, format: "template", body: "{{json summary}}" } },
    ],
    targets: [
      { name: "staging", match: { clusterSelector: { matchLabels: { env: "staging" } } } },
      { name: "prod", match: { clusterGroup: "prod" } },
    ],
  };
  const body = { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata: { name: "stages" }, spec };
  const path = "/apis/signalman.dev/v1alpha1/namespaces/fleet-default/notifications";
  expect(await stage.client.request("POST", path, { body })).toMatchObject({ code: 201 });
}

function waitFor(sha: string, target: string, timeout = "1m") {
  const env = { GITHUB_API_URL: stage.gitHubUrl, GITHUB_TOKEN: "e2e-token", GITHUB_REPOSITORY: repository, GITHUB_SHA: sha };
  return runCommand(wait, [`--context=fleet/fleet-default/canaryval (${target})`, `--timeout=${timeout}`], "", env);
}

test("values that break staging are no success for production, until their fix runs there", async () => {
  const { changes, startedMs } = await readRecording(`${recorded}.jsonl.gz`);
  const commits = await readCommits(`${recorded}.commits.jsonl`);
  const [first = "", bad = "", fix = ""] = commits.map(({ sha }) => sha);
  const history = new RecordedHistory(commits, {});
  await stage.github.createRepository(repository, { history });
  await addNotification();
  const player = new ObjectPlayer(stage.client, Math.round((Date.now() - startedMs - deployedMs) / 1_000) * 1_000);
  const play = async (sha: string, fromMs: number, toMs: number) => {
    await history.setBranch("main", sha);
    for (const change of changes) if (change.ms >= fromMs && change.ms < toMs) await player.play(change);
  };
  const explained = () => runCommand(explain, [`--kubeconfig=${stage.controlPlane.kubeconfigPath}`, "fleet-default/canaryval"]);

  await play(first, 0, deployedMs);
  expect(await waitFor(first, "prod")).toMatchObject({ exitCode: 0 });

  await play(bad, deployedMs, failedMs);
  expect(await waitFor(bad, "staging")).toMatchObject({ exitCode: 1 });
  const held = await waitFor(bad, "prod", "10s");
  expect(held.exitCode).not.toBe(0);
  expect(held.stdout).toMatch(/pending .*held back.*staging/);
  expect(stage.github.statuses(repository, bad).filter(({ state }) => state === "success")).toEqual([]);
  const ofProd = stage.receiver.accepted().filter(({ body }) => body.includes("(prod)"));
  expect(ofProd.map(({ body }) => body)).toEqual(['"fleet-default/canaryval (prod): f0498c2 deployed to 2/2 clusters"']);
  expect((await explained()).stdout).toMatch(
    /\(staging\) .*\n {2}failed;[^]*\(prod\) .*\n {2}not deployed yet; clusters: 0\/2 ready/,
  );

  await play(fix, failedMs, Infinity);
  for (const target of ["staging", "prod"]) expect(await waitFor(fix, target)).toMatchObject({ exitCode: 0 });
  // `run` stores an outcome a second after it has sent it.
  await expect
    .poll(explained, { timeout: 60_000, interval: 500 })
    .toMatchObject({ exitCode: 0, stdout: expect.not.stringContaining("waits for") as unknown });
});
