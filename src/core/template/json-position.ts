/** The write position in a JSON text: whether it is inside a string, and whether it follows a backslash. */
export interface JsonPosition {
  readonly isInString: boolean;
  readonly isEscaped: boolean;
}

export const jsonStart: JsonPosition = { isInString: false, isEscaped: false };

/** The position after a piece of the text. */
export function afterJson(position: JsonPosition, text: string): JsonPosition {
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
export function jsonRefusal(position: JsonPosition, value: "text" | "json" | "number"): string | null {
  if (position.isEscaped) return "There is a backslash before this {{. Remove the backslash.";
  if (position.isInString)
    return value === "json" ? "json writes quotes of its own: use it without quotes around it, or leave json out." : null;
  return value === "text" ? 'Text in JSON needs quotes: write "{{x}}" or {{json x}}.' : null;
}
