import { toName, toObject } from "../../core/fleet/raw-value.ts";

/**
 * Supplies the chart of a HelmOp's BundleDeployments in a recording that has no `spec.options`. The chart is part of the
 * deployment id, so an id keeps the chart that its Bundle had when the id first appeared. This guess is wrong for a target that
 * is given a version of its own at that moment.
 */
export function fillInHelmOpCharts<Change extends { readonly object: unknown }>(changes: readonly Change[]): readonly Change[] {
  const chartByBundle = new Map<string, unknown>();
  const chartById = new Map<string, unknown>();
  return changes.map((change) => {
    const object = toObject(change.object);
    const [metadata, spec] = [toObject(object["metadata"]), toObject(object["spec"])];
    const labels = toObject(metadata["labels"]);
    if (labels["fleet.cattle.io/fleet-helm-name"] === undefined) return change;
    const bundle = `${toName(labels["fleet.cattle.io/bundle-namespace"] ?? metadata["namespace"])}/${toName(metadata["name"])}`;
    if (object["kind"] === "Bundle") chartByBundle.set(bundle, spec["helm"]);
    if (object["kind"] !== "BundleDeployment" || spec["options"] !== undefined) return change;
    const id = `${bundle} ${toName(spec["deploymentID"])}`;
    const helm = chartById.get(id) ?? chartByBundle.get(bundle);
    chartById.set(id, helm);
    return helm === undefined ? change : { ...change, object: { ...object, spec: { ...spec, options: { helm } } } };
  });
}
