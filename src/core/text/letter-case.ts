export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Lowercases the first letter, for use in the middle of a sentence. "Fleet" keeps its capital. */
export function uncapitalize(text: string): string {
  return text.startsWith("Fleet") ? text : text.charAt(0).toLowerCase() + text.slice(1);
}
