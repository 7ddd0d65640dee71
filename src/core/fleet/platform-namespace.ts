/** True for the namespaces in which platform teams keep their own GitRepos and Clusters, and tenants may not write. */
export function isPlatformNamespace(namespace: string): boolean {
  return namespace === "fleet-default" || namespace === "fleet-local";
}
