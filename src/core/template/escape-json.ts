/** Escapes text for the inside of a JSON string. Lone surrogates are escaped too, so that encoding does not change them. */
export function escapeJson(text: string): string {
  return JSON.stringify(text).slice(1, -1);
}
