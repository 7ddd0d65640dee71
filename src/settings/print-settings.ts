import type { Writable } from "node:stream";
import type { ReadSettings } from "./settings.ts";
import { helpOf } from "./settings-help.ts";
import type { Verb } from "./verbs.ts";

type HelpOrRefusal = Exclude<ReadSettings, { readonly kind: "settings" }>;

/** Prints the help (exit code 0), or the reasons why the command does not start, one per line (exit code 2). */
export function printSettings(
  verb: Verb,
  read: HelpOrRefusal,
  { stdout, stderr }: { stdout: Writable; stderr: Writable },
): number {
  if (read.kind === "help") {
    stdout.write(helpOf(verb));
    return 0;
  }
  for (const { code, message } of read.problems) stderr.write(`signalman ${verb}: ${message} [${code}]\n`);
  return 2;
}
