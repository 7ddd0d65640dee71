import type { PageSummary } from "./views.ts";

/** The longest of the summary's errors that `text` repeats; undefined if it repeats none. A page shows each error only once. */
export function findErrorInSummary(text: string, { groups }: PageSummary): string | undefined {
  const repeated = groups.flatMap((it) => it.errorLines).filter((it) => containsWholeError(text, it));
  return repeated.toSorted((one, other) => other.length - one.length)[0];
}

export function isShownInSummary(text: string, summary: PageSummary): boolean {
  return findErrorInSummary(text, summary) !== undefined;
}

/** `exit code 137` does not repeat `exit code 1`. */
function containsWholeError(text: string, error: string): boolean {
  const index = text.indexOf(error);
  return index !== -1 && !/\w/.test(text.charAt(index + error.length));
}
