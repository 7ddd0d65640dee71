import { hash } from "node:crypto";
import { limits } from "../limits.ts";

/** The mark's name (`markNameOf`), after `SIGNALMAN_NAME/` if set. A long name is cut and ends with a hash, to stay unique. */
export function statusContext({ name, place }: { name: string; place: string }): string {
  const context = name === "" ? place : `${name}/${place}`;
  if (context.length <= limits.statusContextMax) return context;
  const shortHash = hash("sha256", context, "hex").slice(0, 10);
  return `${context.slice(0, limits.statusContextMax - shortHash.length - 1)}-${shortHash}`;
}

/**
 * A key that is equal for two marks whose names a host may treat as the same; "" for a mark without a name. The name is first put
 * in upper case, because some letters, such as "ſ", have only their capital in common with a Latin letter.
 */
export function contextKey(installation: string, place: string): string {
  return place === "" ? "" : statusContext({ name: installation, place }).toUpperCase().toLowerCase();
}
