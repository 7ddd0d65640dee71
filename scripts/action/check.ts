/** The program of action.yml. */
import { globSync } from "node:fs";
import { input, runVerb } from "./run-verb.ts";

/** Expands wildcards as a shell does: `**` means `*`, and a name without a match stays, so that `check` reports it. */
function expand(name: string): readonly string[] {
  const found = /[*?[]/.test(name) ? globSync(name.replaceAll(/\*+/g, "*")) : [];
  return found.length > 0 ? found.sort() : [name];
}

const names = input("files").match(/\S+/g) ?? [];
await runVerb(["check", "--output=github", "--", ...names.flatMap(expand)]);
