import type { FleetRecord, DeploymentPlace } from "./record.ts";

/** The record's key in the inventory's indexes. While it stays the same, an update just replaces the old record. */
export function placeOf(record: FleetRecord): string {
  switch (record.kind) {
    case "GitRepo":
    case "Cluster":
    case "ClusterGroup":
      return keyOf(record.namespace, record.name);
    case "Job":
      return record.gitRepoUid;
    case "Bundle":
      return keyOf(record.namespace, record.gitRepoName);
    case "BundleDeployment":
      return `${keyOf(record.bundleNamespace, record.gitRepoName)} ${clusterKeyOf(record)}`;
  }
}

export function keyOf(namespace: string, name: string): string {
  return `${namespace}/${name}`;
}

export function clusterKeyOf({ clusterNamespace, clusterName }: Omit<DeploymentPlace, "bundleName">): string {
  return keyOf(clusterNamespace, clusterName);
}
