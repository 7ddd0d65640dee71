import { formatNotificationName } from "../../core/notification/resolving/context-conflicts.ts";
import type { TracedField, TracedRule } from "../../core/notification/resolving/trace-rule.ts";
import { type FieldOrigin, type Rule, getRuleAuthor, listRuleNotifications } from "../../core/notification/rule.ts";
import { formatPath } from "../../core/notification/schema/problem.ts";

// Where each field of a rule comes from, for `explain`, `render` and `check`. Only `explain` adds the values: the other two run in
// public pipelines, and a URL or a header may hold a key.

export interface ExplainedRule {
  readonly rule: Rule;
  readonly traced: TracedRule;
}

/** True if the destination is merged from several levels or targets. */
export function isMergedRule({ rule, traced: { fields } }: ExplainedRule): boolean {
  return rule.levels !== undefined || fields.some(({ from }) => from?.path[1] === "targets" && from.path[3] === "destinations");
}

/** Names a rule by its Notification, destination and target. An override is named too, if it has a name of its own. */
export function formatRuleTitle(rule: Rule, afterDestination = ""): string {
  const { destination, target } = rule;
  const author = getRuleAuthor(rule);
  const lowest = listRuleNotifications(rule).at(-1) ?? author;
  return [
    formatNotificationName(author),
    `destination "${destination}"${afterDestination}`,
    ...(target === "" ? [] : [`target "${target}"`]),
    ...(lowest.name === author.name ? [] : [`overridden by ${formatNotificationName(lowest)}`]),
  ].join(", ");
}

/** A line for each configured field, in columns. `between` gives the columns between a field and its origin. */
export function formatOriginLines(
  { fields, suspendedBy }: TracedRule,
  between: (field: TracedField) => string[] = () => [],
): readonly string[] {
  const rows = fields.flatMap((it) => (it.from === null ? [] : [[formatPath(it.field), ...between(it), formatOrigin(it.from)]]));
  const getWidth = (column: number) => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  const lines = rows.map((row) => row.map((text, column) => text.padEnd(getWidth(column))).join("  "));
  return [...suspendedBy.map((it) => `muted by ${formatOrigin(it)}`), ...lines.map((it) => it.trimEnd())];
}

export function formatNotInherited({ notInherited }: TracedRule): readonly string[] {
  const lost = Map.groupBy(notInherited, (it) => formatNotificationName(it.from.notification));
  return [...lost].map(
    ([owner, fields]) => `not inherited from ${owner}: ${fields.map((it) => formatPath(it.field)).join(", ")}`,
  );
}

/** The origins and the fields that are not inherited, with `prefix` before each line. */
export function formatOrigins(traced: TracedRule, prefix: string): string {
  return [...formatOriginLines(traced), ...formatNotInherited(traced)].map((it) => `${prefix}${it}\n`).join("");
}

function formatOrigin(from: FieldOrigin): string {
  // An empty path means that the Notification mutes the rule because it is invalid.
  return `${formatNotificationName(from.notification)}${from.path.length === 0 ? ", which is invalid" : `: ${formatPath(from.path)}`}`;
}

/** The rule as JSON. Paths are strings that follow the YAML structure. */
export function toOriginsJson({ rule, traced }: ExplainedRule, { hasValues = false } = {}) {
  const origin = (from: FieldOrigin | null) => (from === null ? null : { ...from.notification, path: formatPath(from.path) });
  const field = (it: TracedField) => ({
    field: formatPath(it.field),
    ...(hasValues && { value: it.value }),
    from: origin(it.from),
  });
  return {
    notification: getRuleAuthor(rule),
    ...(rule.levels !== undefined && { levels: listRuleNotifications(rule) }),
    destination: rule.destination,
    type: rule.config.type,
    target: rule.target,
    suspendedBy: traced.suspendedBy.map(origin),
    fields: traced.fields.map(field),
    notInherited: traced.notInherited.map(field),
  };
}
