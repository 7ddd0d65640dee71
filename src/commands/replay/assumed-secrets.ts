import { type RawObject, toObject } from "../../core/fleet/raw-value.ts";
import { redactedValuesFrom } from "../record/strip-object.ts";
import type { Recording } from "./recording.ts";

/**
 * Assumes that a bundle takes values from a Secret unless the recording shows that it does not. Up to build 4 of 0.1.0, `record`
 * omitted `valuesFrom`, which affects all bundles. Up to build 5, it omitted the Clusters' `templateValues`, which affects those
 * with Helm values. test/upgrade/README.md lists the builds.
 */
export function assumeSecretValues(recording: Recording): Recording {
  const uncertain = findBundlesWithUnknownValues(recording.changes.map((it) => toObject(it.object)));
  const changes = recording.changes.map((change) => {
    const object = toObject(change.object);
    const spec = toObject(object["spec"]);
    if (object["kind"] !== "BundleDeployment") return change;
    if (showsValuesFrom(spec["options"]) && !uncertain.has(toObject(object["metadata"])["name"])) return change;
    const options = toObject(spec["options"]);
    const helm = { ...toObject(options["helm"]), valuesFrom: redactedValuesFrom };
    return { ...change, object: { ...object, spec: { ...spec, options: { ...options, helm } } } };
  });
  return { ...recording, changes };
}

/** The names of these Bundles are also those of their BundleDeployments. */
function findBundlesWithUnknownValues(objects: readonly RawObject[]): ReadonlySet<unknown> {
  if (objects.some((it) => it["kind"] === "Cluster" && "templateValues" in toObject(it["spec"]))) return new Set();
  const bundles = objects.filter((it) => it["kind"] === "Bundle" && toObject(it["spec"])["valuesHash"] === "not recorded");
  return new Set(bundles.map((it) => toObject(it["metadata"])["name"]));
}

/** Fleet always writes options. The old `record` kept none, or only those that name a chart, and `keepResources`. */
function showsValuesFrom(options: unknown): boolean {
  if (options === undefined) return false;
  const { helm, ...others }: RawObject = toObject(options);
  const names = [...Object.keys(others), ...Object.keys(toObject(helm))];
  return names.length === 0 || names.some((it) => !["repo", "chart", "version", "keepResources"].includes(it));
}
