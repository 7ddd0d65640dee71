import { getErrorPolicy } from "../../destination/error-policy.ts";
import { formatDuration } from "../../fields/duration.ts";
import type { Notification } from "../schema/notification.ts";
import { type Chain, listSpecs } from "./chains.ts";
import { type FieldOrigin, type Rule, listRuleNotifications } from "../rule.ts";
import { resolveInheritance } from "./target-set.ts";
import type { LevelSpec } from "../schema/target-spec.ts";
import { hostNames } from "../../destination/hosts.ts";
import { isOnHost, isWebhook } from "../../destination/kinds.ts";
import { getAccountHostName } from "../../destination/account.ts";
import { findConfiguredHost, getKindField } from "../../destination/host-spec.ts";

type Path = readonly (string | number)[];

/** One field of a rule, and where its value is configured. */
export interface TracedField {
  /** `webhook.url`, `timing.settle`. */
  readonly field: Path;
  /** The value in the form that it has in YAML, also for a default. */
  readonly value: unknown;
  /** null for a default. */
  readonly from: FieldOrigin | null;
}

export interface TracedRule {
  readonly fields: readonly TracedField[];
  /** Fields of a higher level that the rule does not inherit: credentials for another request, or fields of another type. */
  readonly notInherited: readonly ConfiguredField[];
  /** Every `suspend` that mutes the rule; empty if the rule is active. */
  readonly suspendedBy: readonly FieldOrigin[];
}

/**
 * Finds the origin of each field of a rule. It searches the levels, lowest first, for the merged value, so it does not repeat the
 * precedence of `resolveRules`. A level with a different value is skipped. Its value was not inherited, as happens when an
 * address is changed and then changed back. `notifications` must be the objects that were resolved.
 */
export function traceRule(rule: Rule, notifications: readonly Notification[]): TracedRule {
  const levels = listRuleNotifications(rule).flatMap((level) => notifications.find((it) => it.identity === level) ?? []);
  const merged = resolveInheritance(listSpecs(levels), rule, rule.inheritsNoSecret ? "none" : "platform")?.merged;
  const configured = listConfiguredFields(levels, rule);
  const fields = dedupeFields(
    configured.filter(({ field, value }) => JSON.stringify(getAtPath(merged, field)) === JSON.stringify(value)),
  );
  const defaults = listDefaults(rule).filter(({ field }) => getAtPath(merged, field) === undefined);
  const isAddress = ({ field }: TracedField) => addresses.has(String(field[1]));
  return {
    fields: [...fields, ...defaults, ...traceTargetFields(rule, levels)]
      .filter(isShown)
      .sort((one, other) => getRank(one) - getRank(other)),
    notInherited: dedupeFields(configured.filter((it) => getAtPath(merged, it.field) === undefined && !isAddress(it))),
    suspendedBy: findSuspensions(fields, rule, levels),
  };
}

/** Where the name of the rule's marks is configured; undefined for a default name. */
export function findMarkNameOrigin(rule: Rule, levels: Chain): FieldOrigin | undefined {
  const [, name] = Object.entries(rule.config).find(([field]) => nameFields.has(field)) ?? [];
  return listConfiguredFields(levels, rule).find(({ field, value }) => nameFields.has(String(field[2])) && value === name)?.from;
}

const nameFields = new Set(["context", "environment"]);
const addresses = new Set(["url", "urlSecretRef", "apiUrl"]);
const displayOrder = [
  "match",
  "events",
  "when",
  "unchanged",
  "untargeted",
  "errors",
  "order",
  "webhook",
  "history",
  ...hostNames,
  "timing",
  "modified",
  "maxOffline",
];
const getRank = ({ field }: TracedField) => displayOrder.indexOf(String(field[0]));
/** `suspend` is listed separately, in `suspendedBy`. */
const isShown = ({ field }: TracedField) => field[0] !== "suspend";

type ConfiguredField = TracedField & { readonly from: FieldOrigin };

/** Keeps the first entry for each field, which comes from the lowest level. */
function dedupeFields(fields: readonly ConfiguredField[]): readonly ConfiguredField[] {
  const first = new Map<string, ConfiguredField>();
  for (const it of fields) if (!first.has(JSON.stringify(it.field))) first.set(JSON.stringify(it.field), it);
  return [...first.values()];
}

/** A spec, or one of its targets. */
interface SpecPart extends FieldOrigin {
  readonly configured: LevelSpec;
}

/** The parts that can set a target's fields, the lowest level first. On each level the target comes before the spec. */
function listSpecParts(levels: Chain, target: string): readonly SpecPart[] {
  return levels.toReversed().flatMap(({ identity: notification, spec }) => {
    const { targets = [] }: LevelSpec = spec;
    const targetParts = targets.map((configured, index) => ({ notification, configured, path: ["spec", "targets", index] }));
    return [...targetParts.filter((it) => it.configured.name === target), { notification, configured: spec, path: ["spec"] }];
  });
}

