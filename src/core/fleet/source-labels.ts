import { type RawObject, toStringMap } from "./raw-value.ts";

/**
 * A label with this prefix in fleet.yaml names the application's commit that the bundle deploys. Fleet copies it to the Bundle.
 */
export const sourceLabelPrefix = "source.signalman.dev/";

/** The source labels of a Bundle, as a field of its record. Most Bundles have none. */
export function readSourceLabels(labels: RawObject): { readonly sourceLabels?: Readonly<Record<string, string>> } {
  const found = Object.entries(toStringMap(labels)).filter(([name]) => name.startsWith(sourceLabelPrefix));
  return found.length === 0 ? {} : { sourceLabels: Object.fromEntries(found) };
}
