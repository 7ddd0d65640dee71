import type { EventType } from "../../event-schema/event-types.ts";
import { type PartialFields, partialFields } from "../../event-schema/partial-fields.ts";
import type { FieldError } from "../../fields/shared-schemas.ts";
import { createOpenRecord } from "../../template/open-record.ts";
import { eventShape, getShapeAtPath, type ValueShape } from "../../template/shape.ts";
import { type ConditionResult, type CelCondition, compileCondition, parseCondition } from "./condition.ts";
import { type FieldRead, findFieldReads, isWithinField } from "./field-reads.ts";
import { Guards, isInHas, isPresenceTest } from "./guards.ts";

/** The destination of a filter. */
export interface FilteredDestination {
  readonly events: readonly EventType[];
  /** The events that could be listed in its `events`. */
  readonly allowed: readonly EventType[];
  /** All events for which the filter was written. Other stages or levels may have more than `events`. */
  readonly intended: readonly EventType[];
  /** The filter of a follow-up is meant to reject some events, and it is also evaluated for recoveries. */
  readonly isFollowUp?: true;
}

/** Warns if the filter is false for all of these events. */
export function checkEventTypes(when: string, events: readonly EventType[]): readonly FieldError[] {
  const condition = compileCondition(when);
  // In CEL, a missing field is an error only if the result needs it. So "no" holds for every event with these fields.
  if (events.some((type) => condition.evaluate({ type }).kind !== "no")) return [];
  const message = `This expression is false for every event of the destination: ${events.join(", ")}. Add the intended event to events.`;
  return [{ code: "IdleFilter", message }];
}

/**
 * Finds the first field that a filter reads but the events do not have. One change of `events` often fixes the other fields too.
 */
export function checkAbsentFields(when: string, filtered: FilteredDestination): readonly FieldError[] {
  const condition = compileCondition(when);
  const reads = findFieldReads(parseCondition(when).expr);
  const wanted = filtered.events.filter((type) => condition.evaluate({ type }).kind !== "no");
  const fixedFields = new Map(wanted.map((type) => [type, buildFixedFields(type, reads)]));
  const results = new Map([...fixedFields].map(([type, fields]) => [type, condition.evaluate(fields).kind]));
  const guards = new Guards(reads, fixedFields);
  for (const fields of partialFields) {
    for (const name of fields.names.filter((it) => reads.some((read) => isWithinField(read, it)))) {
      const check = { ...filtered, condition, reads, wanted, results, guards, fields, name };
      const [effect, affected] = Object.entries(groupEventsByEffect(check)).find(([, events]) => events.length > 0) ?? [];
      if (affected === undefined) continue;
      const message = `These events have no ${name}, so ${effect}: ${affected.join(", ")}. ${suggestRemedy(check, affected)} The field is set only in ${fields.eventsText}.`;
      return [{ code: "IdleFilter", message }];
    }
  }
  return [];
}

/** The events that a filter may let through. `extraFields` has further fields of those events. */
export function listPassingEvents(
  when: string | undefined,
  events: readonly EventType[],
  extraFields: object = {},
): readonly EventType[] {
  if (when === undefined) return events;
  const condition = compileCondition(when);
  const reads = findFieldReads(parseCondition(when).expr);
  return events.filter((type) => condition.evaluate({ ...buildFixedFields(type, reads), ...extraFields }).kind !== "no");
}

/** A filter, and one field that it reads. */
interface FieldCheck extends FilteredDestination {
  readonly condition: CelCondition;
  readonly reads: readonly FieldRead[];
  /** The events that the filter does not reject by their type. */
  readonly wanted: readonly EventType[];
  /** The filter's result if it is given only the type and the empty fields. */
  readonly results: ReadonlyMap<EventType, ConditionResult["kind"]>;
  readonly guards: Guards;
  readonly fields: PartialFields;
  readonly name: string;
}

/** These resolve a failure that has passed the filter, and are sent even if the filter cannot be evaluated for them. */
const recoveryEvents = new Set<EventType>(["AppRecovered", "BundleRemoved"]);

