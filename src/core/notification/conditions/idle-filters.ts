import { type EventType, isAppEvent } from "../../event-schema/event-types.ts";
import { oneOf, printable } from "../../fields/found.ts";
import type { Complaint } from "../../fields/shared-schemas.ts";
import { eventShape, type ValueShape } from "../../template/shape.ts";
import { nearest } from "../../text/suggest.ts";
import { comparedTexts, readsAny } from "./compared-texts.ts";
import { compileCondition } from "./condition.ts";
import { openRecord } from "../../template/open-record.ts";
import type { AppData } from "../../event-schema/app-data.ts";
import type { SeenData } from "../../event-schema/event-data.ts";

// A filter that is valid may still wait for something that never comes. These are warnings, so the Notification stays in force.

interface ClosedList {
  readonly path: readonly [string, ...string[]];
  readonly values: readonly string[];
}

function closedListsIn(shape: ValueShape, before: readonly string[]): readonly ClosedList[] {
  if (shape.kind !== "object") return [];
  return [...shape.fields].flatMap(([name, field]) => {
    const path = [...before, name] as unknown as ClosedList["path"];
    return field.kind === "text" && field.values !== undefined ? { path, values: field.values } : closedListsIn(field, path);
  });
}

const closedLists = closedListsIn(eventShape, []);

/** Finds each text that is compared with a field which can never have it, such as `harm == "Down"`. */
export function impossibleValues(when: string): readonly Complaint[] {
  const found = closedLists.flatMap(({ path, values }) =>
    comparedTexts(when, path).flatMap((it) => (values.includes(it.text) ? [] : { ...it, field: path.join("."), values })),
  );
  return found
    .sort((one, other) => one.line - other.line || one.column - other.column)
    .map(({ text, line, column, field, values }) => ({
      code: "IdleFilter",
      message: `Line ${line}, column ${column}: ${field} is never ${printable(text)}. ${remedyFor(text, values)}`,
      at: { line, column },
    }));
}

function remedyFor(text: string, values: readonly string[]): string {
  const ending = text === "" ? [] : values.filter((it) => it.toLowerCase().endsWith(text.toLowerCase()));
  const meant = ending.length > 0 ? ending : [nearest(text, values) ?? []].flat();
  return meant.length > 0 ? `Did you mean ${oneOf(meant)}?` : `Use ${oneOf(values)}.`;
}

/** What a filter sees of an event that is not about an app. */
const withoutApp = {
  app: { name: "", namespace: "", bundle: "", labels: openRecord({}) },
  apps: [],
  appCount: 0,
  alertKey: "",
  harm: "",
} satisfies AppData & Pick<SeenData, "harm">;

const appEventFor: Partial<Record<EventType, EventType>> = {
  GitRepoDeploying: "AppDeploying",
  GitRepoWaiting: "AppWaiting",
  GitRepoReady: "AppDeployed",
  GitRepoFailed: "AppFailed",
  GitRepoDegraded: "AppFailed",
  GitRepoRolledBack: "AppRolledBack",
  GitRepoRemoved: "AppRemoved",
  BundleDeployed: "AppDeployed",
  BundleFailed: "AppFailed",
  BundleDrifted: "AppFailed",
  BundleRemoved: "AppRemoved",
};

/** Finds a filter that does not fit its destination's events: it asks for an app that they lack, or for other events. */
export function unfitEvents(when: string, { events, isWebhook }: Filtered): readonly Complaint[] {
  const condition = compileCondition(when);
  // In CEL, a missing field is an error only if the result needs it. So "no" holds for every event with these fields.
  const refuses = (known: object) => condition.ask(known).kind === "no";
  const wanted = events.filter((type) => !refuses({ type }));
  if (wanted.length === 0) {
    const message = `This is false for each event of the destination: ${events.join(", ")}. Add the event that you mean to events.`;
    return [{ code: "IdleFilter", message }];
  }
  if (!readsAny(when, Object.keys(withoutApp))) return [];
  const others = wanted.filter((it) => !isAppEvent(it));
  const refused = others.filter((type) => refuses({ type, ...withoutApp }));
  const idle = others.length === events.length ? others : refused;
  if (idle.length === 0) return [];
  const effect = refused.length === idle.length ? "never pass" : "are not filtered by app";
  const instead = [...new Set(idle.flatMap((it) => appEventFor[it] ?? []))];
  const remedy =
    isWebhook && instead.length > 0
      ? `List ${instead.join(", ")} in events instead, or filter by gitRepo.`
      : "Filter these by gitRepo instead, in a destination of their own.";
  const message = `app, apps and harm are empty except in app events, so these ${effect}: ${idle.join(", ")}. ${remedy}`;
  return [{ code: "IdleFilter", message }];
}

interface Filtered {
  readonly events: readonly EventType[];
  /** Only a webhook can get app events. */
  readonly isWebhook: boolean;
}
