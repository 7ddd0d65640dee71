import { mergeEarlierCheckins } from "./checkins.ts";
import { matchesLabels } from "./label-selector.ts";
import { isPlatformNamespace } from "./platform-namespace.ts";
import type { ClusterGroupRecord, ClusterRecord } from "./record.ts";
import type { DeploymentLocation } from "./bundle-record.ts";
import { toObjectKey, getClusterKey } from "./record-key.ts";

/** The inventory's Clusters and ClusterGroups, and the GitRepos that deploy to each cluster. */
export class ClusterIndex {
  /** By namespace, then by name. A joined key would have to be built and hashed for the look-up of every BundleDeployment. */
  readonly #clusters = new Map<string, Map<string, ClusterRecord>>();
  /** By namespace, then by uid. */
  readonly #groups = new Map<string, Map<string, ClusterGroupRecord>>();
  #groupsVersion = 0;
  /** The number of BundleDeployments, by the cluster's `namespace/name`, then by the GitRepo's. */
  readonly #deploymentCounts = new Map<string, Map<string, number>>();

  get(namespace: string, name: string): ClusterRecord | null {
    return this.#clusters.get(namespace)?.get(name) ?? null;
  }

  *list(): Generator<ClusterRecord> {
    for (const byName of this.#clusters.values()) yield* byName.values();
  }

  listIn(namespace: string): Iterable<ClusterRecord> {
    return this.#clusters.get(namespace)?.values() ?? [];
  }

  /** The clusters in these namespaces and in the platform's. */
  *listTargetable(namespaces: ReadonlySet<string>): Generator<ClusterRecord> {
    for (const [namespace, byName] of this.#clusters)
      if (namespaces.has(namespace) || isPlatformNamespace(namespace)) yield* byName.values();
  }

  put(cluster: ClusterRecord): void {
    const byName = this.#clusters.get(cluster.namespace) ?? new Map<string, ClusterRecord>();
    this.#clusters.set(cluster.namespace, byName);
    byName.set(cluster.name, mergeEarlierCheckins(cluster, byName.get(cluster.name) ?? null));
  }

  remove({ namespace, name, uid }: ClusterRecord): void {
    // After a gap in the watch, a new Cluster of the same name may have arrived first.
    if (this.get(namespace, name)?.uid === uid) this.#clusters.get(namespace)?.delete(name);
  }

  get groupsVersion(): number {
    return this.#groupsVersion;
  }

  /** As in Fleet, a cluster is in the groups of its namespace that select its labels. */
  getGroups({ namespace, labels }: ClusterRecord): ReadonlySet<string> {
    const names = new Set<string>();
    for (const { name, selector } of this.#groups.get(namespace)?.values() ?? []) {
      if (selector !== null && matchesLabels(selector, labels)) names.add(name);
    }
    return names;
  }

  putGroup(group: ClusterGroupRecord): void {
    const byUid = this.#groups.get(group.namespace) ?? new Map<string, ClusterGroupRecord>();
    this.#groups.set(group.namespace, byUid.set(group.uid, group));
    this.#groupsVersion += 1;
  }

  removeGroup({ namespace, uid }: ClusterGroupRecord): void {
    this.#groups.get(namespace)?.delete(uid);
    this.#groupsVersion += 1;
  }

  countDeployment(deployment: DeploymentLocation, gitRepoKey: string, by: 1 | -1): void {
    const clusterKey = getClusterKey(deployment);
    const counts = this.#deploymentCounts.get(clusterKey) ?? new Map<string, number>();
    this.#deploymentCounts.set(clusterKey, counts);
    const count = (counts.get(gitRepoKey) ?? 0) + by;
    if (count > 0) counts.set(gitRepoKey, count);
    else counts.delete(gitRepoKey);
    if (counts.size === 0) this.#deploymentCounts.delete(clusterKey);
  }

  /** `namespace/name` of the GitRepos that have a BundleDeployment on the cluster. */
  listGitRepoKeys({ namespace, name }: ClusterRecord): Iterable<string> {
    return this.#deploymentCounts.get(toObjectKey(namespace, name))?.keys() ?? [];
  }
}
