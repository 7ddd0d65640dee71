import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { renderCommand } from "../../src/commands/render.ts";
import { statusCommand } from "../../src/commands/status.ts";
import { runCommand } from "../repository/docs/run-command.ts";
import { startSampleBoard } from "../support/samples/board.ts";
import { SimulatedStage } from "./simulated-stage.ts";
import { until } from "./until.ts";

// Tests the commands that read a live cluster, while a real process runs. Stages come only from the clusters' labels.

let stage: SimulatedStage;

beforeAll(async () => {
  stage = await SimulatedStage.start();
  await stage.product.ready();
  stage.fleet.setClusterLabels("berlin", { env: "production" });
  stage.fleet.setClusterLabels("lisbon", { env: "dev" });
  const pager = { ...stage.webhook("pay"), events: ["AppFailed"], when: 'stage == "prod"' };
  stage.notify("pay", { destinations: [{ name: "history", history: {} }, pager] });
  await stage.commit("pay");
  stage.addGitRepo("pay");
  await until("the app runs", async () => (await shownStages()).join() === "dev deployed,production deployed");
  stage.fleet.deleteWorkload({ gitRepo: "pay", path: "app", cluster: "berlin" });
  await until("production fails", async () => (await shownStages()).join() === "dev deployed,production degraded");
});
afterAll(() => stage?.stop());

async function shownStages(): Promise<readonly string[]> {
  const { stdout } = await runCommand(statusCommand, ["-n", "fleet-default", "-o", "json"], "", stage.environment);
  const { apps = [] } = JSON.parse(stdout || "{}") as { apps?: { stages: { name: string; current: { state: string } }[] }[] };
  return apps.flatMap((app) => app.stages.map((it) => `${it.name} ${it.current.state}`));
}

test("the condition suggests the stage's spelling that the filter does not match", async () => {
  await until("the warning is there", () => stage.condition("pay", "Ready").includes("production"));
  expect(stage.condition("pay", "Ready")).toMatch(
    /^True .*Did you mean "production"\?.* Existing stages: "dev", "production"\.$/,
  );
});

function rendered(when: string, gitRepo = "pay") {
  const file = JSON.stringify({
    apiVersion: "signalman.dev/v1alpha1",
    kind: "Notification",
    metadata: { name: "chat", namespace: "fleet-default" },
    spec: { destinations: [{ name: "chat", when, webhook: { preset: "slack", url: "https://hooks.example.com" } }] },
  });
  return runCommand(
    renderCommand,
    ["-", "--event", "AppFailed", "--gitrepo", `fleet-default/${gitRepo}`],
    file,
    stage.environment,
  );
}

/** Which clusters the board lists for the app's stage "production". */
async function boardClusters(app: string): Promise<readonly string[]> {
  const board = await startSampleBoard(readFileSync(stage.environment["KUBECONFIG"]!, "utf8"));
  try {
    await fetch(new URL("view.json", board.url));
    const clusters = await (await fetch(new URL(`clusters.json?app=fleet-default/${app}&target=production`, board.url))).text();
    return ["berlin", "lisbon"].filter((it) => clusters.includes(it));
  } finally {
    await board.close();
  }
}

test("render warns too, and tries a filter on each stage", async () => {
  expect((await rendered('stage == "prod"')).stderr).toContain('Did you mean "production"?');
  const { stdout } = await rendered("production");
  expect([stdout.includes("failed in production"), stdout.includes("failed in dev")]).toEqual([true, false]);
});

test("the board lists only a stage's own clusters", async () => {
  expect(await boardClusters("pay")).toEqual(["berlin"]);
});

test("a single word in a GitRepo's name does not hide production from render or from the board", async () => {
  const name = "sap-integration";
  stage.notify(name, { destinations: [{ name: "history", history: {} }] });
  await stage.commit(name);
  stage.addGitRepo(name);
  await until("the app runs", async () => (await shownStages()).includes("production deployed"));
  expect((await rendered("production", name)).stdout).toContain("failed in production");
  expect(await boardClusters(name)).toEqual(["berlin"]);
});
