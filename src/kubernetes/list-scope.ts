import { buildSourceSelector } from "../core/fleet/helm-op.ts";
import type { FleetObjectKind } from "../core/fleet/record.ts";

/**
 * The namespace and label selector with which to list a kind for the GitRepos of one namespace, or for the one with `name`. The
 * namespace "" means no restriction. BundleDeployments are in their clusters' namespaces, and a cluster may be in any namespace
 * (BundleNamespaceMapping).
 */
export function getListScope(
  kind: FleetObjectKind,
  { namespace, name }: { readonly namespace: string; readonly name?: string },
): { readonly namespace?: string; readonly labelSelector?: string } {
  if (namespace === "" || kind === "Cluster" || kind === "ClusterGroup") return {};
  const sourceSelectors = name === undefined ? [] : [buildSourceSelector(name)];
  if (kind === "BundleDeployment")
    return { labelSelector: [...sourceSelectors, `fleet.cattle.io/bundle-namespace=${namespace}`].join() };
  return { namespace, ...(kind === "Bundle" && name !== undefined && { labelSelector: buildSourceSelector(name) }) };
}
