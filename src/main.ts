import { once } from "node:events";
import { setTimeout as delay } from "node:timers/promises";
import { describeUnknownName } from "./settings/named-list.ts";
import { formatSubcommandHelp, formatOverviewHelp } from "./settings/settings-help.ts";
import { type Subcommand, subcommands } from "./settings/subcommands.ts";
import { stopOnSignals } from "./stop-on-signals.ts";
import { version } from "./telemetry/version.ts";
import type { Command, Invocation } from "./commands/invocation.ts";

/** Runs the subcommand and returns the exit code. */
async function main([subcommand = "", ...args]: readonly string[], io: Omit<Invocation, "args">): Promise<number> {
  const { stdout, stderr } = io;
  const known = subcommands.find((it) => it === subcommand);
  if (known !== undefined) return (await commands[known]())({ ...io, args });
  if (["version", "--version"].includes(subcommand)) {
    stdout.write(`signalman ${version}\n`);
    return 0;
  }
  const helpWords = new Set(["help", "--help", "-h"]);
  const isHelp = helpWords.has(subcommand);
  const name = isHelp ? (args.find((it) => !helpWords.has(it)) ?? "") : subcommand;
  const topic = subcommands.find((it) => it === name);
  if (name === "" || topic !== undefined) {
    (isHelp ? stdout : stderr).write(topic === undefined ? formatOverviewHelp() : formatSubcommandHelp(topic));
    return isHelp ? 0 : 2;
  }
  stderr.write(`signalman: ${describeUnknownName("subcommand", name, subcommands)} See "signalman --help".\n`);
  return 2;
}

/** Each command's libraries are loaded when it is called: `check` needs neither Kubernetes nor GitHub. */
const commands: Readonly<Record<Subcommand, () => Promise<Command>>> = {
  run: async () => (await import("./commands/run.ts")).runCommand,
  demo: async () => (await import("./commands/demo.ts")).demoCommand,
  doctor: async () => (await import("./commands/doctor.ts")).doctorCommand,
  check: async () => (await import("./commands/check.ts")).checkCommand,
  render: async () => (await import("./commands/render.ts")).renderCommand,
  send: async () => (await import("./commands/send.ts")).sendCommand,
  recipe: async () => (await import("./commands/recipe.ts")).recipeCommand,
  preset: async () => (await import("./commands/preset.ts")).presetCommand,
  explain: async () => (await import("./commands/explain.ts")).explainCommand,
  status: async () => (await import("./commands/status.ts")).statusCommand,
  history: async () => (await import("./commands/history.ts")).historyCommand,
  board: async () => (await import("./commands/board.ts")).boardCommand,
  record: async () => (await import("./commands/record.ts")).recordCommand,
  replay: async () => (await import("./commands/replay.ts")).replayCommand,
  wait: async () => (await import("./commands/wait.ts")).waitCommand,
  setup: async () => (await import("./commands/setup.ts")).setupCommand,
};

/** Exits when both readers have taken all output, or have closed their pipes. A failure's code is not replaced by 0. */
async function exitAfterOutput(code: number): Promise<void> {
  process.exitCode ||= code;
  const written = Promise.all([stdout, stderr].map((it) => new Promise((resolve) => it.write("", resolve))));
  // A log collector that has stopped reading must not block the shutdown of a Pod.
  const lastLogsMs = 500;
  await (process.argv[2] === "run" ? Promise.race([written, stopped.then(() => delay(lastLogsMs))]) : written);
  // Wait before the exit. V8's background compiler may need the main thread for a garbage collection, while an exiting main
  // thread waits for the compiler: a deadlock (nodejs/node#54918). With our heap flags, 56 of 900 processes that exited while
  // busy hung; after a moment without JavaScript, 0 of 750.
  const lastCompilationsMs = 50;
  setTimeout(() => process.exit(), lastCompilationsMs);
}

const signal = stopOnSignals();
const stopped = once(signal, "abort");
const { env, stdin, stdout, stderr } = process;
// EPIPE is not a failure: the reader closed the pipe, as in `signalman check . | head`. But the exit code of `wait` and `send`
// reports whether something was deployed or delivered, so they run to completion.
if (!["wait", "send"].includes(process.argv[2] ?? ""))
  stdout.once("error", (error: NodeJS.ErrnoException) => void exitAfterOutput(error.code === "EPIPE" ? 0 : 1));
// Every write to a closed pipe fails again. That must not crash the process while the other stream has a reader.
for (const stream of [stdout, stderr]) stream.on("error", () => {});
await exitAfterOutput(await main(process.argv.slice(2), { env, stdin, stdout, stderr, signal }));
