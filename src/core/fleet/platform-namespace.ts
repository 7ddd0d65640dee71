/** The namespaces in which platform teams keep their own GitRepos and Clusters, and tenants may not write. */
export const platformNamespaces: readonly string[] = ["fleet-default", "fleet-local"];

export function isPlatformNamespace(namespace: string): boolean {
  return platformNamespaces.includes(namespace);
}

/** A key that is equal for the namespaces of one owner. It is "" for the platform's. */
export function getNamespaceOwnerKey(namespace: string): string {
  return isPlatformNamespace(namespace) ? "" : namespace;
}
