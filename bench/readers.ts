import { execFile, spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { until } from "../test/e2e/until.ts";
import { compiledProgram } from "./compiled.ts";

export function status(args: readonly string[]): Promise<{ stdout: string }> {
  return promisify(execFile)(compiledProgram(), ["status", ...args], { maxBuffer: Infinity, timeout: 120_000 });
}

/** Starts a board, and waits for its first view. Returns its RSS in MB, which only Linux shows in this way. */
export async function firstView(args: readonly string[]): Promise<number> {
  const board = spawn(compiledProgram(), ["board", "--port=0", ...args], { stdio: ["ignore", "pipe", "inherit"] });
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
