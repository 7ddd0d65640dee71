import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import manifest from "../../../package.json" with { type: "json" };
import { startKubernetesApi } from "../../../simulator/faces/kubernetes-api.ts";
import { nodeFlags } from "../../../simulator/product-process.ts";
import { KubernetesObjects } from "../../../simulator/world/kubernetes-objects.ts";
import { until } from "../../e2e/until.ts";
import { emptyFolder, installNode, released } from "./files.ts";
import { root, type, typeWell } from "./terminal.ts";

let oldestNode = "";
/** The command, installed from the packed file. */
let program = "";
beforeAll(async () => {
  oldestNode = await installNode(`${manifest.engines.node.replace(">=", "")}.0`);
  const [folder, source] = [emptyFolder(), released("signalman-VERSION.tgz")];
  await typeWell(["npm", "install", "--prefer-offline", "--no-audit", "--no-fund", source], { folder, path: [oldestNode] });
  program = join(folder, "node_modules/.bin/signalman");
});

test("the packed file installs no other package", () => {
  const installed = JSON.parse(readFileSync(join(program, "../../.package-lock.json"), "utf8")) as { packages: object };
  expect(Object.keys(installed.packages)).toEqual(["node_modules/signalman"]);
});

describe("run on the oldest Node", () => {
  /** Starts `run` in a process group of its own. `ended` resolves once no process has its output open, so an orphan delays it. */
  async function started([file, ...words]: readonly [string, ...string[]] = [program]) {
    const kubernetes = await startKubernetesApi(new KubernetesObjects({ nowMs: 0 }));
    const KUBECONFIG = join(emptyFolder(), "kubeconfig");
    writeFileSync(KUBECONFIG, kubernetes.kubeconfig);
    const args = [...words, "run", "--no-app", "--ops-port=0", "--host=127.0.0.1"];
    const env = { PATH: [oldestNode, process.env["PATH"]].join(delimiter), KUBECONFIG };
    const command = spawn(file, args, {
      cwd: join(program, "../../.."),
      env,
      detached: true,
      stdio: ["ignore", "pipe", "inherit"],
    });
    const pid = command.pid!;
    let log = "";
    command.stdout.on("data", (it) => (log += String(it)));
    const ended = once(command, "close").then(([code, signal]) => ({ code, signal, isStopped: log.includes('"stopped"') }));
    onTestFinished(async () => {
      if (!command.stdout.closed) process.kill(-pid, "SIGKILL");
      await kubernetes.close();
    });
    await until("it has started", () => log.includes('"started"'));
    return { pid, childPid: Number(readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8")), ended };
  }

  test("has the flags and the variables of the image, and stops on SIGINT", async () => {
    const { pid, childPid, ended } = await started();
    const listIn = (file: string) => readFileSync(`/proc/${childPid}/${file}`, "utf8").split("\0");
    const ofImage = readFileSync(join(root, "Dockerfile"), "utf8").match(/(?<=^ENV .*)\b(?!NODE_ENV)[A-Z_]+=\S+/gm)!;
    expect(listIn("cmdline")).toEqual(expect.arrayContaining(nodeFlags));
    expect(listIn("environ")).toEqual(expect.arrayContaining(ofImage));
    process.kill(pid, "SIGINT");
    expect(await ended).toEqual({ code: 0, signal: null, isStopped: true });
  });

  test("leaves no process behind if the command is killed", async () => {
    const { pid, ended } = await started();
    process.kill(pid, "SIGKILL");
    expect(await ended).toEqual({ code: null, signal: "SIGKILL", isStopped: true });
  });

  test("stops if only its parent npx gets SIGTERM", async () => {
    const { pid, ended } = await started(["npx", "--no", "signalman"]);
    process.kill(pid, "SIGTERM");
    expect(await ended).toMatchObject({ isStopped: true });
  });

  test("exits with the signal that terminated its child", async () => {
    const { childPid, ended } = await started();
    process.kill(childPid, "SIGKILL");
    expect(await ended).toEqual({ code: null, signal: "SIGKILL", isStopped: false });
  });

  test("keeps the exit code and the message for invalid settings", async () => {
    expect(await type([program, "run", "--no-app", "--no-watcher"], { folder: emptyFolder(), path: [oldestNode] })).toEqual({
      status: 2,
      stdout: "",
      stderr: "signalman run: --no-app and --no-watcher together leave nothing to run. Remove one of them. [SettingConflict]\n",
    });
  });
});
