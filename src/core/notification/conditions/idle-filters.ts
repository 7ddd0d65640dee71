import { oneOf, printable } from "../../fields/found.ts";
import type { Complaint } from "../../fields/shared-schemas.ts";
import { eventShape, type ValueShape } from "../../template/shape.ts";
import { nearest } from "../../text/suggest.ts";
import { comparedTexts, comparisonsIn } from "./compared-texts.ts";
import { isMeantAsPattern, patternWarning } from "./literal-patterns.ts";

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

/** Finds each text that is compared with a field which can never have it, such as `harm == "Down"` or `stage == "prod-*"`. */
export function impossibleValues(when: string): readonly Complaint[] {
  const unknown = closedLists.flatMap(({ path, values }) =>
    comparedTexts(when, path)
      .filter((it) => !values.includes(it.text))
      .map((it) => ({ ...it, warning: `${it.read.name} is never ${printable(it.text)}. ${remedyFor(it.text, values)}` })),
  );
  const patterns = comparisonsIn(when).filter(isMeantAsPattern);
  return [...unknown, ...patterns.map((it) => ({ ...it, warning: patternWarning(it) }))]
    .sort((one, other) => one.line - other.line || one.column - other.column)
    .map(({ line, column, warning }) => ({
      code: "IdleFilter",
      message: `Line ${line}, column ${column}: ${warning}`,
      at: { line, column },
    }));
}

function remedyFor(text: string, values: readonly string[]): string {
  const ending = text === "" ? [] : values.filter((it) => it.toLowerCase().endsWith(text.toLowerCase()));
  const meant = ending.length > 0 ? ending : [nearest(text, values) ?? []].flat();
  return meant.length > 0 ? `Did you mean ${oneOf(meant)}?` : `Use ${oneOf(values)}.`;
}
