import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";

const fillerLength = 4_000_000;
const streams = ["stdout", "stderr"] as const;

/**
 * Starts the program with more output on one stream than a pipe holds. `idle` resolves when the program has ended, or has waited for
 * a while after its own output. The program's own timer measures that, so an exit that does not wait always comes first.
 */
function start(args: readonly string[], full: (typeof streams)[number]) {
  const preload = `import { writeSync } from "node:fs";
    process.${full}.write("x".repeat(${fillerLength}));
    const write = process.stderr.write.bind(process.stderr);
    process.stderr.write = (...args) => (setTimeout(() => writeSync(3, "idle"), 300).unref(), write(...args));`;
  const child = spawn(join(import.meta.dirname, "../bin/signalman"), args, {
    env: { PATH: process.env["PATH"] ?? "", NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(preload)}` },
    stdio: ["ignore", "pipe", "pipe", "pipe"],
  }) as ChildProcess & Record<(typeof streams)[number], Readable>;
  onTestFinished(() => void child.kill("SIGKILL"));
  const exited = once(child, "exit").then(([code]) => code as number | null);
  return { child, exited, idle: Promise.race([once(child.stdio[3] as Readable, "data"), exited]) };
}

const example = join(import.meta.dirname, "../deploy/example-notification.yaml");

test.each([
  [["check", example], "stderr", "checked", 0],
  [["check", example], "stdout", "checked", 0],
  [["explain", "--unknown"], "stderr", "--unknown", 2],
] as const)("%j waits for a slow reader of %s", async (args, full, last, code) => {
  const { child, exited, idle } = start(args, full);
  await idle;
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr)]);
  expect({ stdout, stderr }[full].length).toBeGreaterThanOrEqual(fillerLength);
  expect(stderr.slice(-1_000)).toContain(last);
  expect(await exited).toBe(code);
});

test.each(streams)("check ends if the reader of %s closes its pipe", async (full) => {
  const { child, exited, idle } = start(["check", example], full);
  await idle;
  child[full].destroy();
  expect(await exited).toBe(0);
});

test("a closed stdout affects neither stderr nor the exit code", async () => {
  const { child, exited, idle } = start(["check", "--output=json", import.meta.filename], "stderr");
  child.stdout.destroy();
  await idle;
  expect((await text(child.stderr)).length).toBeGreaterThan(fillerLength);
  expect(await exited).toBe(1);
});

test.each(["wait", "send"])("a closed stdout does not end %s with success", async (subcommand) => {
  const { child, exited } = start([subcommand, "--unknown"], "stdout");
  child.stdout.destroy();
  expect(await exited).toBe(2);
});

test.each(streams)("run ends after one SIGTERM, although nobody reads its %s", async (full) => {
  const { child, exited, idle } = start(["run", "--no-app", "--no-watcher"], full);
  await idle;
  child.kill("SIGTERM");
  expect(await exited).toBe(2);
});
