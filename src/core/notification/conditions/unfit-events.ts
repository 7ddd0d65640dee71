import type { EventType } from "../../event-schema/event-types.ts";
import { type PartialFields, partialFields } from "../../event-schema/partial-fields.ts";
import type { Complaint } from "../../fields/shared-schemas.ts";
import { openRecord } from "../../template/open-record.ts";
import { eventShape, shapeAt, type ValueShape } from "../../template/shape.ts";
import { type Answer, type Condition, compileCondition, parseCondition } from "./condition.ts";
import { type FieldRead, fieldReads, isWithin } from "./field-reads.ts";
import { Guards, isInHas, testsPresence } from "./guards.ts";

/** The destination of a filter. */
export interface Filtered {
  readonly events: readonly EventType[];
  /** The events that could be listed in its `events`. */
  readonly allowed: readonly EventType[];
  /** All events for which the filter was written. Other stages or levels may have more than `events`. */
  readonly intended: readonly EventType[];
  /** The filter of a follow-up is there to refuse some events, and it is asked about the end of a failure too. */
  readonly isOfFollowUp?: true;
}

/** Finds a filter that asks only for other events than these. */
export function otherEvents(when: string, events: readonly EventType[]): readonly Complaint[] {
  const condition = compileCondition(when);
  // In CEL, a missing field is an error only if the result needs it. So "no" holds for every event with these fields.
  if (events.some((type) => condition.ask({ type }).kind !== "no")) return [];
  const message = `This expression is false for every event of the destination: ${events.join(", ")}. Add the intended event to events.`;
  return [{ code: "IdleFilter", message }];
}

/** Finds the first field that a filter reads in vain. One change of `events` often mends the others too. */
export function lackedFields(when: string, filtered: Filtered): readonly Complaint[] {
  const condition = compileCondition(when);
  const reads = fieldReads(parseCondition(when).expr);
  const wanted = filtered.events.filter((type) => condition.ask({ type }).kind !== "no");
  const known = new Map(wanted.map((type) => [type, knownOf(type, reads)]));
  const answers = new Map([...known].map(([type, fields]) => [type, condition.ask(fields).kind]));
  const guards = new Guards(reads, known);
  for (const fields of partialFields) {
    for (const name of fields.names.filter((it) => reads.some((read) => isWithin(read, it)))) {
      const trial = { ...filtered, condition, reads, wanted, answers, guards, fields, name };
      const [effect, idle] = Object.entries(effectsOf(trial)).find(([, events]) => events.length > 0) ?? [];
      if (idle === undefined) continue;
      const message = `These events have no ${name}, so ${effect}: ${idle.join(", ")}. ${remedyFor(trial, idle)} The field is set only in ${fields.owners}.`;
      return [{ code: "IdleFilter", message }];
    }
  }
  return [];
}

/** The events that a filter may let through. `known` has further fields of theirs. */
export function passingEvents(when: string | undefined, events: readonly EventType[], known: object = {}): readonly EventType[] {
  if (when === undefined) return events;
  const condition = compileCondition(when);
  const reads = fieldReads(parseCondition(when).expr);
  return events.filter((type) => condition.ask({ ...knownOf(type, reads), ...known }).kind !== "no");
}

/** A filter, and one field that it reads. */
interface Trial extends Filtered {
  readonly condition: Condition;
  readonly reads: readonly FieldRead[];
  /** The events that the filter does not refuse by their type. */
  readonly wanted: readonly EventType[];
  /** What the filter says if it knows only the type and the empty fields. */
  readonly answers: ReadonlyMap<EventType, Answer["kind"]>;
  readonly guards: Guards;
  readonly fields: PartialFields;
  readonly name: string;
}

/** These end a failure that has passed the filter, and are sent even if the filter cannot be evaluated for them. */
const endings = new Set<EventType>(["AppRecovered", "BundleRemoved"]);

