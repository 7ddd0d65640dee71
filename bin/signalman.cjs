#!/usr/bin/env node
// Starts Signalman from the npm package (bin/signalman starts it from a clone). Old Node versions can parse this file, so they
// print the required version instead of a syntax error.
"use strict";

const needed = require("../package.json").engines.node.replace(">=", "");
const [major, minor] = process.versions.node.split(".").map(Number);
const [neededMajor, neededMinor] = needed.split(".").map(Number);

/**
 * Starts this file again with Node's flags, because a running Node cannot take them and Node 20 cannot replace its own process.
 * This process then only passes signals on, and ends as its child does.
 */
function restartWith(flags) {
  // The image has these two as well, and the Dockerfile says why.
  const env = Object.assign({ UV_THREADPOOL_SIZE: "64", MALLOC_ARENA_MAX: "1" }, process.env);
  const args = process.execArgv.concat(flags, __filename, process.argv.slice(2));
  const child = require("node:child_process").spawn(process.execPath, args, { env, stdio: [0, 1, 2, "ipc"] });
  // On Windows the console gives Ctrl-C to the child too, and `kill` would end it at once.
  const passOn = (signal) => process.platform === "win32" || child.kill(signal);
  process.on("SIGTERM", passOn).on("SIGINT", passOn);
  if (process.env.npm_lifecycle_event === "npx") stopWithParent(child);
  child.on("error", (error) => {
    process.stderr.write(`signalman: Node cannot be started with its flags: ${error.message}\n`);
    process.exitCode = 1;
  });
  child.on("exit", (code, signal) => {
    process.off("SIGTERM", passOn).off("SIGINT", passOn);
    process.exitCode = code === null ? 1 : code;
    if (signal !== null) process.kill(process.pid, signal);
  });
}

/** npx passes a signal on to a shell, which ends without passing it further. The only sign of that is a new parent. */
function stopWithParent(child) {
  const parent = process.ppid;
  // A child that is already stopping would take another signal as the order to exit at once.
  setInterval(() => process.ppid === parent || child.killed || child.kill("SIGTERM"), 500).unref();
}

/** Only `run` needs the flags, so the other subcommands save the second process. */
function start() {
  if (process.argv[2] === "run") {
    const text = require("node:fs").readFileSync(require.resolve("../dist/bin/node-flags"), "utf8");
    const missing = text.split(/\s+/).filter((flag) => flag !== "" && !process.execArgv.includes(flag));
    if (missing.length > 0) return restartWith(missing);
    // The channel to the parent closes however that ends, also by SIGKILL. An orphan would keep the Lease.
    process.once("disconnect", () => process.kill(process.pid, "SIGTERM"));
  }
  void import("../dist/src/main.js");
}

if (major < neededMajor || (major === neededMajor && minor < neededMinor)) {
  process.stderr.write(
    `signalman: this is Node ${process.versions.node}, and ${needed} or newer is needed. Install it from https://nodejs.org.\n`,
  );
  process.exitCode = 2;
} else {
  start();
}
