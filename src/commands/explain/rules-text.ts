import { sourceKindOf } from "../../core/fleet/helm-op.ts";
import { nameOf } from "../../core/notification/resolving/context-conflicts.ts";
import { formatPath, formatProblem } from "../../core/notification/schema/problem.ts";
import type { Origin, Rule } from "../../core/notification/rule.ts";
import type { TracedField, TracedRule } from "../../core/notification/resolving/trace-rule.ts";
import { cut } from "../../core/text/cut.ts";
import { oneLine } from "../../core/text/one-line.ts";
import type { ExplainedRules } from "./explain-rules.ts";

/** The maximum width of a value. Longer values are cut; the Notification has them in full. */
const valueMax = 60;

/**
 * The rules as text: each rule with its explicit fields in three columns and its defaults. Then the problems, and the
 * Notifications that do not select the GitRepo.
 */
export function rulesText({ gitRepo, rules, problems, notSelecting, remarks }: ExplainedRules): string {
  const { namespace, name, suspended } = gitRepo;
  const except = rules.some((it) => it.rule.isFinal) ? ", except for final destinations" : "";
  const muted = suspended ? `\n  muted${except}: its annotation signalman.dev/suspend is "true"` : "";
  const isHelmOp = sourceKindOf(name) === "HelmOp";
  const alone = isHelmOp ? "\n  webhooks only: a chart has no commit" : "";
  const count = rules.length === 1 ? "1 rule" : `${rules.length} rules`;
  const opening = `${namespace}/${name}: ${rules.length === 0 ? "no Notification sends anything for it" : count}${alone}${muted}\n`;
  return [
    opening,
    ...rules.map(ruleText),
    ...section(
      "Not sent, because something is wrong",
      problems.map(({ notification, problem }) => {
        return `${nameOf(notification)}: ${oneLine(formatProblem(problem))} [${problem.code}]`;
      }),
    ),
    ...section(`Not about this ${isHelmOp ? "HelmOp (spec.helmOps)" : "GitRepo (spec.gitRepos)"}`, notSelecting.map(nameOf)),
    ...section("Not known", remarks),
  ].join("\n");
}

function ruleText({ rule, traced }: { rule: Rule; traced: TracedRule }): string {
  const { fields, notInherited, suspendedBy } = traced;
  const rows = fields.flatMap(({ field, value, from }) => {
    return from === null ? [] : [[formatPath(field), cut(shownValue(value), valueMax), shownOrigin(from)] as const];
  });
  const defaults = fields.filter((it) => it.from === null).map((it) => `${formatPath(it.field)} ${shownValue(it.value)}`);
  const [nameWidth, valueWidth] = [0, 1].map((column) => Math.max(0, ...rows.map((row) => row[column]?.length ?? 0)));
  const lost = Map.groupBy(notInherited, (it) => nameOf(it.from.notification));
  return [
    `${titleOf(rule)}\n`,
    ...suspendedBy.map((it) => `  muted by ${shownOrigin(it)}\n`),
    ...rows.map(([name, value, from]) => `  ${name.padEnd(nameWidth ?? 0)}  ${value.padEnd(valueWidth ?? 0)}  ${from}\n`),
    ...(defaults.length === 0 ? [] : [`  by default: ${defaults.join("; ")}\n`]),
    ...[...lost].map(([owner, its]) => `  not inherited from ${owner}: ${its.map((it) => formatPath(it.field)).join(", ")}\n`),
  ].join("");
}

function titleOf({ notification, destination, target, config }: Rule): string {
  return `${nameOf(notification)}, destination "${destination}" (${config.type})${target === "" ? "" : `, target "${target}"`}`;
}

function shownValue(value: unknown): string {
  const isNames = Array.isArray(value) && value.every((it) => typeof it === "string");
  const text = typeof value === "string" ? value : isNames ? value.join(", ") : JSON.stringify(value);
  return oneLine(text);
}

function shownOrigin(from: Origin): string {
  // An empty path means that the Notification mutes the rule because it is invalid.
  return `${nameOf(from.notification)}${from.path.length === 0 ? ", which is invalid" : `: ${formatPath(from.path)}`}`;
}

function section(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [`${title}:\n${lines.map((it) => `  ${it}\n`).join("")}`];
}

/** The rules as one JSON object. Paths are strings that follow the YAML structure. */
export function rulesJson({ gitRepo, rules, problems, notSelecting, remarks }: ExplainedRules): string {
  const { namespace, name, suspended } = gitRepo;
  const origin = (from: Origin | null) => (from === null ? null : { ...from.notification, path: formatPath(from.path) });
  const field = (it: TracedField) => ({ field: formatPath(it.field), value: it.value, from: origin(it.from) });
  const json = {
    gitRepo: { namespace, name, suspended },
    rules: rules.map(({ rule, traced }) => ({
      notification: rule.notification,
      destination: rule.destination,
      type: rule.config.type,
      target: rule.target,
      suspendedBy: traced.suspendedBy.map(origin),
      fields: traced.fields.map(field),
      notInherited: traced.notInherited.map(field),
    })),
    problems: problems.map(({ notification, problem: { code, path, message } }) => {
      return { notification, code, path: formatPath(path), message };
    }),
    notSelecting,
    remarks,
  };
  return `${JSON.stringify(json, null, 2)}\n`;
}
