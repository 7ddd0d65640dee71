/** The entry point of action.yml. */
import { globSync } from "node:fs";
import { input, runSubcommand } from "./run-subcommand.ts";

/** Expands wildcards as a shell does: `**` means `*`, and a name without a match stays, so that `check` reports it. */
function expand(name: string): readonly string[] {
  const found = /[*?[]/.test(name) ? globSync(name.replaceAll(/\*+/g, "*")) : [];
  return found.length > 0 ? found.sort() : [name];
}

const names = input("files").match(/\S+/g) ?? [];
await runSubcommand(["check", "--output=github", "--", ...names.flatMap(expand)]);
