import type { Lead } from "./views.ts";

/** A shorter ending, such as "not found", is the same by chance. */
const endingMin = 24;

/**
 * The longest end of `cause` that `other` has too; "" if there is none. Errors are chains of parts after colons, with the place
 * first and the point last. So the same error in two places has the same end.
 */
export function sharedEnding(cause: string, other: string): string {
  if (cause === other) return cause;
  const parts = cause.split(": ");
  const endings = parts.map((_, index) => parts.slice(index).join(": ")).filter((it) => it.length >= endingMin);
  return endings.find((it) => `: ${other}`.endsWith(`: ${it}`)) ?? "";
}

/** The text without the ending, and without the colon before it. */
export function withoutEnding(text: string, ending: string): string {
  return ending === "" ? text : text.slice(0, -ending.length).replace(/: $/, "");
}

/** The longest end of `text` that the lead gives as a cause already; "" if there is none. */
export function endingInLead(text: string, { groups }: Lead): string {
  return groups.map((it) => sharedEnding(text, it.cause)).reduce((one, other) => (other.length > one.length ? other : one), "");
}

/** Splits `the error (on c1)` into the error and what its last brackets say, which differs from app to app. */
export function splitRemark(cause: string): { readonly cause: string; readonly remark: string } {
  const [end = "", remark = ""] = / \(([^()]*)\)$/.exec(cause) ?? [];
  return { cause: cause.slice(0, cause.length - end.length), remark };
}
