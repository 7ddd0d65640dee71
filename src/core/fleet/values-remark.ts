import type { Version } from "./version.ts";

/** Follows a tag in every text, if it is not known to run. */
export function valuesRemark({ isSetInValues }: Pick<Version, "isSetInValues">): string {
  return isSetInValues === true ? " (set in values)" : "";
}
