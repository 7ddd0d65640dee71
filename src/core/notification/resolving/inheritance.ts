import { chosenHost } from "../../destination/written-host.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { withPreset } from "../schema/with-preset.ts";
import type { WrittenDestination } from "../schema/written-destination.ts";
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
export interface Override {
  /** The highest level first. */
  readonly destinations: readonly WrittenDestination[];
  /** The Notifications' specs and targets, whose own fields apply to every destination. */
  readonly around: readonly (object | undefined)[];
  readonly trust: Trust;
  /** What a grant opens if the destination has no `overridable` in this target. Undefined opens all fields. */
  readonly openedByGrant?: readonly string[] | undefined;
}

export interface Inheritance {
  readonly whole: WrittenDestination;
  /** The fields that the override changes, although they are not open to its namespace, like `webhook.method`. */
  readonly closed: readonly string[];
  /** The secret fields that `whole` does not inherit because of the changes in `closed`. */
  readonly withheld: readonly string[];
}

/**
 * Applies an override. The secrets of a ClusterNotification are given for the request that it describes. So an override that
 * changes a closed field inherits none of them. The namespace's own secrets still pass from one of its overrides to the next.
 */
export function inherit(upper: WrittenDestination, override: Override): Inheritance {
  const merge = (it: WrittenDestination) => override.destinations.reduce(mergeDestination, it);
  const closed = closedChanges(upper, override);
  if (closed.length === 0) return { whole: merge(upper), closed, withheld: [] };
  const whole = merge(withoutSecrets(upper));
  const kept = fieldsOf(whole);
  return { whole, closed, withheld: [...fieldsOf(merge(upper)).keys()].filter((it) => !kept.has(it)) };
}

/**
 * The fields that the override changes although they are closed to its namespace. A grant opens all fields, unless the
 * destination has `overridable` in any target. Repeating the inherited value is not a change.
 */
function closedChanges(upper: WrittenDestination, { destinations, around, trust, openedByGrant }: Override): readonly string[] {
  const overridable = upper.overridable ?? (trust === "granted" ? openedByGrant : []);
  if (trust === "platform" || overridable === undefined) return [];
  const inherited = fieldsOf({ ...upper, webhook: upper.webhook && withPreset(upper.webhook) });
  const closed = [...around.flatMap((it) => givenIn(it)), ...destinations.flatMap((it) => [...fieldsOf(it)])]
    .filter(([field, value]) => !openFields.has(field) && !isSameValue(value, inherited.get(field)))
    .map(([field]) => field)
    .filter((field) => !overridable.includes(field));
  return [...new Set(closed)];
}

function withoutSecrets(destination: WrittenDestination): WrittenDestination {
  const host = chosenHost(destination);
  const publicOf = (fields: object) =>
    Object.fromEntries(givenIn(fields).filter(([it]) => publicFields.has(it) || it === host?.kind));
  return {
    ...destination,
    ...(host !== null && { [host.name]: publicOf(host.written) }),
    ...(destination.webhook !== undefined && { webhook: publicOf(destination.webhook) }),
  };
}

/** The fields that are merged one by one, by the names that `overridable` has for them. */
function fieldsOf(destination: WrittenDestination): ReadonlyMap<string, unknown> {
  const host = chosenHost(destination);
  const groups = new Set(["webhook", "history", ...(host === null ? [] : [host.name, `${host.name}.${host.kind}`])]);
  const within = (fields: object, prefix: string): readonly (readonly [string, unknown])[] =>
    givenIn(fields).flatMap(([name, value]) =>
      groups.has(prefix + name) ? within(value as object, `${prefix}${name}.`) : [[prefix + name, value] as const],
    );
  return new Map(within(destination, ""));
}

function givenIn(fields: object = {}): readonly (readonly [string, unknown])[] {
  return Object.entries(fields).filter(([, value]) => value !== undefined);
}
