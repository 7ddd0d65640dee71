/** Marks where a text was truncated. */
export const ellipsis = "…";

/** The length of a text in code points, which we assume is the unit of GitHub's limits (github-facts §1.1). */
export function countCodePoints(text: string): number {
  let length = 0;
  for (const _ of text) length += 1;
  return length;
}

/** Truncates a text to at most `max` code points, ending with "…" if it was longer. A surrogate pair is never split. */
export function truncate(text: string, max: number): string {
  if (text.length <= max) return text;
  const points = Array.from(text.slice(0, 2 * max + 2));
  if (points.length <= max) return text;
  if (max <= 0) return "";
  const start = points.slice(0, max - 1).join("");
  return start.trimEnd() + ellipsis;
}
