import { keyOf } from "./record-key.ts";
import type { ClusterRecord } from "./record.ts";

/** True if one of the clusters is administered with this Secret. */
export function isKubeconfigAmong(clusters: Iterable<ClusterRecord>, namespace: string, name: string): boolean {
  const key = keyOf(namespace, name);
  return [...clusters].some((it) => it.kubeconfigSecret === key);
}
