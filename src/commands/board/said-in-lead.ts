import type { Lead } from "./views.ts";

/** The longest of the lead's errors that `text` repeats; undefined if it repeats none. A page gives each error only once. */
export function errorSaidInLead(text: string, { groups }: Lead): string | undefined {
  const repeated = groups.flatMap((it) => it.errorLines).filter((it) => hasWhole(text, it));
  return repeated.toSorted((one, other) => other.length - one.length)[0];
}

export function isSaidInLead(text: string, lead: Lead): boolean {
  return errorSaidInLead(text, lead) !== undefined;
}

/** `exit code 137` does not repeat `exit code 1`. */
function hasWhole(text: string, error: string): boolean {
  const index = text.indexOf(error);
  return index !== -1 && !/\w/.test(text.charAt(index + error.length));
}
