import type { FleetRecord } from "./record.ts";
import type { DeploymentLocation } from "./bundle-record.ts";

/** The record's key in the inventory's indexes. While it stays the same, an update just replaces the old record. */
export function getIndexKey(record: FleetRecord): string {
  switch (record.kind) {
    case "GitRepo":
    case "Cluster":
    case "ClusterGroup":
      return toObjectKey(record.namespace, record.name);
    case "Job":
      return record.gitRepoUid;
    case "Bundle":
      return toObjectKey(record.namespace, record.gitRepoName);
    case "BundleDeployment":
      return `${toObjectKey(record.bundleNamespace, record.gitRepoName)} ${getClusterKey(record)}`;
  }
}

export function toObjectKey(namespace: string, name: string): string {
  return `${namespace}/${name}`;
}

export function getClusterKey({ clusterNamespace, clusterName }: Omit<DeploymentLocation, "bundleName">): string {
  return toObjectKey(clusterNamespace, clusterName);
}
