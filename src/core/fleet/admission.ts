import { isCrossNamespace, newDeploymentRemoval } from "./cluster-namespaces.ts";
import type { FleetRecord, RecordChange } from "./record.ts";
import type { BundleDeploymentRecord } from "./bundle-record.ts";

/** The counts that decide whether the cross-namespace BundleDeployments of one Bundle are admitted. */
interface BundleCounts {
  /** The number of clusters that the Bundle targets, according to its status. */
  desired: number;
  /** The number of the Bundle's BundleDeployments that are neither cross-namespace nor being deleted. */
  trusted: number;
  /** The cross-namespace BundleDeployments, by uid. */
  readonly untrusted: Map<string, BundleDeploymentRecord>;
  admitsUntrusted: boolean;
}

/**
 * Decides which BundleDeployments belong to the Bundle that their labels name. Anybody who may write a BundleDeployment can set
 * these labels.
 * A cross-namespace BundleDeployment is on a tenant's cluster and names a Bundle of another namespace. Fleet creates these for a
 * BundleNamespaceMapping, but the tenant's agent can write the labels too. So they are admitted only while the Bundle targets
 * more clusters than its other BundleDeployments cover.
 */
export class CrossNamespaceAdmission {
  readonly #countsByBundle = new Map<string, BundleCounts>();
  /** All cross-namespace BundleDeployments by uid, admitted or not. */
  readonly #untrusted = new Map<string, BundleDeploymentRecord>();

  /** Turns an observed change into the changes to apply. `existing` is the inventory's record of the changed object. */
  filterChange(change: RecordChange, existing: FleetRecord | undefined): readonly RecordChange[] {
    const uid = change.kind === "put" ? change.record.uid : change.uid;
    const before = this.#untrusted.get(uid) ?? existing;
    const record = change.kind === "put" ? change.record : undefined;
    if (record?.kind === "BundleDeployment" && hasSameCountedFields(record, before)) return [change];
    const oldKey = this.#updateCounts(before, -1);
    const newKey = this.#updateCounts(record, 1);
    const others = [...new Set([oldKey, newKey])].flatMap((key) => this.#updateAdmission(key));
    const isRejected = this.#untrusted.has(uid) && this.#countsByBundle.get(newKey)?.admitsUntrusted !== true;
    return [isRejected ? newDeploymentRemoval(uid) : change, ...others];
  }

  /** Adds the record to its Bundle's counts, or subtracts it. Returns the key of the counts; "" if the record has no Bundle. */
  #updateCounts(record: FleetRecord | undefined, by: 1 | -1): string {
    if (record?.kind !== "Bundle" && record?.kind !== "BundleDeployment") return "";
    const namespace = record.kind === "Bundle" ? record.namespace : record.bundleNamespace;
    const name = record.kind === "Bundle" ? record.name : record.bundleName;
    const key = `${namespace} ${record.gitRepoName} ${name}`;
    const counts = this.#countsByBundle.get(key) ?? { desired: 0, trusted: 0, untrusted: new Map(), admitsUntrusted: false };
    this.#countsByBundle.set(key, counts);
    if (record.kind === "Bundle") counts.desired += by * record.desiredReady;
    else if (!isCrossNamespace(record)) counts.trusted += record.deleting ? 0 : by;
    else {
      for (const untrusted of [counts.untrusted, this.#untrusted]) {
        if (by === 1) untrusted.set(record.uid, record);
        else untrusted.delete(record.uid);
      }
    }
    return key;
  }

  /** Recomputes `admitsUntrusted`. If it has changed, returns the changes that add or remove those BundleDeployments. */
  #updateAdmission(key: string): readonly RecordChange[] {
    const counts = this.#countsByBundle.get(key);
    if (counts === undefined) return [];
    const { desired, trusted, untrusted, admitsUntrusted: wasAdmitting } = counts;
    if (desired === 0 && trusted === 0 && untrusted.size === 0) this.#countsByBundle.delete(key);
    counts.admitsUntrusted = desired > trusted;
    if (counts.admitsUntrusted === wasAdmitting) return [];
    return [...untrusted.values()].map((record) => (wasAdmitting ? newDeploymentRemoval(record.uid) : { kind: "put", record }));
  }
}

/** True if an update changes no count. This is the usual case: an agent updates the status of an admitted BundleDeployment. */
function hasSameCountedFields(record: BundleDeploymentRecord, before: FleetRecord | undefined): boolean {
  return (
    before?.kind === "BundleDeployment" && !isCrossNamespace(record) && countedFields.every((it) => record[it] === before[it])
  );
}

const countedFields = ["bundleNamespace", "gitRepoName", "bundleName", "clusterNamespace", "clusterName", "deleting"] as const;
