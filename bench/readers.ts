import { execFile, spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { until } from "../test/e2e/until.ts";

const program = resolve(import.meta.dirname, "../bin/signalman");

export function status(args: readonly string[]): Promise<{ stdout: string }> {
  return promisify(execFile)(program, ["status", ...args], { maxBuffer: Infinity, timeout: 120_000 });
}

/** Starts a board, and waits for its first view. Returns its RSS in MB, which only Linux shows in this way. */
export async function firstView(args: readonly string[], [file = program, ...first]: readonly string[] = []): Promise<number> {
  const board = spawn(file, [...first, "board", "--port=0", ...args], { stdio: ["ignore", "pipe", "inherit"] });
  try {
    const signal = AbortSignal.timeout(120_000);
    const { value: line } = await createInterface({ input: board.stdout, signal })[Symbol.asyncIterator]().next();
    if (line === undefined) throw new Error("the board did not start");
    const address = new URL("view.json", /http:\S+/.exec(line)?.[0]);
    const hasView = async () => ((await (await fetch(address, { signal })).json()) as { view: unknown }).view !== null;
    await until("the board has a view", hasView);
    const figures = process.platform === "linux" ? readFileSync(`/proc/${board.pid}/status`, "utf8") : "";
    return (Number(/VmRSS:\s*(\d+)/.exec(figures)?.[1]) * 1_024) / 1e6;
  } finally {
    board.kill();
  }
}

/** Compiles Signalman as the image does, and returns its command. In a clone, the board also holds the tools that build its page. */
export async function compiledCommand(): Promise<readonly string[]> {
  const root = resolve(import.meta.dirname, "..");
  await promisify(execFile)(process.execPath, ["scripts/build.ts"], { cwd: root });
  const flags = readFileSync(resolve(root, "bin/node-flags"), "utf8").trim().split(/\s+/);
  return [process.execPath, ...flags, resolve(root, "dist/src/main.js")];
}
