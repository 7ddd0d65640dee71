import { formatDuration } from "../../fields/duration.ts";
import type { Notification } from "../schema/notification.ts";
import type { NotificationIdentity, Origin, Rule } from "../rule.ts";
import { wholeDestination } from "./target-set.ts";
import type { WrittenDestination } from "../schema/written-destination.ts";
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
  readonly notInherited: readonly (TracedField & { readonly from: Origin })[];
  /** Every `suspend` that mutes the rule; empty if the rule is active. */
  readonly suspendedBy: readonly Origin[];
}

/** The Notifications that a rule was made of, as `resolveRules` takes them: either may be null, and not both. */
export interface Levels {
  readonly upper: Notification | null;
  readonly lower: Notification | null;
}

/**
 * Finds the origin of each field of a rule. It searches the levels, lowest first, for the merged value, so it does not repeat the
 * precedence of `resolveRules`. A level with a different value is skipped: an address that was changed and changed back has cut
 * it off.
 */
export function traceRule(rule: Rule, selecting: Levels): TracedRule {
  const levels = rule.isFinal ? { ...selecting, lower: null } : selecting;
  const { upper, lower } = levels;
  const specs = { spec: (lower ?? upper)?.spec ?? null, above: lower === null ? null : (upper?.spec ?? null) };
  const whole = wholeDestination({ ...specs, trust: rule.inheritsNoSecret ? "none" : "platform" }, rule);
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
export function originOfName(rule: Rule, levels: Levels): Origin | undefined {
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

/** Every field of the destination on every level, the lowest level first. On each level the target comes before the spec. */
function writtenIn({ upper, lower }: Levels, { target, destination }: Rule): readonly Written[] {
  return [lower, upper].flatMap((notification) => {
    if (notification === null) return [];
    const { identity } = notification;
    const spec: WrittenSpec = notification.spec;
    const place = spec.targets?.findIndex((it) => it.name === target) ?? -1;
    return [
      ...fieldsOf(spec.targets?.[place]?.destinations, {
        identity,
        destination,
        path: ["spec", "targets", place, "destinations"],
      }),
      ...fieldsOf(spec.destinations, { identity, destination, path: ["spec", "destinations"] }),
    ];
  });
}

function fieldsOf(
  list: readonly WrittenDestination[] | undefined,
  { identity, destination, path }: { identity: NotificationIdentity; destination: string; path: Path },
): readonly Written[] {
  const index = list?.findIndex((it) => it.name === destination) ?? -1;
  const written = list?.[index];
  if (written === undefined) return [];
  const { name: _name, overridable: _overridable, webhook, ...own } = written;
  const host = chosenHost(written);
  const leaves = [...leavesOf(own, []).filter(({ field }) => field[0] !== host?.name), ...leavesOf(webhook, ["webhook"])];
  if (host?.kind) {
    const { apiUrl, sshHost, auth, tls, [host.kind]: config } = host.written;
    leaves.push(...leavesOf({ apiUrl, sshHost, auth, tls }, [host.name]), ...leavesOf(config, [host.name, host.kind]));
  }
  return leaves.map(({ field, value }) => ({ field, value, from: { notification: identity, path: [...path, index, ...field] } }));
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
function ofTarget({ target, targets }: Rule, levels: Levels): readonly TracedField[] {
  const resolved = targets.targets.find((it) => it.name === target);
  if (resolved === undefined) return [];
  const { settleMs, errorGraceMs, notReadyDeadlineMs, maxHoldMs } = resolved.timing;
  const timing = { settle: settleMs, errorGrace: errorGraceMs, notReadyDeadline: notReadyDeadlineMs, maxHold: maxHoldMs };
  const fields: [Path, unknown][] = [
    ...(resolved.match === null ? [] : [[["match"], resolved.match] as [Path, unknown]]),
    ...Object.entries(timing).map(([name, ms]): [Path, unknown] => [["timing", name], formatDuration(ms)]),
    [["modified"], resolved.modified],
    ...(resolved.maxOffline === undefined ? [] : [[["maxOffline"], resolved.maxOffline] as [Path, unknown]]),
  ];
  return fields.map(([field, value]) => ({ field, value, from: originOf(field, { target, levels }) }));
}

/** Finds the origin of a field that both a spec and a target may set. The lowest level's target wins. */
function originOf(field: Path, { target, levels }: { target: string; levels: Levels }): Origin | null {
  for (const notification of [levels.lower, levels.upper]) {
    const found = notification === null ? [] : placesOf(notification, target).filter((it) => at(it.written, field) !== undefined);
    const [first] = found;
    if (notification !== null && first !== undefined) {
      return { notification: notification.identity, path: [...first.path, ...field] };
    }
  }
  return null;
}

function placesOf({ spec }: Notification, target: string): readonly { readonly written: unknown; readonly path: Path }[] {
  const { targets = [] }: WrittenSpec = spec;
  const index = targets.findIndex((it) => it.name === target);
  const whole = { written: spec, path: ["spec"] };
  return index < 0 ? [whole] : [{ written: targets[index], path: ["spec", "targets", index] }, whole];
}

function suspensionsOf(fields: readonly Written[], { target }: Rule, { upper, lower }: Levels): readonly Origin[] {
  const whole = firstSuspend([lower, upper], (it) => ({ written: it.spec, path: ["spec"] }));
  const ofThisTarget = firstSuspend([lower, upper], (it) => placesOf(it, target).find(({ path }) => path.length > 1));
  const destination = fields.find(({ field, value }) => field[0] === "suspend" && value === true);
  return [whole, ofThisTarget, destination?.from ?? null].filter((it) => it !== null);
}

/** The first level that sets `suspend` decides. Returns null if it sets false, or if no level sets it. */
function firstSuspend(
  levels: readonly (Notification | null)[],
  placeOf: (notification: Notification) => { readonly written: unknown; readonly path: Path } | undefined,
): Origin | null {
  for (const notification of levels) {
    const place = notification === null ? undefined : placeOf(notification);
    const configured = at(place?.written, ["suspend"]);
    if (notification === null || place === undefined || configured === undefined) continue;
    return configured === true ? { notification: notification.identity, path: [...place.path, "suspend"] } : null;
  }
  return null;
}
