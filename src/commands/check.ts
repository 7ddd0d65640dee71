import { checkSource, type Finding, validOf } from "./check/check-source.ts";
import { checkTenancy } from "./check/check-tenancy.ts";
import { checkDoubts, checkLimits, checkTogether } from "./check/check-together.ts";
import { formatFindings } from "./check/format-findings.ts";
import { readSources, type Unreadable } from "./check/source.ts";
import { command } from "./command.ts";
import { mergedRulesOf } from "./check/field-origins.ts";
import { originsJson, originsText, ruleTitle } from "./explain/rule-origins.ts";

/**
 * `check FILE…`: validates Notifications without a cluster: schema, URLs, headers, templates and incomplete destinations. Prints
 * errors and suggestions in the format of `--output` (see `formatFindings`). Without errors, it also shows where the fields of
 * overridden destinations come from: in text on standard error, because scripts read one finding from each line of the output.
 * Exit codes: 0 no errors; 1 errors; 2 wrong usage or an unreadable file.
 */
export const check = command("check", async ({ settings, operands, stdin, stdout, stderr, signal, misuse }) => {
  if (operands.length === 0) return misuse("specify at least one file or folder, or - for standard input.");
  const sources = await readSources(operands, { stdin, signal });
  const unreadable = sources.filter((it) => "reason" in it);
  const checked = sources.filter((it) => "text" in it).map(checkSource);
  const notifications = checked.flatMap((it) => it.notifications);
  const excess = checkLimits(notifications);
  // Above a limit, the Notifications are not compared with each other.
  const compared = excess.length > 0 ? [] : notifications;
  const tenancy = checkTenancy(compared);
  const findings = [...checked.flatMap((it) => it.findings), ...excess, ...checkTogether(compared), ...tenancy.findings];
  const suggestions = [...checked.flatMap((it) => it.suggestions), ...tenancy.suggestions, ...checkDoubts(compared)];
  const order = new Map(sources.map((it, index) => [it.file, index]));
  const placeOf = ({ file }: Finding) => order.get(file) ?? 0;
  findings.sort((one, other) => placeOf(one) - placeOf(other) || one.line - other.line || one.column - other.column);
  const reported = [...findings, ...unreadable.map(unreadableFile)];
  const merged = findings.length > 0 ? [] : mergedRulesOf(notifications.flatMap((it) => validOf(it) ?? []));
  if (settings.output === "text")
    for (const { rule, traced } of merged) stderr.write(`${ruleTitle(rule)}\n${originsText(traced, "  ")}\n`);
  const rules = merged.map((it) => originsJson(it));
  stdout.write(formatFindings(reported, { output: settings.output, notifications: notifications.length, suggestions, rules }));
  const suggested = suggestions.length === 0 ? "" : `; suggestions: ${suggestions.length}`;
  stderr.write(`Notifications checked: ${notifications.length}; errors: ${findings.length}${suggested}\n`);
  if (unreadable.length > 0) return 2;
  return findings.length > 0 ? 1 : 0;
});

function unreadableFile({ file, reason }: Unreadable): Finding {
  return { file, line: 1, column: 1, code: "UnreadableFile", message: `The file cannot be read: ${reason}.` };
}
