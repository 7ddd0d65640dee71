import { type RawObject, listOf, objectOf } from "./raw-value.ts";

/** Whether the same values go to all clusters, or some of Fleet's targets may have their own. */
export type GitValues = "shared" | "byTarget";

/** True if a Bundle's spec gives its chart values. Fleet moves those of fleet.yaml into a Secret, and leaves their hash. */
export function hasOtherValues(spec: RawObject): boolean {
  return Boolean(spec["valuesHash"]) || hasValuesFromCluster(spec) || helmOptionsOf(spec).some((it) => Boolean(it["values"]));
}

/** Set if a Bundle has Helm values that it does not show, and all of them are from git. */
export function gitValuesOf(spec: RawObject): GitValues | undefined {
  if (!spec["valuesHash"] || hasValuesFromCluster(spec)) return undefined;
  // A target whose values were moved keeps an empty `helm`.
  return listOf(spec["targets"]).some((it) => objectOf(it)["helm"] !== undefined) ? "byTarget" : "shared";
}

/** True if the spec has `valuesFrom` or `templateValues`. Both override the values from git. */
function hasValuesFromCluster(spec: RawObject): boolean {
  return helmOptionsOf(spec).some((it) => listOf(it["valuesFrom"]).length > 0 || Boolean(it["templateValues"]));
}

function helmOptionsOf(spec: RawObject): readonly RawObject[] {
  return [spec, ...listOf(spec["targets"])].map((it) => objectOf(objectOf(it)["helm"]));
}
