import { formatChoices, quotePrintable } from "../../fields/format-value.ts";
import type { FieldError } from "../../fields/shared-schemas.ts";
import { eventShape, type ValueShape } from "../../template/shape.ts";
import { findClosestMatch } from "../../text/suggest.ts";
import { findComparedTexts, findComparisons } from "./compared-texts.ts";
import { isMeantAsPattern, formatPatternWarning } from "./literal-patterns.ts";

// A valid filter may still test for something that never occurs. These are warnings, so the Notification stays in effect.

interface EnumField {
  readonly path: readonly [string, ...string[]];
  readonly values: readonly string[];
}

function findEnumFields(shape: ValueShape, before: readonly string[]): readonly EnumField[] {
  if (shape.kind !== "object") return [];
  return [...shape.fields].flatMap(([name, field]) => {
    const path = [...before, name] as unknown as EnumField["path"];
    return field.kind === "text" && field.values !== undefined ? { path, values: field.values } : findEnumFields(field, path);
  });
}

const enumFields = findEnumFields(eventShape, []);

/**
 * Finds each string that is compared with a field which can never have that value, such as `harm == "Down"` or `stage ==
 * "prod-*"`.
 */
export function findImpossibleValues(when: string): readonly FieldError[] {
  const unknown = enumFields.flatMap(({ path, values }) =>
    findComparedTexts(when, path)
      .filter((it) => !values.includes(it.text))
      .map((it) => ({ ...it, warning: `${it.read.name} is never ${quotePrintable(it.text)}. ${suggestValue(it.text, values)}` })),
  );
  const patterns = findComparisons(when).filter(isMeantAsPattern);
  return [...unknown, ...patterns.map((it) => ({ ...it, warning: formatPatternWarning(it) }))]
    .sort((one, other) => one.line - other.line || one.column - other.column)
    .map(({ line, column, warning }) => ({
      code: "IdleFilter",
      message: `Line ${line}, column ${column}: ${warning}`,
      at: { line, column },
    }));
}

function suggestValue(text: string, values: readonly string[]): string {
  const suffixMatches = text === "" ? [] : values.filter((it) => it.toLowerCase().endsWith(text.toLowerCase()));
  const suggestions = suffixMatches.length > 0 ? suffixMatches : [findClosestMatch(text, values) ?? []].flat();
  return suggestions.length > 0 ? `Did you mean ${formatChoices(suggestions)}?` : `Use ${formatChoices(values)}.`;
}
