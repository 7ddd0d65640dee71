#!/usr/bin/env node
// Starts Signalman from the npm package (bin/signalman starts it from a clone). Old Node versions can parse this file, so they
// print the required version instead of a syntax error.
"use strict";

const needed = require("../package.json").engines.node.replace(">=", "");
const [major, minor] = process.versions.node.split(".").map(Number);
const [neededMajor, neededMinor] = needed.split(".").map(Number);

if (major < neededMajor || (major === neededMajor && minor < neededMinor)) {
  process.stderr.write(
    `signalman: this is Node ${process.versions.node}, and ${needed} or newer is needed. Install it from https://nodejs.org.\n`,
  );
  process.exitCode = 2;
} else {
  void import("../dist/src/main.js");
}
