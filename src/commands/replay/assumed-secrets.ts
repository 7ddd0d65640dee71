import { type RawObject, objectOf } from "../../core/fleet/raw-value.ts";
import { fedBySecret } from "../record/strip-object.ts";
import type { Recording } from "./recording.ts";

/**
 * Up to 18933d9d, `record` left `valuesFrom` out and kept errors whole. Such a recording does not show which bundles a Secret
 * feeds, so all count as fed.
 */
export function withAssumedSecrets(recording: Recording): Recording {
  const changes = recording.changes.map((change) => {
    const object = objectOf(change.object);
    const spec = objectOf(object["spec"]);
    if (object["kind"] !== "BundleDeployment" || showsValuesFrom(spec["options"])) return change;
    const options = objectOf(spec["options"]);
    const helm = { ...objectOf(options["helm"]), valuesFrom: fedBySecret };
    return { ...change, object: { ...object, spec: { ...spec, options: { ...options, helm } } } };
  });
  return { ...recording, changes };
}

/** Fleet always writes options. That `record` kept none, or only those that name a chart, and `keepResources`. */
function showsValuesFrom(options: unknown): boolean {
  if (options === undefined) return false;
  const { helm, ...others }: RawObject = objectOf(options);
  const names = [...Object.keys(others), ...Object.keys(objectOf(helm))];
  return names.length === 0 || names.some((it) => !["repo", "chart", "version", "keepResources"].includes(it));
}
