import { toArray, toName, toObject } from "../../fleet/raw-value.ts";
import type { Notification } from "../schema/notification.ts";
import { readSelection } from "../schema/read-stages.ts";

// `suspend: true` must stop messages at once, so it takes effect even in a spec that is otherwise rejected.
// `suspend: false` does not.

/** A spec, a target or a destination. */
interface Part {
  readonly name?: string;
  readonly suspend?: boolean | undefined;
  readonly targets?: readonly Part[] | undefined;
  readonly destinations?: readonly Part[] | undefined;
}

/** Copies each `suspend: true` of a rejected spec. Returns `notification` itself if there is none. */
export function applySuspensions(notification: Notification, rawSpec: unknown, above: readonly Notification[]): Notification {
  const parts = [notification, ...above].flatMap(({ spec }): readonly Part[] => [spec, ...(spec.targets ?? [])]);
  const spec = suspendPart(notification.spec, rawSpec, parts);
  return spec === notification.spec ? notification : { ...notification, spec: spec as Notification["spec"] };
}

/** An override that was never valid, reduced to its `suspend: true`. null if it has none, or if its selection cannot be read. */
export function buildSuspendingOverride(
  { identity, rawSpec }: { identity: Notification["identity"]; rawSpec: unknown },
  findAbove: (notification: Notification) => readonly Notification[],
): Notification | null {
  const spec = readSelection({ spec: rawSpec }, identity);
  const fields = ["overrides", "gitRepos", "helmOps"] as const;
  if (fields.some((it) => toObject(rawSpec)[it] !== undefined && spec[it] === undefined)) return null;
  const empty = { identity, generation: 0, creationMs: 0, spec };
  const above = findAbove(empty);
  const suspending = applySuspensions(empty, rawSpec, above);
  return above.length === 0 || suspending === empty ? null : suspending;
}

function suspendPart(part: Part, raw: unknown, known: readonly Part[]): Part {
  const targets = suspendEntries(part, { list: "targets", raw, known });
  const destinations = suspendEntries(part, { list: "destinations", raw, known });
  const changes = {
    ...(toObject(raw)["suspend"] === true && { suspend: true }),
    ...(targets !== null && { targets }),
    ...(destinations !== null && { destinations }),
  };
  return Object.keys(changes).length === 0 ? part : { ...part, ...changes };
}

/**
 * Returns null if no entry is suspended. An entry is added for a name that only another of the `known` parts has, because that is
 * how an override mutes what it inherits.
 */
function suspendEntries(
  part: Part,
  { list, raw, known }: { list: "targets" | "destinations"; raw: unknown; known: readonly Part[] },
): readonly Part[] | null {
  const entries = new Map(part[list]?.map((it) => [it.name, it]));
  let isChanged = false;
  for (const rawEntry of toArray(toObject(raw)[list])) {
    const name = toName(toObject(rawEntry)["name"]);
    const before = entries.get(name) ?? { name };
    const after = suspendPart(before, rawEntry, known);
    if (after === before || !known.some((it) => it[list]?.some((entry) => entry.name === name))) continue;
    entries.set(name, after);
    isChanged = true;
  }
  return isChanged ? [...entries.values()] : null;
}
