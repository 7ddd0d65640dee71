import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, type TestContext, test } from "vitest";
import manifest from "../../../package.json" with { type: "json" };
import { startKubernetesApi } from "../../../simulator/faces/kubernetes-api.ts";
import { KubernetesObjects } from "../../../simulator/world/kubernetes-objects.ts";
import { emptyFolder, installNode, released } from "./files.ts";
import { root, type, typeWell } from "./terminal.ts";
import { SimulatedStage } from "../../e2e/simulated-stage.ts";
import { until } from "../../e2e/until.ts";
import { patienceMs } from "../../patience.ts";

const oldest = `${manifest.engines.node.replace(">=", "")}.0`;
let oldestNode = "";
beforeAll(async () => {
  oldestNode = await installNode(oldest);
});

test.concurrent.for([
  ["the packed file", released("signalman-VERSION.tgz")],
  ["a git URL", `git+file://${root}`],
] as const)("from %s, the oldest Node runs check, render, replay, the board, the demo and run", async ([, source], context) => {
  const { expect } = context;
  const folder = emptyFolder();
  const surroundings = { folder, path: [oldestNode] };
  await typeWell(["npm", "install", "--prefer-offline", "--no-audit", "--no-fund", source], surroundings);
  copyFileSync(join(root, "deploy/example-notification.yaml"), join(folder, "notification.yaml"));
  copyFileSync(join(root, "test/recordings/0.16.1-02-second-commit.jsonl.gz"), join(folder, "fleet.jsonl.gz"));
  const signalman = (...args: string[]) => type(["npx", "--no", "--", "signalman", ...args], surroundings);

  expect((await signalman("--version")).stdout).toBe(`signalman ${manifest.version}\n`);
  const checked = await signalman("check", "notification.yaml");
  expect(checked).toMatchObject({ status: 0, stdout: "" });
  expect(checked.stderr).toContain("Notifications checked: 1; errors: 0");
  const rendered = await signalman("render", "notification.yaml", "--event", "GitRepoReady");
  expect(rendered.stdout).toContain("/repos/acme/shop/statuses/");

  const replay = ["replay", "fleet.jsonl.gz", "--notification", "notification.yaml"];
  const replayed = await signalman(...replay);
  const fromTheClone = await typeWell([join(root, "bin/signalman"), ...replay], { folder });
  // Requests include the Node version that sends them.
  const withoutNode = (text: string) => text.replaceAll(/Node\.js\/[^"]+/g, "Node.js");
  expect(replayed).toMatchObject({ status: 0, stdout: expect.stringContaining(`Node.js/${oldest}`) as string });
  expect(withoutNode(replayed.stdout)).toBe(withoutNode(fromTheClone));
  expect(fromTheClone).toContain("s02 deployed to 2/2 clusters");

  expect((await signalman("recipe", "slack")).stdout).toContain("preset: slack");
  expect((await signalman("preset", "slack")).stdout).toContain("kind: Notification");
  expect(await servedScript(folder)).toContain("Apps by stage");

  const ending = expect.stringContaining("All guarantees held") as string;
  expect(await signalman("demo", "--once")).toEqual({ status: 0, stdout: ending, stderr: "" });

  await reportsRollouts(join(folder, "node_modules/.bin/signalman"), context);
});

/**
 * `run` reports rollouts, and stops on SIGTERM. With this many rollouts, more than ten requests listen to one signal at the same
 * time.
 */
async function reportsRollouts(program: string, context: TestContext): Promise<void> {
  const stage = await SimulatedStage.start({ program });
  context.onTestFinished(async () => void (await stage.stop()));
  await stage.product.ready(patienceMs);
  const commits = new Map<string, string>();
  for (const name of Array.from({ length: 20 }, (_, index) => `shop-${index}`)) {
    stage.notify(name, {
      destinations: [{ name: "status", github: { commitStatus: { scope: "gitRepo" } } }, stage.webhook(name)],
    });
    commits.set(name, await stage.commit(name));
  }
  const isAccepted = (name: string) => stage.condition(name, "Ready").startsWith("True");
  await until("the Notifications are accepted", () => [...commits.keys()].every(isAccepted));
  for (const name of commits.keys()) stage.addGitRepo(name);
  for (const [name, sha] of commits) {
    await until("the status is green", () => stage.status(name, sha) === "success Deployed to 2/2 clusters");
    await until("the receiver is told", () => stage.hooks(name).some((it) => it.body.includes(sha)));
  }
  context.expect(await stage.product.stop()).toBe(0);
  // Signalman logs JSON. Any other line is a warning from Node.
  context.expect(stage.product.log.filter((line) => !line.startsWith("{"))).toEqual([]);
}

/** The page's script, as the installed board serves it. */
async function servedScript(folder: string): Promise<string> {
  const kubernetes = await startKubernetesApi(new KubernetesObjects({ nowMs: 0 }));
  writeFileSync(join(folder, "kubeconfig"), kubernetes.kubeconfig);
  const args = ["node_modules/.bin/signalman", "board", "--kubeconfig=kubeconfig", "--port=0"];
  const board = spawn(join(oldestNode, "node"), args, { cwd: folder, stdio: ["ignore", "pipe", "inherit"] });
  try {
    const [line] = (await Promise.race([once(board.stdout, "data"), once(board, "exit")])) as [unknown];
    return await (await fetch(`${/http\S+/.exec(String(line))?.[0]}board.js`)).text();
  } finally {
    board.kill();
    await kubernetes.close();
  }
}
