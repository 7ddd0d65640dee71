import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, test } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import { startKubernetesApi } from "../../simulator/faces/kubernetes-api.ts";
import { KubernetesObjects } from "../../simulator/world/kubernetes-objects.ts";
import { emptyFolder, installNode, released } from "./files.ts";
import { root, type, typeWell } from "./terminal.ts";

const oldest = `${manifest.engines.node.replace(">=", "")}.0`;
let oldestNode = "";
beforeAll(async () => {
  oldestNode = await installNode(oldest);
});

test.concurrent.for([
  ["the packed file", released("signalman-VERSION.tgz")],
  ["a git URL", `git+file://${root}`],
] as const)("from %s, the oldest Node runs check, render, replay, the board and the demo", async ([, source], { expect }) => {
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
  // Requests name the Node that makes them.
  const withoutNode = (text: string) => text.replaceAll(/Node\.js\/[^"]+/g, "Node.js");
  expect(replayed).toMatchObject({ status: 0, stdout: expect.stringContaining(`Node.js/${oldest}`) as string });
  expect(withoutNode(replayed.stdout)).toBe(withoutNode(fromTheClone));
  expect(fromTheClone).toContain("s02 deployed to 2/2 clusters");

  expect(await servedScript(folder)).toContain("What runs where");

  const ending = expect.stringContaining("every promise was kept") as string;
  expect(await signalman("demo", "--once")).toEqual({ status: 0, stdout: ending, stderr: "" });
});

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
