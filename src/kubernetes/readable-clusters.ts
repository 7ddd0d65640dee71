import { projectCluster } from "../core/fleet/project-cluster.ts";
import { toObject } from "../core/fleet/raw-value.ts";
import type { ClusterRecord } from "../core/fleet/record.ts";
import type { KubernetesClient } from "./client.ts";
import { hasStatus } from "./kubernetes-error.ts";
import { listEach } from "./list-each.ts";
import { resources } from "./resources.ts";

/** The Clusters of all namespaces. There are none if the user may not list them, or if Fleet is not installed. */
export async function listReadableClusters(client: KubernetesClient, signal: AbortSignal): Promise<readonly ClusterRecord[]> {
  const clusters: (ClusterRecord | null)[] = [];
  try {
    await listEach(client, { resource: resources.clusters, onItem: (it) => clusters.push(projectCluster(toObject(it))) }, signal);
  } catch (error) {
    if (!hasStatus(error, 403) && !hasStatus(error, 404)) throw error;
  }
  return clusters.filter((it) => it !== null);
}
