import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseDocument } from "../docs/markdown.ts";
import { root } from "./terminal.ts";

/** The workflows in the docs that use one of the actions. */
export const exampleWorkflows: readonly string[] = globSync("docs/**/*.md", { cwd: root })
  .sort()
  .flatMap((page) => parseDocument(page, readFileSync(join(root, page), "utf8")).blocks.map((it) => it.text))
  .filter((text) => /^jobs:/m.test(text) && /uses: \S+\/signalman[/@]/.test(text));
