import { toObject } from "../raw-value.ts";
import { isSameValue } from "../same-record.ts";

/**
 * Reads an object's errors as if they may quote a Secret. Those that would otherwise read differently are also returned in that
 * form, as `unredacted`. The object alone does not show which form is right, so `SecretValueFilter` chooses later.
 */
export function readErrors<Errors extends object>(
  read: (mayQuoteSecret: boolean) => Errors,
): Errors & { readonly unredacted?: Partial<Errors> } {
  const redacted = read(true);
  if (!Object.values(redacted).some(hasText)) return redacted;
  const differing = Object.entries(read(false)).filter(([name, error]) => !isSameValue(error, Reflect.get(redacted, name)));
  return differing.length === 0 ? redacted : { ...redacted, unredacted: Object.fromEntries(differing) as Partial<Errors> };
}

/** An error is a text or a condition. Most objects have none with a text, and need no second read. */
function hasText(error: unknown): boolean {
  return Boolean(typeof error === "string" ? error : toObject(error)["message"]);
}
