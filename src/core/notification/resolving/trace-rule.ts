import { formatDuration } from "../../fields/duration.ts";
import type { Notification } from "../schema/notification.ts";
import { type Chain, specsOf } from "./chains.ts";
import { type Origin, type Rule, notificationsOf } from "../rule.ts";
import { inheritanceOf } from "./target-set.ts";
import type { WrittenSpec } from "../schema/written-target.ts";
import { hostNames } from "../../destination/hosts.ts";
import { isOnHost, isWebhook } from "../../destination/kinds.ts";
import { hostNameOf } from "../../destination/account.ts";
import { chosenHost, kindField } from "../../destination/written-host.ts";

type Path = readonly (string | number)[];

/** One field of a rule, and where its value was written. */
export interface TracedField {
  /** `webhook.url`, `timing.settle`. */
  readonly field: Path;
  /** The value in the form that it has in YAML, also for a default. */
  readonly value: unknown;
  /** null for a default. */
  readonly from: Origin | null;
}

export interface TracedRule {
  readonly fields: readonly TracedField[];
  /** Fields of a higher level that the rule does not inherit: credentials for another request, or fields of another type. */
  readonly notInherited: readonly Written[];
  /** Every `suspend` that mutes the rule; empty if the rule is active. */
  readonly suspendedBy: readonly Origin[];
}

/**
 * Finds the origin of each field of a rule. It searches the levels, lowest first, for the merged value, so it does not repeat the
 * precedence of `resolveRules`. A level with a different value is skipped. Its value was not inherited, as happens when an
 * address is changed and then changed back. `notifications` must be the objects that were resolved.
 */
export function traceRule(rule: Rule, notifications: readonly Notification[]): TracedRule {
  const levels = notificationsOf(rule).flatMap((level) => notifications.find((it) => it.identity === level) ?? []);
  const whole = inheritanceOf(specsOf(levels), rule, rule.inheritsNoSecret ? "none" : "platform")?.whole;
  const written = writtenIn(levels, rule);
  const fields = uniqueFields(written.filter(({ field, value }) => JSON.stringify(at(whole, field)) === JSON.stringify(value)));
  const defaults = defaultsOf(rule).filter(({ field }) => at(whole, field) === undefined);
  const isAddress = ({ field }: TracedField) => addresses.has(String(field[1]));
  return {
    fields: [...fields, ...defaults, ...ofTarget(rule, levels)].filter(isShown).sort((one, other) => rankOf(one) - rankOf(other)),
    notInherited: uniqueFields(written.filter((it) => at(whole, it.field) === undefined && !isAddress(it))),
    suspendedBy: suspensionsOf(fields, rule, levels),
  };
}

/** Where the name of the rule's marks is written; undefined for a default name. */
export function originOfName(rule: Rule, levels: Chain): Origin | undefined {
  const [, name] = Object.entries(rule.config).find(([field]) => nameFields.has(field)) ?? [];
  return writtenIn(levels, rule).find(({ field, value }) => nameFields.has(String(field[2])) && value === name)?.from;
}

const nameFields = new Set(["context", "environment"]);
const addresses = new Set(["url", "urlSecretRef", "apiUrl"]);
const order = [
  "match",
  "events",
  "when",
  "unchanged",
  "untargeted",
  "order",
  "webhook",
  "history",
  ...hostNames,
  "timing",
  "modified",
  "maxOffline",
];
const rankOf = ({ field }: TracedField) => order.indexOf(String(field[0]));
/** `suspend` is listed separately, in `suspendedBy`. */
const isShown = ({ field }: TracedField) => field[0] !== "suspend";

type Written = TracedField & { readonly from: Origin };

/** Keeps the first entry for each field, which comes from the lowest level. */
function uniqueFields(fields: readonly Written[]): readonly Written[] {
  const first = new Map<string, Written>();
  for (const it of fields) if (!first.has(JSON.stringify(it.field))) first.set(JSON.stringify(it.field), it);
  return [...first.values()];
}

/** A spec, or one of its targets. */
interface Place extends Origin {
  readonly written: WrittenSpec;
}

/** The places that can set a target's fields, the lowest level first. On each level the target comes before the spec. */
function placesOf(levels: Chain, target: string): readonly Place[] {
  return levels.toReversed().flatMap(({ identity: notification, spec }) => {
    const { targets = [] }: WrittenSpec = spec;
    const ofTargets = targets.map((written, index) => ({ notification, written, path: ["spec", "targets", index] }));
    return [...ofTargets.filter((it) => it.written.name === target), { notification, written: spec, path: ["spec"] }];
  });
}

