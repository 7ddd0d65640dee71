import { getSourceKind } from "../../core/fleet/helm-op.ts";
import { formatNotificationName } from "../../core/notification/resolving/context-conflicts.ts";
import { formatPath, formatProblem } from "../../core/notification/schema/problem.ts";
import type { NotificationProblem } from "../../core/notification/schema/notification.ts";
import { type ExplainedRule, formatNotInherited, formatOriginLines, toOriginsJson, formatRuleTitle } from "./rule-origins.ts";
import { truncate } from "../../core/text/truncate.ts";
import { toOneLine } from "../../core/text/one-line.ts";
import type { ExplainedRules } from "./explain-rules.ts";

/** The maximum width of a value. Longer values are cut; the Notification has them in full. */
const valueMax = 60;

/**
 * The rules as text: each rule with its explicit fields in three columns and its defaults. Then the problems, and the
 * Notifications that do not select the GitRepo.
 */
export function formatRules({ gitRepo, rules, problems, fallbacks, notSelecting, remarks }: ExplainedRules): string {
  const { namespace, name, suspended } = gitRepo;
  const except = rules.some((it) => it.rule.isFinal) ? ", except for final destinations" : "";
  const muted = suspended ? `\n  muted${except}: its annotation signalman.dev/suspend is "true"` : "";
  const isHelmOp = getSourceKind(name) === "HelmOp";
  const helmOpNote = isHelmOp ? "\n  webhooks only: a HelmOp has no commits" : "";
  const count = rules.length === 1 ? "1 rule" : `${rules.length} rules`;
  const heading = `${namespace}/${name}: ${rules.length === 0 ? "no Notification applies" : count}${helmOpNote}${muted}\n`;
  const blocking = problems.filter(({ problem }) => !fallbacks.some((it) => it.problems.includes(problem)));
  return [
    heading,
    ...rules.map(formatRule),
    ...formatSection("Not sent because of errors", blocking.map(formatProblemLine)),
    ...fallbacks.flatMap(({ notification, generation, problems }) =>
      formatSection(
        `Invalid edit ignored (generation ${generation} remains in effect)`,
        problems.map((problem) => formatProblemLine({ notification, problem })),
      ),
    ),
    ...formatSection(
      `Notifications that do not select this ${isHelmOp ? "HelmOp (spec.helmOps)" : "GitRepo (spec.gitRepos)"}`,
      notSelecting.map(formatNotificationName),
    ),
    ...formatSection("Not verified", remarks),
  ].join("\n");
}

function formatProblemLine({ notification, problem }: NotificationProblem): string {
  return `${formatNotificationName(notification)}: ${toOneLine(formatProblem(problem))} [${problem.code}]`;
}

function formatRule({ rule, traced }: ExplainedRule): string {
  const defaults = traced.fields.filter((it) => it.from === null).map((it) => `${formatPath(it.field)} ${formatValue(it.value)}`);
  const lines = [
    ...formatOriginLines(traced, (it) => [truncate(formatValue(it.value), valueMax)]),
    ...(defaults.length === 0 ? [] : [`defaults: ${defaults.join("; ")}`]),
    ...formatNotInherited(traced),
  ];
  return `${formatRuleTitle(rule, ` (${rule.config.type})`)}\n${lines.map((it) => `  ${it}\n`).join("")}`;
}

function formatValue(value: unknown): string {
  if (typeof value === "string") return toOneLine(value);
  const isNames = Array.isArray(value) && value.every((it) => typeof it === "string");
  return toOneLine(isNames ? value.join(", ") : JSON.stringify(value));
}

function formatSection(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [`${title}:\n${lines.map((it) => `  ${it}\n`).join("")}`];
}

/** The rules as one JSON object. Paths are strings that follow the YAML structure. */
export function formatRulesJson({ gitRepo, rules, problems, fallbacks, notSelecting, remarks }: ExplainedRules): string {
  const { namespace, name, suspended } = gitRepo;
  const json = {
    gitRepo: { namespace, name, suspended },
    rules: rules.map((it) => toOriginsJson(it, { hasValues: true })),
    problems: problems.map(({ notification, problem: { code, path, message } }) => {
      return { notification, code, path: formatPath(path), message };
    }),
    fallbacks: fallbacks.map(({ notification, generation }) => ({ notification, generation })),
    notSelecting,
    remarks,
  };
  return `${JSON.stringify(json, null, 2)}\n`;
}
