import { readSettings } from "../settings/settings.ts";
import { printSettings } from "../settings/print-settings.ts";
import { checkSource, type Finding } from "./check/check-source.ts";
import { checkTenancy } from "./check/check-tenancy.ts";
import { checkTogether } from "./check/check-together.ts";
import { formatFindings } from "./check/format-findings.ts";
import { readSources, type Unreadable } from "./check/source.ts";
import type { Invocation } from "./invocation.ts";

/**
 * `check FILE…`: validates Notifications without a cluster: schema, URLs, headers, templates and incomplete destinations. Prints
 * errors and suggestions in the format of `--output` (see `formatFindings`).
 * Exit codes: 0 no errors; 1 errors; 2 wrong usage or an unreadable file.
 */
export async function check(invocation: Invocation): Promise<number> {
  const { stdin, stdout, stderr, signal } = invocation;
  const read = readSettings("check", invocation);
  if (read.kind !== "settings") return printSettings("check", read, invocation);
  if (read.operands.length === 0) {
    stderr.write("signalman check: name at least one file, folder, or - for the standard input. [WrongArguments]\n");
    return 2;
  }
  const sources = await readSources(read.operands, { stdin, ...(signal !== undefined && { signal }) });
  const unreadable = sources.filter((it) => "reason" in it);
  const checked = sources.filter((it) => "text" in it).map(checkSource);
  const notifications = checked.flatMap((it) => it.notifications);
  const tenancy = checkTenancy(notifications);
  const findings = [...checked.flatMap((it) => it.findings), ...checkTogether(notifications), ...tenancy.findings];
  const suggestions = [...checked.flatMap((it) => it.suggestions), ...tenancy.suggestions];
  const order = new Map(sources.map((it, index) => [it.file, index]));
  findings.sort((one, other) => compare(one, other, order));
  const reported = [...findings, ...unreadable.map(unreadableFile)];
  stdout.write(formatFindings(reported, { output: read.settings.output, notifications: notifications.length, suggestions }));
  const suggested = suggestions.length === 0 ? "" : `; suggestions: ${suggestions.length}`;
  stderr.write(`Notifications checked: ${notifications.length}; errors: ${findings.length}${suggested}\n`);
  if (unreadable.length > 0) return 2;
  return findings.length > 0 ? 1 : 0;
}

function unreadableFile({ file, reason }: Unreadable): Finding {
  return { file, line: 1, column: 1, code: "UnreadableFile", message: `The file cannot be read: ${reason}.` };
}

/** By file in the order of reading, then by line and column. */
function compare(one: Finding, other: Finding, order: ReadonlyMap<string, number>): number {
  const byFile = (order.get(one.file) ?? 0) - (order.get(other.file) ?? 0);
  return byFile || one.line - other.line || one.column - other.column;
}
