import { toObjectKey } from "./record-key.ts";
import type { ClusterRecord } from "./record.ts";

/** True if one of the clusters is administered with this Secret. */
export function isClusterKubeconfig(clusters: Iterable<ClusterRecord>, namespace: string, name: string): boolean {
  const key = toObjectKey(namespace, name);
  return [...clusters].some((it) => it.kubeconfigSecret === key);
}
