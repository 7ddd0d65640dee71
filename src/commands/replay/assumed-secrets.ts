import { type RawObject, objectOf } from "../../core/fleet/raw-value.ts";
import { fedBySecret } from "../record/strip-object.ts";
import type { Recording } from "./recording.ts";

/**
 * Counts a bundle as fed if the recording cannot show that it is not. Up to build 4 of 0.1.0, `record` left `valuesFrom` out, which
 * concerns all bundles. Up to build 5, it left the Clusters' `templateValues` out, which concerns those with Helm values.
 * test/upgrade/README.md lists the builds.
 */
export function withAssumedSecrets(recording: Recording): Recording {
  const doubted = bundlesWithUnknownValues(recording.changes.map((it) => objectOf(it.object)));
  const changes = recording.changes.map((change) => {
    const object = objectOf(change.object);
    const spec = objectOf(object["spec"]);
    if (object["kind"] !== "BundleDeployment") return change;
    if (showsValuesFrom(spec["options"]) && !doubted.has(objectOf(object["metadata"])["name"])) return change;
    const options = objectOf(spec["options"]);
    const helm = { ...objectOf(options["helm"]), valuesFrom: fedBySecret };
    return { ...change, object: { ...object, spec: { ...spec, options: { ...options, helm } } } };
  });
  return { ...recording, changes };
}

/** The names of these Bundles are also those of their BundleDeployments. */
function bundlesWithUnknownValues(objects: readonly RawObject[]): ReadonlySet<unknown> {
  if (objects.some((it) => it["kind"] === "Cluster" && "templateValues" in objectOf(it["spec"]))) return new Set();
  const bundles = objects.filter((it) => it["kind"] === "Bundle" && objectOf(it["spec"])["valuesHash"] === "not recorded");
  return new Set(bundles.map((it) => objectOf(it["metadata"])["name"]));
}

/** Fleet always writes options. That `record` kept none, or only those that name a chart, and `keepResources`. */
function showsValuesFrom(options: unknown): boolean {
  if (options === undefined) return false;
  const { helm, ...others }: RawObject = objectOf(options);
  const names = [...Object.keys(others), ...Object.keys(objectOf(helm))];
  return names.length === 0 || names.some((it) => !["repo", "chart", "version", "keepResources"].includes(it));
}
