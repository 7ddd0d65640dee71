/** The write position in a JSON text: whether it is inside a string, and whether it follows a backslash. */
export interface JsonPosition {
  readonly isInString: boolean;
  readonly isEscaped: boolean;
}

export const jsonStart: JsonPosition = { isInString: false, isEscaped: false };

/** The position after a piece of the text. */
export function advanceJsonPosition(position: JsonPosition, text: string): JsonPosition {
  let { isInString, isEscaped } = position;
  for (const character of text) {
    if (isEscaped) isEscaped = false;
    else if (isInString && character === "\\") isEscaped = true;
    else if (character === '"') isInString = !isInString;
  }
  return { isInString, isEscaped };
}

export function isSameJsonPosition(a: JsonPosition, b: JsonPosition): boolean {
  return a.isInString === b.isInString && a.isEscaped === b.isEscaped;
}

/**
 * The error for a value that is not allowed at this position in a JSON text; null if it is allowed. Unquoted text would let its
 * author inject any JSON. `{{json x}}` inside quotes would end the string.
 */
export function checkJsonInsertion(position: JsonPosition, value: "text" | "json" | "number"): string | null {
  if (position.isEscaped) return "There is a backslash before this {{. Remove the backslash.";
  if (position.isInString)
    return value === "json" ? "The json helper adds its own quotes: remove the surrounding quotes, or remove json." : null;
  return value === "text" ? 'Strings in JSON must be quoted: use "{{x}}" or {{json x}}.' : null;
}
