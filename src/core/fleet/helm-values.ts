import { type RawObject, toArray, toObject } from "./raw-value.ts";

/** Whether the same values go to all clusters, or some of Fleet's targets may have their own. */
export type GitValuesScope = "shared" | "byTarget";

/** True if a Bundle's spec gives its chart values. Fleet moves those of fleet.yaml into a Secret, and leaves their hash. */
export function hasHelmValues(spec: RawObject): boolean {
  return Boolean(spec["valuesHash"]) || hasValuesFromCluster(spec) || listHelmOptions(spec).some((it) => Boolean(it["values"]));
}

/** undefined unless a Bundle has Helm values that its spec does not show, and all of them are from git. */
export function readGitValuesScope(spec: RawObject): GitValuesScope | undefined {
  if (!spec["valuesHash"] || hasValuesFromCluster(spec)) return undefined;
  // A target whose values were moved keeps an empty `helm`.
  return toArray(spec["targets"]).some((it) => toObject(it)["helm"] !== undefined) ? "byTarget" : "shared";
}

/** True if the spec has `valuesFrom` or `templateValues`. Both override the values from git. */
function hasValuesFromCluster(spec: RawObject): boolean {
  return listHelmOptions(spec).some((it) => toArray(it["valuesFrom"]).length > 0 || Boolean(it["templateValues"]));
}

/** The `helm` options of a Bundle's spec and of each of its targets. */
export function listHelmOptions(spec: RawObject): readonly RawObject[] {
  return [spec, ...toArray(spec["targets"])].map((it) => toObject(toObject(it)["helm"]));
}
