import type { Version } from "./version.ts";

/** The note that every text puts after an image tag which is only set in Helm values, and so is not known to run. */
export function formatValuesNote({ isSetInValues }: Pick<Version, "isSetInValues">): string {
  return isSetInValues === true ? " (set in values)" : "";
}