function originIn({ notification, path }: Place, field: Path): Origin {
  return { notification, path: [...path, ...field] };
}

/** Every field of the destination in every place, in the order of `placesOf`. */
function writtenIn(levels: Chain, { target, destination }: Rule): readonly Written[] {
  return placesOf(levels, target).flatMap((place) => fieldsOf(place, destination));
}

function fieldsOf(place: Place, destination: string): readonly Written[] {
  const { destinations = [] } = place.written;
  const index = destinations.findIndex((it) => it.name === destination);
  const written = destinations[index];
  if (written === undefined) return [];
  const { name: _name, overridable: _overridable, webhook, ...own } = written;
  const host = chosenHost(written);
  const leaves = [...leavesOf(own, []).filter(({ field }) => field[0] !== host?.name), ...leavesOf(webhook, ["webhook"])];
  if (host?.kind) {
    const { apiUrl, sshHost, auth, tls, [host.kind]: config } = host.written;
    leaves.push(...leavesOf({ apiUrl, sshHost, auth, tls }, [host.name]), ...leavesOf(config, [host.name, host.kind]));
  }
  return leaves.map(({ field, value }) => ({ field, value, from: originIn(place, ["destinations", index, ...field]) }));
}

/** The direct fields of an object. They are merged one by one; nested fields are not. */
function leavesOf(object: object | undefined, path: Path): readonly { readonly field: Path; readonly value: unknown }[] {
  return Object.entries(object ?? {}).flatMap(([name, value]: [string, unknown]) => {
    return value === undefined ? [] : [{ field: [...path, name], value }];
  });
}

function at(value: unknown, path: Path): unknown {
  return path.reduce<unknown>((it, key) => (it as Readonly<Record<string | number, unknown>> | undefined)?.[key], value);
}

/** The rule's fields that can be defaults. Empty strings are left out. */
function defaultsOf({ events, unchanged, order, config, account }: Rule): readonly TracedField[] {
  const byDefault = (field: Path, value: unknown): TracedField => ({ field, value, from: null });
  const both = [
    byDefault(["events"], [...events]),
    ...(unchanged === "skip" ? [byDefault(["unchanged"], unchanged)] : []),
    byDefault(["order"], order),
  ];
  if (isOnHost(config)) {
    const host = hostNameOf(account);
    const configured = Object.entries(config).filter(([name, value]) => name !== "type" && value !== "");
    return [...both, ...configured.map(([name, value]) => byDefault([host, kindField(host, config), name], value))];
  }
  if (!isWebhook(config)) return both;
  const { method, format, timeoutMs } = config;
  const webhook = Object.entries({ method, format, timeout: formatDuration(timeoutMs) });
  return [...both, ...webhook.map(([name, value]) => byDefault(["webhook", name], value))];
}

/** How the clusters of the rule's target are found and judged. */
function ofTarget(rule: Rule, levels: Chain): readonly TracedField[] {
  const { target, targets } = rule;
  const resolved = targets.targets.find((it) => it.name === target);
  if (resolved === undefined) return [];
  const { settleMs, errorGraceMs, notReadyDeadlineMs, maxHoldMs } = rule.timing;
  const timing = { settle: settleMs, errorGrace: errorGraceMs, notReadyDeadline: notReadyDeadlineMs, maxHold: maxHoldMs };
  const fields: [Path, unknown][] = [
    ...(resolved.match === null ? [] : [[["match"], resolved.match] as [Path, unknown]]),
    ...Object.entries(timing).map(([name, ms]): [Path, unknown] => [["timing", name], formatDuration(ms)]),
    [["modified"], resolved.modified],
    ...(resolved.maxOffline === undefined ? [] : [[["maxOffline"], resolved.maxOffline] as [Path, unknown]]),
  ];
  return fields.map(([field, value]) => {
    const place = placesOf(levels, target).find((it) => at(it.written, field) !== undefined);
    return { field, value, from: place === undefined ? null : originIn(place, field) };
  });
}

/** The places whose `suspend` mutes the rule. Among the specs, and again among the targets, the first that sets it decides. */
function suspensionsOf(fields: readonly Written[], { target }: Rule, levels: Chain): readonly Origin[] {
  const setting = placesOf(levels, target).filter((it) => it.written.suspend !== undefined);
  const deciding = [setting.find((it) => it.path.length === 1), setting.find((it) => it.path.length > 1)];
  return [
    ...deciding.flatMap((it) => (it?.written.suspend === true ? [originIn(it, ["suspend"])] : [])),
    ...fields.filter(({ field, value }) => field[0] === "suspend" && value === true).map((it) => it.from),
  ];
}
