/** Escapes one path segment or one query value. Everything except letters, digits and -_.!~*'() is percent-encoded. */
export function escapeUrl(text: string): string {
  return encodeURIComponent(text.toWellFormed());
}
