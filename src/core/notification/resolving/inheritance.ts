import { buildHostConfig, findConfiguredHost } from "../../destination/host-spec.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { applyPreset } from "../schema/apply-preset.ts";
import type { DestinationSpec } from "../schema/destination-spec.ts";
import { mergeDestination } from "./merge-destination.ts";
import type { Trust } from "./repository-policy.ts";

/**
 * The fields of a destination, a target or a spec that decide whether and when a message is sent, and nothing about the request.
 * Any namespace may set them. A field that is not listed is closed, so new fields are closed by default.
 */
const openFields: ReadonlySet<string> = new Set([
  "events",
  "when",
  "unchanged",
  "untargeted",
  "order",
  "suspend",
  "timing",
  "modified",
  "maxOffline",
  "name",
  "overrides",
  "gitRepos",
  "helmOps",
  "match",
  "targets",
  "targetsFrom",
  "destinations",
]);

/** The fields of a webhook or an account that hold no secret. Any other counts as secret: a header may hold a key, too. */
const publicFields: ReadonlySet<string> = new Set([
  "preset",
  "channel",
  "url",
  "method",
  "format",
  "contentType",
  "body",
  "deliveredWhen",
  "remember",
  "followUp",
  "perCommit",
  "timeout",
  "apiUrl",
  "sshHost",
]);

/** What the Notifications of one namespace override in one destination, in one target. */
export interface DestinationOverride {
  /** The highest level first. */
  readonly destinations: readonly DestinationSpec[];
  /** The Notifications' specs and targets, whose own fields apply to every destination. */
  readonly enclosing: readonly (object | undefined)[];
  readonly trust: Trust;
}

export interface Inheritance {
  readonly merged: DestinationSpec;
  /** The fields that the override changes, although they are not open to its namespace, like `webhook.method`. */
  readonly closed: readonly string[];
  /** The secret fields that `merged` does not inherit because of the changes in `closed`. */
  readonly withheld: readonly string[];
  /** Set if the override asks for `errors: full`, and does not get it. */
  readonly keepsErrorPolicy?: true;
}

/**
 * Applies an override. The secrets of a ClusterNotification are meant only for the request that it describes. So an override that
 * changes a closed field inherits none of them. The namespace's own secrets still pass from one of its overrides to the next.
 */
export function applyOverride(upper: DestinationSpec, override: DestinationOverride): Inheritance {
  const merge = (it: DestinationSpec) => override.destinations.reduce(mergeDestination, it);
  const closed = findClosedChanges(upper, override);
  if (closed.length === 0) return { merged: merge(upper), closed, withheld: [] };
  const merged = merge(stripSecrets(upper));
  const kept = flattenFields(merged);
  const withheld = [...flattenFields(merge(upper)).keys()].filter((it) => !kept.has(it));
  // Signalman's own account is not among the secrets, and must not publish what the platform withholds.
  const host = findConfiguredHost(merged);
  const usesOwnAccount = host !== null && host.spec.auth === undefined;
  if (usesOwnAccount && closed.includes("errors") && merged.errors === "full")
    return { merged: { ...merged, errors: upper.errors }, closed, withheld, keepsErrorPolicy: true };
  return { merged, closed, withheld };
}

/**
 * The fields that a tenant's override changes although `overridable` does not list them. A grant opens no field: it allows
 * reports to a repository, and not other requests with the platform's secrets. Repeating the inherited value is not a change.
 */
function findClosedChanges(upper: DestinationSpec, { destinations, enclosing, trust }: DestinationOverride): readonly string[] {
  if (trust === "platform") return [];
  const { overridable = [] } = upper;
  const inherited = flattenFields(applyDefaults(upper));
  const closed = [...enclosing.flatMap((it) => listDefinedFields(it)), ...destinations.flatMap((it) => [...flattenFields(it)])]
    .filter(([field, value]) => !openFields.has(field) && !isSameValue(value, inherited.get(field)))
    .map(([field]) => field)
    .filter((field) => !overridable.includes(field));
  return [...new Set(closed)];
}

/** An override that spells out a default, or a value of the preset, describes the same request. */
function applyDefaults(destination: DestinationSpec): DestinationSpec {
  if (destination.webhook !== undefined) return { ...destination, webhook: applyPreset(destination.webhook) };
  const host = findConfiguredHost(destination);
  if (host === null || host.kind === null) return destination;
  const defaults = buildHostConfig({ [host.name]: { [host.kind]: {} } });
  return { ...destination, [host.name]: { ...host.spec, [host.kind]: { ...defaults, ...host.spec[host.kind] } } };
}

function stripSecrets(destination: DestinationSpec): DestinationSpec {
  const host = findConfiguredHost(destination);
  const pickPublic = (fields: object) =>
    Object.fromEntries(listDefinedFields(fields).filter(([it]) => publicFields.has(it) || it === host?.kind));
  return {
    ...destination,
    ...(host !== null && { [host.name]: pickPublic(host.spec) }),
    ...(destination.webhook !== undefined && { webhook: pickPublic(destination.webhook) }),
  };
}

/** The fields that are merged individually, keyed by their names in `overridable`. */
function flattenFields(destination: DestinationSpec): ReadonlyMap<string, unknown> {
  const host = findConfiguredHost(destination);
  const groups = new Set(["webhook", "history", ...(host === null ? [] : [host.name, `${host.name}.${host.kind}`])]);
  const flatten = (fields: object, prefix: string): readonly (readonly [string, unknown])[] =>
    listDefinedFields(fields).flatMap(([name, value]) =>
      groups.has(prefix + name) ? flatten(value as object, `${prefix}${name}.`) : [[prefix + name, value] as const],
    );
  return new Map(flatten(destination, ""));
}

function listDefinedFields(fields: object = {}): readonly (readonly [string, unknown])[] {
  return Object.entries(fields).filter(([, value]) => value !== undefined);
}
