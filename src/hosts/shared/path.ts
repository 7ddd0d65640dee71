/** A path with each inserted value as one segment. Commits and branches are users' text, and must not choose another endpoint. */
export function encodePath(parts: TemplateStringsArray, ...values: readonly (string | number)[]): string {
  // A URL resolves "." and "..", even if they are encoded. No branch can have three dots.
  return String.raw(parts, ...values.map((it) => encodeURIComponent(it).replace(/^\.\.?$/, "...")));
}
