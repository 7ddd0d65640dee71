import { nameOf, objectOf } from "../../core/fleet/raw-value.ts";

/**
 * Supplies the chart of a HelmOp's BundleDeployments in a recording that has no `spec.options`. The chart is part of the
 * deployment id, so an id keeps the chart that its Bundle had when the id first appeared. This guess is wrong for a target that
 * is given a version of its own at that moment.
 */
export function withHelmOpCharts<Change extends { readonly object: unknown }>(changes: readonly Change[]): readonly Change[] {
  const ofBundle = new Map<string, unknown>();
  const ofId = new Map<string, unknown>();
  return changes.map((change) => {
    const object = objectOf(change.object);
    const [metadata, spec] = [objectOf(object["metadata"]), objectOf(object["spec"])];
    const labels = objectOf(metadata["labels"]);
    if (labels["fleet.cattle.io/fleet-helm-name"] === undefined) return change;
    const bundle = `${nameOf(labels["fleet.cattle.io/bundle-namespace"] ?? metadata["namespace"])}/${nameOf(metadata["name"])}`;
    if (object["kind"] === "Bundle") ofBundle.set(bundle, spec["helm"]);
    if (object["kind"] !== "BundleDeployment" || spec["options"] !== undefined) return change;
    const id = `${bundle} ${nameOf(spec["deploymentID"])}`;
    const helm = ofId.get(id) ?? ofBundle.get(bundle);
    ofId.set(id, helm);
    return helm === undefined ? change : { ...change, object: { ...object, spec: { ...spec, options: { helm } } } };
  });
}
