/**
 * A template tag that encodes each value as one path segment. Commits and branches are user input, and must not select another
 * endpoint.
 */
export function encodePath(parts: TemplateStringsArray, ...values: readonly (string | number)[]): string {
  // A URL resolves "." and "..", even if they are encoded. No branch can have three dots.
  return String.raw(parts, ...values.map((it) => encodeURIComponent(it).replace(/^\.\.?$/, "...")));
}
