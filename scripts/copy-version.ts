/** Run by `npm version`: copies the new version from package.json to the chart, the manifests and the examples. */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { version } from "../src/telemetry/version.ts";

const old = process.env["npm_old_version"];
if (old === undefined) throw new Error('The old version is unknown. Run "npm version NEW-VERSION" instead.');

/** Matches versions that specify what to install. Any other version, as in "0.1.0 stored this", always refers to that release. */
const pinned = new RegExp(`(?<=signalman[:-]|\\bv|(?:[vV]ersion|[tT]ag): "?)${old.replaceAll(".", "\\.")}\\b`, "g");
const places = ["README.md", "docs", "deploy", "test/repository/deploy", "test/repository/docs", "test/node"];
const files = execFileSync("git", ["grep", "-IlF", old, "--", ...places], { encoding: "utf8" });
for (const file of files.trimEnd().split("\n")) writeFileSync(file, readFileSync(file, "utf8").replaceAll(pinned, version));