function toOrigin({ notification, path }: SpecPart, field: Path): FieldOrigin {
  return { notification, path: [...path, ...field] };
}

/** Every field of the destination in every part, in the order of `listSpecParts`. */
function listConfiguredFields(levels: Chain, { target, destination }: Rule): readonly ConfiguredField[] {
  return listSpecParts(levels, target).flatMap((part) => listDestinationFields(part, destination));
}

function listDestinationFields(part: SpecPart, destination: string): readonly ConfiguredField[] {
  const { destinations = [] } = part.configured;
  const index = destinations.findIndex((it) => it.name === destination);
  const configured = destinations[index];
  if (configured === undefined) return [];
  const { name: _name, overridable: _overridable, webhook, ...own } = configured;
  const host = findConfiguredHost(configured);
  const leaves = [
    ...listDirectFields(own, []).filter(({ field }) => field[0] !== host?.name),
    ...listDirectFields(webhook, ["webhook"]),
  ];
  if (host?.kind) {
    const { apiUrl, sshHost, auth, tls, [host.kind]: config } = host.spec;
    leaves.push(
      ...listDirectFields({ apiUrl, sshHost, auth, tls }, [host.name]),
      ...listDirectFields(config, [host.name, host.kind]),
    );
  }
  return leaves.map(({ field, value }) => ({ field, value, from: toOrigin(part, ["destinations", index, ...field]) }));
}

/** The direct fields of an object. They are merged one by one; nested fields are not. */
function listDirectFields(object: object | undefined, path: Path): readonly { readonly field: Path; readonly value: unknown }[] {
  return Object.entries(object ?? {}).flatMap(([name, value]: [string, unknown]) => {
    return value === undefined ? [] : [{ field: [...path, name], value }];
  });
}

function getAtPath(value: unknown, path: Path): unknown {
  return path.reduce<unknown>((it, key) => (it as Readonly<Record<string | number, unknown>> | undefined)?.[key], value);
}

/** The rule's fields that can be defaults. Empty strings are omitted. */
function listDefaults(rule: Rule): readonly TracedField[] {
  const { events, unchanged, order, config, account } = rule;
  const byDefault = (field: Path, value: unknown): TracedField => ({ field, value, from: null });
  const common = [
    byDefault(["events"], [...events]),
    ...(unchanged === "skip" ? [byDefault(["unchanged"], unchanged)] : []),
    byDefault(["order"], order),
  ];
  const errors = getErrorPolicy(rule);
  if (errors !== "full")
    common.push(byDefault(["errors"], errors === "allowlist" ? errors : "full if the repository is private"));
  if (isOnHost(config)) {
    const host = getAccountHostName(account);
    const configured = Object.entries(config).filter(([name, value]) => name !== "type" && value !== "");
    return [...common, ...configured.map(([name, value]) => byDefault([host, getKindField(host, config), name], value))];
  }
  if (!isWebhook(config)) return common;
  const { method, format, timeoutMs } = config;
  const webhook = Object.entries({ method, format, timeout: formatDuration(timeoutMs) });
  return [...common, ...webhook.map(([name, value]) => byDefault(["webhook", name], value))];
}

/** The fields that select and evaluate the clusters of the rule's target. */
function traceTargetFields(rule: Rule, levels: Chain): readonly TracedField[] {
  const { target, targets } = rule;
  const resolved = targets.targets.find((it) => it.name === target);
  if (resolved === undefined) return [];
  const { settleMs, errorGraceMs, notReadyDeadlineMs, maxHoldMs } = rule.timing;
  const timing = { settle: settleMs, errorGrace: errorGraceMs, notReadyDeadline: notReadyDeadlineMs, maxHold: maxHoldMs };
  const fields: [Path, unknown][] = [];
  if (resolved.match !== null) fields.push([["match"], resolved.match]);
  for (const [name, ms] of Object.entries(timing)) fields.push([["timing", name], formatDuration(ms)]);
  fields.push([["modified"], resolved.modified]);
  if (resolved.maxOffline !== undefined) fields.push([["maxOffline"], resolved.maxOffline]);
  return fields.map(([field, value]) => {
    const part = listSpecParts(levels, target).find((it) => getAtPath(it.configured, field) !== undefined);
    return { field, value, from: part === undefined ? null : toOrigin(part, field) };
  });
}

/**
 * The origins of each `suspend` that mutes the rule. Among the specs, and again among the targets, the first that sets it
 * decides.
 */
function findSuspensions(fields: readonly ConfiguredField[], { target }: Rule, levels: Chain): readonly FieldOrigin[] {
  const parts = listSpecParts(levels, target).filter((it) => it.configured.suspend !== undefined);
  const isSpec = (it: SpecPart) => it.path.length === 1;
  const deciding = [parts.find(isSpec), parts.find((it) => !isSpec(it))];
  return [
    ...deciding.flatMap((it) => (it?.configured.suspend === true ? [toOrigin(it, ["suspend"])] : [])),
    ...fields.filter(({ field, value }) => field[0] === "suspend" && value === true).map((it) => it.from),
  ];
}
