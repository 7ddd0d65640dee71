import { hash } from "node:crypto";
import { isPlatformNamespace } from "./platform-namespace.ts";
import { clusterKeyOf, keyOf } from "./record-key.ts";
import type { BundleDeploymentRecord, ClusterRecord, FleetRecord, RecordChange } from "./record.ts";

const namespaceMax = 63;
/** Fleet hashes only the start of a cluster's key. */
const hashedKeyMax = 100;

/**
 * Passes on only the BundleDeployments that are in the namespace of the cluster that their labels name. A cluster's agent reads
 * no other namespace.
 *
 * Fleet computes that namespace's name, but keeps a different name if the Cluster's status already has one. A tenant can write
 * its own Clusters, so their status is not trusted for a guest (`isGuest`).
 */
export class ClusterNamespaces {
  /** The Clusters whose `status.namespace` is not the computed name, by `namespace/name`. */
  readonly #renamed = new Map<string, ClusterRecord>();
  /**
   * The BundleDeployments outside their cluster's computed namespace, by the cluster's key, then by uid. They are kept because
   * the Cluster's status, which can confirm their namespace, may arrive later.
   */
  readonly #strays = new Map<string, Map<string, BundleDeploymentRecord>>();
  readonly #clusterOfStray = new Map<string, string>();

  /** Turns an observed change into the changes to pass on. `held` is the inventory's record of the changed object. */
  changesFor(change: RecordChange, held: FleetRecord | undefined): readonly RecordChange[] {
    const record = change.kind === "put" ? change.record : undefined;
    if (record?.kind === "Cluster") return [change, ...this.#rename(record, record)];
    if (held?.kind === "Cluster") return [change, ...this.#rename(held, undefined)];
    const wasStray = this.#forgetStray(change.kind === "put" ? change.record.uid : change.uid);
    if (record?.kind !== "BundleDeployment") return [change];
    // Nearly every change is an agent's report on a known BundleDeployment, so the hash is not computed again for these.
    const isKnown = !wasStray && held?.kind === "BundleDeployment" && isPlacedAlike(record, held);
    if (isKnown || isComputedNamespace(record.namespace, record.clusterNamespace, record.clusterName)) return [change];
    if (isGuest(record)) return [removalOf(record.uid)];
    const key = clusterKeyOf(record);
    this.#clusterOfStray.set(record.uid, key);
    this.#strays.set(key, (this.#strays.get(key) ?? new Map<string, BundleDeploymentRecord>()).set(record.uid, record));
    return [this.#changeOfStray(record)];
  }

  /** Notes a Cluster's `status.namespace`, and returns the changes for its strays. `present` is undefined after a deletion. */
  #rename({ namespace, name, uid }: ClusterRecord, present: ClusterRecord | undefined): readonly RecordChange[] {
    const key = keyOf(namespace, name);
    const former = this.#renamed.get(key);
    // After a gap in the watch, a new Cluster of the same name may have arrived first.
    if (present === undefined && former?.uid !== uid) return [];
    if (present?.deploymentNamespace === undefined) this.#renamed.delete(key);
    else this.#renamed.set(key, present);
    if (former?.deploymentNamespace === present?.deploymentNamespace) return [];
    return Array.from(this.#strays.get(key)?.values() ?? [], (it) => this.#changeOfStray(it));
  }

  #changeOfStray(record: BundleDeploymentRecord): RecordChange {
    const isNamed = this.#renamed.get(clusterKeyOf(record))?.deploymentNamespace === record.namespace;
    return isNamed ? { kind: "put", record } : removalOf(record.uid);
  }

  #forgetStray(uid: string): boolean {
    const key = this.#clusterOfStray.get(uid);
    if (key === undefined) return false;
    this.#clusterOfStray.delete(uid);
    this.#strays.get(key)?.delete(uid);
    if (this.#strays.get(key)?.size === 0) this.#strays.delete(key);
    return true;
  }
}

export function removalOf(uid: string): RecordChange {
  return { kind: "remove", recordKind: "BundleDeployment", uid };
}

/** A guest is a BundleDeployment on a tenant's cluster that names a Bundle of another namespace. */
export function isGuest({ clusterNamespace, bundleNamespace }: BundleDeploymentRecord): boolean {
  return clusterNamespace !== bundleNamespace && !isPlatformNamespace(clusterNamespace);
}

function isPlacedAlike(one: BundleDeploymentRecord, other: BundleDeploymentRecord): boolean {
  return (
    one.namespace === other.namespace && one.clusterNamespace === other.clusterNamespace && one.clusterName === other.clusterName
  );
}

/**
 * True for `cluster-NAMESPACE-NAME-HASH`, as Fleet's `clusterNamespace` makes it. Test environments and their recordings lack the
 * hash.
 */
export function isComputedNamespace(namespace: string, clusterNamespace: string, clusterName: string): boolean {
  const plain = `cluster-${clusterNamespace}-${clusterName}`;
  if (namespace === plain) return true;
  const key = `${clusterNamespace}::${clusterName}`.slice(0, hashedKeyMax);
  return namespace === shortened(`${plain}-${hash("sha256", key, "hex").slice(0, 12)}`);
}

/** Fleet's `SafeConcatName` cuts a long name after a letter or a digit if it can, and fills it up with a hash. */
function shortened(name: string): string {
  if (name.length <= namespaceMax) return name;
  const start = name.slice(0, /[a-z0-9]/.test(name.charAt(56)) ? 57 : 56);
  return `${start}-${hash("sha256", name, "hex")}`.slice(0, namespaceMax);
}
