import { toName, parseJson, type RawObject } from "./raw-value.ts";

/** The longest patch (how a live resource differs) that is parsed, in UTF-16 units. This also bounds its nesting. */
const patchLengthMax = 10_000;

/** More fields are hard to read in one line. */
const fieldsMax = 3;

/** `spec.replicas, data.color and 2 more`: the fields that a JSON merge patch sets, without values; "" for an invalid patch. */
export function formatPatchedFields(patch: unknown): string {
  const fields = listLeafPaths(patch, isObject).map((it) => it.join("."));
  const shown = fields.slice(0, fieldsMax).join(", ");
  return fields.length > fieldsMax ? `${shown} and ${fields.length - fieldsMax} more` : shown;
}

/** A live resource that differs from the commit. Its texts are untrusted. */
export interface ModifiedResource {
  readonly apiVersion: string;
  readonly kind: string;
  /** "" for a cluster-scoped resource. */
  readonly namespace: string;
  readonly name: string;
  /** The fields that differ, as JSON Pointers (RFC 6901): `/metadata/labels/example.com~1team`. */
  readonly pointers: readonly string[];
}

/** Fleet lists ten resources at most. A pointer cannot be truncated, so a longer one is omitted. */
const modifiedMax = { resources: 10, pointers: 20, pointerLength: 400 };

/** The entries of `status.modifiedStatus` whose fields are known. A missing or an extra resource has none. */
export function readModifiedResources(entries: readonly RawObject[]): readonly ModifiedResource[] {
  return entries.slice(0, modifiedMax.resources).flatMap(({ apiVersion, kind, namespace, name, patch }) => {
    // An empty map in a patch is a field too: the commit has it, and the live resource does not.
    const pointers = listLeafPaths(patch, (it) => isObject(it) && Object.keys(it).length > 0)
      .map((path) => path.map((key) => `/${key.replaceAll("~", "~0").replaceAll("/", "~1")}`).join(""))
      .filter((it) => it.length <= modifiedMax.pointerLength)
      .slice(0, modifiedMax.pointers);
    if (pointers.length === 0) return [];
    return { apiVersion: toName(apiVersion), kind: toName(kind), namespace: toName(namespace), name: toName(name), pointers };
  });
}

/** The patch with the same fields, and 0 for each value. */
export function stripPatchValues(patch: unknown): string {
  if (typeof patch !== "string" || patch.length > patchLengthMax) return "";
  return JSON.stringify(parseJson(patch), (_, value: unknown) => (isObject(value) ? value : 0));
}

function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** The path of keys to each leaf of a patch. A leaf is a value for which `hasFields` is false. */
function listLeafPaths(patch: unknown, hasFields: (value: unknown) => boolean): readonly (readonly string[])[] {
  const collectLeaves = (value: unknown, path: readonly string[]): readonly (readonly string[])[] => {
    if (!hasFields(value)) return path.length === 0 ? [] : [path];
    return Object.entries(value as object).flatMap(([key, inner]) => collectLeaves(inner, [...path, key]));
  };
  return typeof patch !== "string" || patch.length > patchLengthMax ? [] : collectLeaves(parseJson(patch), []);
}
