import type { KubernetesClient } from "./client.ts";
import { toResourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";

/**
 * The identity of this cluster: the uid of its namespace kube-system, which lives as long as the cluster. Throws KubernetesError;
 * 403 means that Signalman's role has no `get` on that namespace.
 */
export async function fetchClusterUid(client: Pick<KubernetesClient, "get">, signal: AbortSignal): Promise<string> {
  const { metadata } = await client.get(toResourcePath(resources.namespaces, { name: "kube-system" }), { signal });
  return metadata.uid;
}
