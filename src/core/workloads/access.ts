import { isPlatformNamespace } from "../fleet/platform-namespace.ts";
import { isObjectName } from "../fleet/raw-value.ts";
import { toObjectKey } from "../fleet/record-key.ts";
import type { ClusterRecord } from "../fleet/record.ts";
import { type Workload, workloadKinds } from "./workload.ts";

/** Which workloads the operator allows Signalman to read. Nothing in a Notification or a GitRepo can change this. */
export interface WorkloadAccess {
  /** Both a GitRepo and its cluster must be in these Fleet workspaces. */
  readonly workspaces: readonly string[];
  /** "" if it is not set. */
  readonly rancherUrl: string;
  /**
   * False for a cluster that the credentials do not cover. Without credentials the function is absent: no cluster is read, and
   * messages get only links to Rancher.
   */
  readonly covers?: ((cluster: ClusterRecord) => boolean) | undefined;
}

export const rancherIdLabel = "management.cattle.io/cluster-name";

/**
 * The cluster's ID in Rancher; "" if it has no ID that can be trusted. Whoever may edit a Cluster can copy the ID label of
 * another Cluster. Rancher keeps a Cluster for each ID, so a copied ID appears twice, and is rejected. But a Cluster in a
 * platform namespace keeps its ID if the copy is a tenant's.
 */
export function getRancherId(cluster: ClusterRecord, all: Iterable<ClusterRecord>): string {
  const id = cluster.labels[rancherIdLabel] ?? "";
  const isPlatform = isPlatformNamespace(cluster.namespace);
  // "local" is the ID of Rancher's own cluster.
  const isTenantClaimingLocal = id === "local" && !isPlatform;
  if (!isObjectName(id) || isTenantClaimingLocal) return "";
  const duplicates = [...all].filter((it) => it.uid !== cluster.uid && it.labels[rancherIdLabel] === id);
  return duplicates.some((it) => !isPlatform || isPlatformNamespace(it.namespace)) ? "" : id;
}

/**
 * The names that the cluster's context may have in a kubeconfig. A tenant chooses the names of its Clusters, so the context of a
 * tenant's Cluster must begin with the workspace.
 */
export function listContextNames({ namespace, name, displayName }: ClusterRecord): readonly string[] {
  return [...new Set([toObjectKey(namespace, name), ...(isPlatformNamespace(namespace) ? [name, displayName] : [])])];
}

/**
 * The URL of the workload's page in Rancher. It follows the route `c-cluster-product-resource-namespace-id` of rancher/dashboard
 * (shell/config/router/routes.js).
 */
export function buildRancherPageUrl({ kind, namespace, name }: Workload, rancherUrl: string, id: string): string {
  const type = [workloadKinds[kind].group, kind.toLowerCase()].filter(Boolean).join(".");
  return `${rancherUrl}/dashboard/c/${id}/explorer/${type}/${namespace}/${name}`;
}
