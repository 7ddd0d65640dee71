import { isPlatformNamespace } from "../fleet/platform-namespace.ts";
import { isObjectName } from "../fleet/raw-value.ts";
import { keyOf } from "../fleet/record-key.ts";
import type { ClusterRecord } from "../fleet/record.ts";
import { type Workload, workloadKinds } from "./workload.ts";

/** What the operator allows. Nothing in a Notification or a GitRepo can change it. */
export interface WorkloadAccess {
  /** Both a GitRepo and its cluster must be in these. */
  readonly workspaces: readonly string[];
  /** "" if it is not set. */
  readonly rancherUrl: string;
  /** False for a cluster that the credentials do not cover. Without credentials it is absent, and there are only links. */
  readonly covers?: ((cluster: ClusterRecord) => boolean) | undefined;
}

export const rancherIdLabel = "management.cattle.io/cluster-name";

/**
 * The cluster's ID in Rancher; "" if it has none that can be believed. Whoever may edit a Cluster can give it the label of
 * another. Rancher keeps a Cluster for each ID, so a borrowed ID is there twice. A tenant's copy takes nothing from the platform.
 */
export function rancherIdOf(cluster: ClusterRecord, all: Iterable<ClusterRecord>): string {
  const id = cluster.labels[rancherIdLabel] ?? "";
  const isPlatform = isPlatformNamespace(cluster.namespace);
  if (!isObjectName(id) || (id === "local" && !isPlatform)) return "";
  const rivals = [...all].filter((it) => it.uid !== cluster.uid && it.labels[rancherIdLabel] === id);
  return rivals.some((it) => !isPlatform || isPlatformNamespace(it.namespace)) ? "" : id;
}

/** The names that the cluster's context may have. A tenant chooses the names of its Clusters, so its workspace must come first. */
export function contextNamesOf({ namespace, name, displayName }: ClusterRecord): readonly string[] {
  return [...new Set([keyOf(namespace, name), ...(isPlatformNamespace(namespace) ? [name, displayName] : [])])];
}

/** The route `c-cluster-product-resource-namespace-id` of rancher/dashboard (shell/config/router/routes.js). */
export function rancherPageOf({ kind, namespace, name }: Workload, rancherUrl: string, id: string): string {
  const type = [workloadKinds[kind].group, kind.toLowerCase()].filter(Boolean).join(".");
  return `${rancherUrl}/dashboard/c/${id}/explorer/${type}/${namespace}/${name}`;
}
