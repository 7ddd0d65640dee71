import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { wrapProse } from "./wrap/wrap-prose.ts";

/** `npm run format` wraps the prose of the docs. With `--check` this only lists files with long lines, and then exits with 1. */

const root = join(import.meta.dirname, "..");
const isCheck = process.argv.includes("--check");
const named = process.argv.slice(2).filter((it) => !it.startsWith("--"));
const generated = ["docs/reference/{events,notification,settings}.md"];
const files = named.length > 0 ? named : ["README.md", ...globSync("docs/**/*.md", { cwd: root, exclude: generated })];

for (const file of files) {
  const before = readFileSync(join(root, file), "utf8");
  const after = wrapProse(before);
  if (after === before) continue;
  if (isCheck) {
    console.error(`${file} has lines of prose that are too long: run npm run format`);
    process.exitCode = 1;
  } else writeFileSync(join(root, file), after);
}