/** The events on which the lack of the field has each effect, the worst first. */
function effectsOf(trial: Trial): Readonly<Record<string, readonly EventType[]>> {
  const { condition, reads, wanted, answers, guards, fields, name, isOfFollowUp = false } = trial;
  const lacks = (type: EventType) => !fields.events.includes(type);
  const lacking = wanted.filter(lacks);
  const own = reads.filter((it) => isWithin(it, name));
  const needed = (type: EventType) => own.filter((it) => !guards.protect(it, { type, name }));
  const fails = (type: EventType) => answers.get(type) === "error" && needed(type).some((it) => it.name !== name && !isInHas(it));
  const refused = lacking.filter((type) => answers.get(type) === "no");
  // Two empty fields may each decide alone, and so seem to guard each other.
  const isNeeded = (type: EventType) => needed(type).length > 0 || condition.ask(knownOf(type, own)).kind === "no";
  // Whoever tests for a field knows that some events lack it. That is a mistake only if no event is left, or none ever has it.
  const isOverlooked = (type: EventType) => !own.some(testsPresence) && isNeeded(type);
  const isUseless = trial.intended.every(lacks) || (wanted.every(lacks) && lacking.some(isOverlooked));
  const asked = isOfFollowUp ? lacking : lacking.filter((type) => !endings.has(type));
  const lost = isOfFollowUp ? [] : refused.filter(isOverlooked);
  return {
    "the filter fails on them": fields.isNull ? asked.filter(fails) : [],
    "they never match the filter": refused.length === wanted.length ? refused : lost,
    [`they are not filtered by ${name}`]: isUseless ? lacking : [],
  };
}

/** The type of an event, with the empty value of each field that it lacks and that is read. */
function knownOf(type: EventType, reads: readonly FieldRead[]): object {
  const known: Record<string, unknown> = { type };
  for (const { names, isNull } of partialFields.filter((it) => !it.events.includes(type))) {
    for (const name of names.filter((it) => reads.some((read) => isWithin(read, it)))) {
      const [outer = "", inner] = name.split(".");
      const empty = isNull ? null : emptyOf(shapeAt(eventShape, name));
      known[outer] = inner === undefined ? empty : { ...(known[outer] as object), [inner]: empty };
    }
  }
  return known;
}

function emptyOf(shape: ValueShape | null): unknown {
  if (shape?.kind === "list") return [];
  if (shape?.kind === "number") return 0;
  if (shape?.kind !== "object") return "";
  return shape.others ? openRecord({}) : Object.fromEntries([...shape.fields].map(([name, it]) => [name, emptyOf(it)]));
}

/** The events that tell the same of a GitRepo, an app and a bundle. */
const counterparts: readonly (readonly EventType[])[] = [
  ["GitRepoDeploying", "AppDeploying"],
  ["GitRepoWaiting", "AppWaiting"],
  ["GitRepoReady", "AppDeployed", "BundleDeployed"],
  ["GitRepoFailed", "AppFailed", "BundleFailed"],
  ["GitRepoDegraded", "AppFailed", "BundleDrifted"],
  ["GitRepoRolledBack", "AppRolledBack"],
  ["GitRepoRemoved", "AppRemoved", "BundleRemoved"],
];

function remedyFor({ wanted, allowed, fields, name }: Trial, idle: readonly EventType[]): string {
  const has = (type: EventType) => fields.events.includes(type);
  if (fields.isNull && wanted.some(has))
    return `Use ${name} == null || (…) to include them, or ${name} != null && (…) to exclude them.`;
  const alike = counterparts.filter((row) => row.some((it) => idle.includes(it)));
  const instead = [...new Set(alike.flatMap((row) => row.find((it) => has(it) && allowed.includes(it)) ?? []))].join(", ");
  if (name === "cluster") {
    const byTarget =
      'To filter these events by cluster, add { name: NAME, match: { clusterName: NAME } } to spec.targets, and use target.name == "NAME".';
    return instead === "" ? byTarget : `${byTarget} Or list ${instead} in events instead.`;
  }
  const other = idle.every((it) => it.startsWith("Cluster")) ? "cluster" : "gitRepo";
  return instead === ""
    ? `Filter these events by ${other} instead, in a separate destination.`
    : `List ${instead} in events instead, or filter by ${other}.`;
}
