import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { expect, test } from "vitest";

test("a signal that arrives twice stops gracefully; a later one ends the process immediately", async () => {
  const file = JSON.stringify(join(import.meta.dirname, "stop-on-signals.ts"));
  const program = `
    const { stopOnSignals } = await import(${file});
    stopOnSignals().addEventListener("abort", () => console.log("stopping"));
    setInterval(() => {}, 1_000);
    console.log("started");
  `;
  const child = spawn(process.execPath, ["--input-type=module", "-e", program], { stdio: ["ignore", "pipe", "inherit"] });
  const ended = once(child, "exit");
  await once(child.stdout, "data");
  child.kill("SIGINT");
  expect(String(await once(child.stdout, "data"))).toBe("stopping\n");
  child.kill("SIGINT");
  child.kill("SIGTERM");
  await pause(1_100);
  expect([child.exitCode, child.signalCode]).toEqual([null, null]);
  child.kill("SIGINT");
  expect(await ended).toEqual([null, "SIGINT"]);
});
