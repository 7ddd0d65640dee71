import { checkSource, type CheckFinding, getValidNotification } from "./check/check-source.ts";
import { checkRuleEgress } from "./check/check-rule-egress.ts";
import { checkTenancy } from "./check/check-tenancy.ts";
import { checkLikelyMistakes, checkLimits, checkTogether } from "./check/check-together.ts";
import { formatFindings } from "./check/format-findings.ts";
import { readSources, type UnreadableFile } from "./check/source.ts";
import { defineCommand } from "./command.ts";
import { traceMergedRules } from "./check/field-origins.ts";
import { toOriginsJson, formatOrigins, formatRuleTitle } from "./explain/rule-origins.ts";

/**
 * `check FILE…`: validates Notifications without a cluster: schema, URLs, headers, templates and incomplete destinations. Prints
 * errors and suggestions in the format of `--output` (see `formatFindings`). Without errors, it also shows where the fields of
 * overridden destinations come from: in text on standard error, because scripts read one finding from each line of the output.
 * Exit codes: 0 no errors; 1 errors; 2 wrong usage or an unreadable file.
 */
export const checkCommand = defineCommand("check", async ({ settings, operands, stdin, stdout, stderr, signal, usageError }) => {
  if (operands.length === 0) return usageError("specify at least one file or folder, or - for standard input.");
  const sources = await readSources(operands, { stdin, signal });
  const unreadable = sources.filter((it) => "reason" in it);
  const checked = sources.filter((it) => "text" in it).map(checkSource);
  const notifications = checked.flatMap((it) => it.notifications);
  const excess = checkLimits(notifications);
  // Above a limit, the Notifications are not compared with each other.
  const compared = excess.length > 0 ? [] : notifications;
  const tenancy = checkTenancy(compared);
  const egress = checkRuleEgress(compared, settings.allowEgress);
  const findings = [
    ...checked.flatMap((it) => it.findings),
    ...excess,
    ...checkTogether(compared),
    ...tenancy.findings,
    ...egress.findings,
  ];
  const suggestions = [
    ...checked.flatMap((it) => it.suggestions),
    ...tenancy.suggestions,
    ...egress.suggestions,
    ...checkLikelyMistakes(compared),
  ];
  const order = new Map(sources.map((it, index) => [it.file, index]));
  const getFileIndex = ({ file }: CheckFinding) => order.get(file) ?? 0;
  findings.sort((one, other) => getFileIndex(one) - getFileIndex(other) || one.line - other.line || one.column - other.column);
  const reported = [...findings, ...unreadable.map(toUnreadableFinding)];
  const merged = findings.length > 0 ? [] : traceMergedRules(notifications.flatMap((it) => getValidNotification(it) ?? []));
  if (settings.output === "text")
    for (const { rule, traced } of merged) stderr.write(`${formatRuleTitle(rule)}\n${formatOrigins(traced, "  ")}\n`);
  const rules = merged.map((it) => toOriginsJson(it));
  stdout.write(formatFindings(reported, { output: settings.output, notifications: notifications.length, suggestions, rules }));
  const suggested = suggestions.length === 0 ? "" : `; suggestions: ${suggestions.length}`;
  stderr.write(`Notifications checked: ${notifications.length}; errors: ${findings.length}${suggested}\n`);
  if (unreadable.length > 0) return 2;
  return findings.length > 0 ? 1 : 0;
});

function toUnreadableFinding({ file, reason }: UnreadableFile): CheckFinding {
  return { file, line: 1, column: 1, code: "UnreadableFile", message: `The file cannot be read: ${reason}.` };
}