/** Maps each effect of the absent field to the affected events, the worst effect first. */
function groupEventsByEffect(check: FieldCheck): Readonly<Record<string, readonly EventType[]>> {
  const { condition, reads, wanted, results, guards, fields, name, isFollowUp = false } = check;
  const isAbsentIn = (type: EventType) => !fields.events.includes(type);
  const withoutField = wanted.filter(isAbsentIn);
  const fieldReads = reads.filter((it) => isWithinField(it, name));
  const listUnguardedReads = (type: EventType) => fieldReads.filter((it) => !guards.isGuarded(it, { type, name }));
  // `cluster.name` fails if `cluster` is null. `cluster` itself and `has(cluster.name)` do not.
  const failsOnNull = (type: EventType) =>
    results.get(type) === "error" && listUnguardedReads(type).some((it) => it.name !== name && !isInHas(it));
  // Two empty fields may each decide alone, and so seem to guard each other.
  const needsField = (type: EventType) =>
    listUnguardedReads(type).length > 0 || condition.evaluate(buildFixedFields(type, fieldReads)).kind === "no";
  // An author who tests for a field expects some events not to have it. That is a mistake only if no event is left, or none ever
  // has it.
  const isOverlooked = (type: EventType) => !fieldReads.some(isPresenceTest) && needsField(type);

  const rejected = withoutField.filter((type) => results.get(type) === "no");
  const isUseless = check.intended.every(isAbsentIn) || (wanted.every(isAbsentIn) && withoutField.some(isOverlooked));
  const filteredEvents = isFollowUp ? withoutField : withoutField.filter((type) => !recoveryEvents.has(type));
  const rejectedByMistake = isFollowUp ? [] : rejected.filter(isOverlooked);
  return {
    "the filter fails on them": fields.isNull ? filteredEvents.filter(failsOnNull) : [],
    "they never match the filter": rejected.length === wanted.length ? rejected : rejectedByMistake,
    [`they are not filtered by ${name}`]: isUseless ? withoutField : [],
  };
}

/** The type of an event, with an empty value for each field that is read but absent in that type. */
function buildFixedFields(type: EventType, reads: readonly FieldRead[]): object {
  const fields: Record<string, unknown> = { type };
  for (const { names, isNull } of partialFields.filter((it) => !it.events.includes(type))) {
    for (const name of names.filter((it) => reads.some((read) => isWithinField(read, it)))) {
      const [outer = "", inner] = name.split(".");
      const empty = isNull ? null : buildEmptyValue(getShapeAtPath(eventShape, name));
      fields[outer] = inner === undefined ? empty : { ...(fields[outer] as object), [inner]: empty };
    }
  }
  return fields;
}

function buildEmptyValue(shape: ValueShape | null): unknown {
  if (shape?.kind === "list") return [];
  if (shape?.kind === "number") return 0;
  if (shape?.kind !== "object") return "";
  return shape.others
    ? createOpenRecord({})
    : Object.fromEntries([...shape.fields].map(([name, it]) => [name, buildEmptyValue(it)]));
}

/** The corresponding events of a GitRepo, an app and a bundle. */
const counterparts: readonly (readonly EventType[])[] = [
  ["GitRepoDeploying", "AppDeploying"],
  ["GitRepoWaiting", "AppWaiting"],
  ["GitRepoReady", "AppDeployed", "BundleDeployed"],
  ["GitRepoFailed", "AppFailed", "BundleFailed"],
  ["GitRepoDegraded", "AppFailed", "BundleDrifted"],
  ["GitRepoRolledBack", "AppRolledBack"],
  ["GitRepoRemoved", "AppRemoved", "BundleRemoved"],
];

function suggestRemedy({ wanted, allowed, fields, name }: FieldCheck, affected: readonly EventType[]): string {
  const has = (type: EventType) => fields.events.includes(type);
  if (fields.isNull && wanted.some(has))
    return `Use ${name} == null || (…) to include them, or ${name} != null && (…) to exclude them.`;
  const similar = counterparts.filter((row) => row.some((it) => affected.includes(it)));
  const instead = [...new Set(similar.flatMap((row) => row.find((it) => has(it) && allowed.includes(it)) ?? []))].join(", ");
  if (name === "cluster") {
    const byTarget =
      'To filter these events by cluster, add { name: NAME, match: { clusterName: NAME } } to spec.targets, and use target.name == "NAME".';
    return instead === "" ? byTarget : `${byTarget} Or list ${instead} in events instead.`;
  }
  const other = affected.every((it) => it.startsWith("Cluster")) ? "cluster" : "gitRepo";
  return instead === ""
    ? `Filter these events by ${other} instead, in a separate destination.`
    : `List ${instead} in events instead, or filter by ${other}.`;
}
