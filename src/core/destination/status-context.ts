import { hash } from "node:crypto";
import { limits } from "../limits.ts";

/**
 * The mark's name (`getRuleMarkName`), after `SIGNALMAN_NAME/` if set. A long name is cut and ends with a hash, to stay unique.
 */
export function formatStatusContext({ name, markName }: { name: string; markName: string }): string {
  const context = name === "" ? markName : `${name}/${markName}`;
  if (context.length <= limits.statusContextMax) return context;
  const shortHash = hash("sha256", context, "hex").slice(0, 10);
  return `${context.slice(0, limits.statusContextMax - shortHash.length - 1)}-${shortHash}`;
}

/**
 * A key that is equal for two marks whose names a host may treat as the same; "" for a mark without a name. The name is first put
 * in upper case, because some letters, such as "ſ", have only their capital in common with a Latin letter.
 */
export function getContextKey(installation: string, markName: string): string {
  return markName === "" ? "" : formatStatusContext({ name: installation, markName }).toUpperCase().toLowerCase();
}
