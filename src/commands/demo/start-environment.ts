import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable, Writable } from "node:stream";
import { demoNames, type DemoWorld, startDemoWorld } from "../../../simulator/demo-world.ts";
import { startDownstreamApi } from "../../../simulator/faces/downstream-api.ts";
import { type DemoPage, startDemoPage } from "../../../simulator/page/demo-page.ts";
import { ProductProcess, type ProductProcessOptions } from "../../../simulator/product-process.ts";
import { demoNotification } from "../../../simulator/story/demo-notification.ts";
import { readSettings, type Settings } from "../../settings/settings.ts";
import { type RunningBoard, startBoard } from "../board/start-board.ts";
import { explainCommand } from "../explain.ts";
import { logLevels } from "../../settings/settings-table.ts";

export interface DemoOptions {
  /** The port of the page. 0 picks a free port; null serves no page and no board. */
  readonly port: number | null;
  /** The level of Signalman's log that is written to `stderr`; "info" shows only errors. */
  readonly logLevel: Settings["logLevel"];
  readonly stderr: Writable;
  readonly signal: AbortSignal;
}

/** The running parts of the demo. */
export interface DemoEnvironment {
  readonly world: DemoWorld;
  readonly product: ProductProcess;
  readonly page: DemoPage | null;
  readonly board: RunningBoard | null;
  /** The path of the kubeconfig. */
  readonly kubeconfig: string;
  /** Aborted when the user presses a button on the page, which ends the story. */
  readonly takenOver: AbortSignal;
  close(): Promise<void>;
}

/** Starts the simulators, Signalman as a child process, the page and the board. If one cannot start, cleans up and rejects. */
export async function startDemoEnvironment(options: DemoOptions): Promise<DemoEnvironment> {
  const { port, signal } = options;
  const world = await startDemoWorld();
  const directory = await mkdtemp(join(tmpdir(), "signalman-demo-"));
  const kubeconfig = join(directory, "kubeconfig");
  const downstream = await startDownstreamApi(world.fleet);
  const workloadKubeconfig = join(directory, "workload-kubeconfig");
  const accessFlags = [
    `--kubeconfig=${kubeconfig}`,
    `--workload-kubeconfig=${workloadKubeconfig}`,
    `--workload-workspace=${demoNames.namespace}`,
  ];
  const takenOver = new AbortController();
  let product: ProductProcess | null = null;
  let page: DemoPage | null = null;
  let board: RunningBoard | null = null;
  const close = async () => {
    await Promise.all([page?.close(), board?.close()]);
    await product?.stop();
    await Promise.all([world.close(), downstream.close()]);
    await rm(directory, { recursive: true, force: true });
  };
  try {
    await writeFile(kubeconfig, world.kubeconfig, { mode: 0o600 });
    await writeFile(workloadKubeconfig, downstream.kubeconfig, { mode: 0o600 });
    demoNotification(world);
    const onAct = () => takenOver.abort(new Error("the user has taken over"));
    const explainDemo = () => runExplain(accessFlags, signal);
    if (port !== null) board = await startDemoBoard(kubeconfig);
    product = new ProductProcess(
      buildProductOptions(world, board ? [...accessFlags, `--board-url=${board.url}`] : accessFlags, options),
    );
    if (port !== null && board !== null)
      page = await startDemoPage({ world, product, port, explain: explainDemo, onAct, boardUrl: board.url });
    await product.start();
  } catch (error) {
    await close();
    throw error;
  }
  return { world, product, page, board, kubeconfig, takenOver: takenOver.signal, close };
}

/** The board starts before the first rollout, so its warning of an empty history is not printed. */
function startDemoBoard(kubeconfig: string): Promise<RunningBoard> {
  const read = readSettings("board", { args: [`--kubeconfig=${kubeconfig}`, "--all-namespaces", "--port=0"], env: {} });
  if (read.kind !== "settings") throw new Error("the board rejected the demo's flags");
  return startBoard(read.settings, () => {});
}

/** The output of `signalman explain` for the demo's GitRepo, whatever its exit code is. */
async function runExplain(accessFlags: readonly string[], signal: AbortSignal): Promise<string> {
  const output: string[] = [];
  const sink = new Writable({ write: (chunk: Buffer, _encoding, done) => (output.push(chunk.toString()), done()) });
  const args = [...accessFlags, `${demoNames.namespace}/${demoNames.gitRepo}`];
  await explainCommand({ args, env: {}, stdin: Readable.from([]), stdout: sink, stderr: sink, signal });
  return output.join("");
}

/** Signalman's flags and environment variables. It can reach the simulators on this machine and nothing else. */
function buildProductOptions(
  world: DemoWorld,
  flags: readonly string[],
  { logLevel, stderr }: DemoOptions,
): ProductProcessOptions {
  const { app, privateKey } = world.gitHub.installations;
  // The log would clutter the story, so only errors are shown by default.
  const minLevel = logLevels.indexOf(logLevel === "info" ? "error" : logLevel);
  const isShown = (line: string) => logLevels.findIndex((level) => line.startsWith(`{"level":"${level}"`)) >= minLevel;
  return {
    args: [
      "--no-app",
      "--host=127.0.0.1",
      "--ops-port=0",
      "--allow-egress=127.0.0.1/32",
      ...flags,
      `--log-level=${minLevel < logLevels.indexOf("info") ? logLevel : "info"}`,
    ],
    // POD_UID lets a restarted process take over its own Lease at once, as in a Pod.
    env: { APP_ID: String(app.id), PRIVATE_KEY: privateKey, GITHUB_API_URL: world.urls.gitHub, POD_UID: "demo" },
    onLog: (line) => {
      if (isShown(line)) stderr.write(`${line}\n`);
    },
  };
}
