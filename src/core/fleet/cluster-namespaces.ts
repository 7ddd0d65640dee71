import { hash } from "node:crypto";
import { isPlatformNamespace } from "./platform-namespace.ts";
import { getClusterKey, toObjectKey } from "./record-key.ts";
import type { ClusterRecord, FleetRecord, RecordChange } from "./record.ts";
import type { BundleDeploymentRecord } from "./bundle-record.ts";

const namespaceMax = 63;
/** Fleet hashes only a prefix of a cluster's key. */
const hashedKeyMax = 100;

/**
 * Admits only the BundleDeployments that are in the namespace of the cluster that their labels name. A cluster's agent reads no
 * other namespace.
 * Fleet computes that namespace's name, but keeps a different name if the Cluster's status already has one. A tenant can write
 * its own Clusters, so their status is not trusted for a cross-namespace BundleDeployment.
 */
export class ClusterNamespaceFilter {
  /** The Clusters whose `status.namespace` is not the computed name, by `namespace/name`. */
  readonly #renamed = new Map<string, ClusterRecord>();
  /**
   * The BundleDeployments outside their cluster's computed namespace, by the cluster's key, then by uid. They are kept because
   * the Cluster's status, which can confirm their namespace, may arrive later.
   */
  readonly #misplaced = new Map<string, Map<string, BundleDeploymentRecord>>();
  readonly #clusterKeyByUid = new Map<string, string>();

  /** Turns an observed change into the changes to apply. `existing` is the inventory's record of the changed object. */
  filterChange(change: RecordChange, existing: FleetRecord | undefined): readonly RecordChange[] {
    const record = change.kind === "put" ? change.record : undefined;
    if (record?.kind === "Cluster") return [change, ...this.#updateCluster(record, record)];
    if (existing?.kind === "Cluster") return [change, ...this.#updateCluster(existing, undefined)];
    const wasMisplaced = this.#deleteMisplaced(change.kind === "put" ? change.record.uid : change.uid);
    if (record?.kind !== "BundleDeployment") return [change];
    // Nearly every change is a status update of an admitted BundleDeployment, which does not need the hash to be computed again.
    const isAlreadyChecked = !wasMisplaced && existing?.kind === "BundleDeployment" && hasSameLocation(record, existing);
    if (isAlreadyChecked || isComputedNamespace(record.namespace, record.clusterNamespace, record.clusterName)) return [change];
    if (isCrossNamespace(record)) return [newDeploymentRemoval(record.uid)];
    const key = getClusterKey(record);
    this.#clusterKeyByUid.set(record.uid, key);
    this.#misplaced.set(key, (this.#misplaced.get(key) ?? new Map<string, BundleDeploymentRecord>()).set(record.uid, record));
    return [this.#admitOrRemove(record)];
  }

  /**
   * Records `status.namespace`, and returns the changes for misplaced BundleDeployments. `current` is undefined after a deletion.
   */
  #updateCluster({ namespace, name, uid }: ClusterRecord, current: ClusterRecord | undefined): readonly RecordChange[] {
    const key = toObjectKey(namespace, name);
    const previous = this.#renamed.get(key);
    // After a gap in the watch, a new Cluster of the same name may have arrived first.
    if (current === undefined && previous?.uid !== uid) return [];
    if (current?.deploymentNamespace === undefined) this.#renamed.delete(key);
    else this.#renamed.set(key, current);
    if (previous?.deploymentNamespace === current?.deploymentNamespace) return [];
    return Array.from(this.#misplaced.get(key)?.values() ?? [], (it) => this.#admitOrRemove(it));
  }

  #admitOrRemove(record: BundleDeploymentRecord): RecordChange {
    const isConfirmed = this.#renamed.get(getClusterKey(record))?.deploymentNamespace === record.namespace;
    return isConfirmed ? { kind: "put", record } : newDeploymentRemoval(record.uid);
  }

  #deleteMisplaced(uid: string): boolean {
    const key = this.#clusterKeyByUid.get(uid);
    if (key === undefined) return false;
    this.#clusterKeyByUid.delete(uid);
    this.#misplaced.get(key)?.delete(uid);
    if (this.#misplaced.get(key)?.size === 0) this.#misplaced.delete(key);
    return true;
  }
}

export function newDeploymentRemoval(uid: string): RecordChange {
  return { kind: "remove", recordKind: "BundleDeployment", uid };
}

/** True for a BundleDeployment on a tenant's cluster that names a Bundle of another namespace. */
export function isCrossNamespace({ clusterNamespace, bundleNamespace }: BundleDeploymentRecord): boolean {
  return clusterNamespace !== bundleNamespace && !isPlatformNamespace(clusterNamespace);
}

function hasSameLocation(one: BundleDeploymentRecord, other: BundleDeploymentRecord): boolean {
  return (
    one.namespace === other.namespace && one.clusterNamespace === other.clusterNamespace && one.clusterName === other.clusterName
  );
}

/** True for `cluster-NAMESPACE-NAME-HASH`, as Fleet computes it. Test environments and their recordings omit the hash. */
export function isComputedNamespace(namespace: string, clusterNamespace: string, clusterName: string): boolean {
  const plain = `cluster-${clusterNamespace}-${clusterName}`;
  if (namespace === plain) return true;
  const key = `${clusterNamespace}::${clusterName}`.slice(0, hashedKeyMax);
  return namespace === truncateName(`${plain}-${hash("sha256", key, "hex").slice(0, 12)}`);
}

/** Like Fleet's `SafeConcatName`: truncates a long name after a letter or a digit if possible, and pads it with a hash. */
function truncateName(name: string): string {
  if (name.length <= namespaceMax) return name;
  const start = name.slice(0, /[a-z0-9]/.test(name.charAt(56)) ? 57 : 56);
  return `${start}-${hash("sha256", name, "hex")}`.slice(0, namespaceMax);
}
