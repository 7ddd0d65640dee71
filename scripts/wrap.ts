import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { wrapProse } from "./wrap/wrap-prose.ts";
import { writtenFiles } from "./wrap/written-files.ts";

/** `npm run format` wraps the prose of every Markdown file. With `--check` this only lists files with long lines, and then exits with 1. */

const root = join(import.meta.dirname, "..");
const isCheck = process.argv.includes("--check");
const named = process.argv.slice(2).filter((it) => !it.startsWith("--"));
const generated = new Set(["events", "notification", "settings"].map((it) => `docs/reference/${it}.md`));
const files = named.length > 0 ? named : writtenFiles("*.md").filter((it) => !generated.has(it));

for (const file of files) {
  const before = readFileSync(join(root, file), "utf8");
  const after = wrapProse(before);
  if (after === before) continue;
  if (isCheck) {
    console.error(`${file} has lines of prose that are too long: run npm run format`);
    process.exitCode = 1;
  } else writeFileSync(join(root, file), after);
}
