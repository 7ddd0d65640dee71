import { isGuest, removalOf } from "./cluster-namespaces.ts";
import type { BundleDeploymentRecord, FleetRecord, RecordChange } from "./record.ts";

/** The counts that decide whether the guests of one Bundle are admitted. */
interface Tally {
  /** The number of clusters that the Bundle targets, according to its status. */
  desired: number;
  /** The number of the Bundle's BundleDeployments that are neither guests nor being deleted. */
  certain: number;
  /** By uid. */
  readonly guests: Map<string, BundleDeploymentRecord>;
  admitsGuests: boolean;
}

/**
 * Decides which BundleDeployments belong to the Bundle that their labels name. Anybody who may write a BundleDeployment can set
 * these labels.
 *
 * A guest is a BundleDeployment on a tenant's cluster that names a Bundle of another namespace. Fleet makes guests for a
 * BundleNamespaceMapping, but the tenant's agent can write the labels too. So guests are admitted only while the Bundle targets
 * more clusters than its other BundleDeployments cover.
 */
export class GuestAdmission {
  readonly #tallies = new Map<string, Tally>();
  /** All guests by uid, admitted or not. */
  readonly #guests = new Map<string, BundleDeploymentRecord>();

  /** Turns an observed change into the changes to apply. `held` is the inventory's record of the changed object. */
  changesFor(change: RecordChange, held: FleetRecord | undefined): readonly RecordChange[] {
    const uid = change.kind === "put" ? change.record.uid : change.uid;
    const before = this.#guests.get(uid) ?? held;
    const record = change.kind === "put" ? change.record : undefined;
    if (record?.kind === "BundleDeployment" && isCountedAlike(record, before)) return [change];
    const [former, present] = [this.#count(before, -1), this.#count(record, 1)];
    const others = [...new Set([former, present])].flatMap((key) => this.#settle(key));
    const isRefused = this.#guests.has(uid) && this.#tallies.get(present)?.admitsGuests !== true;
    return [isRefused ? removalOf(uid) : change, ...others];
  }

  /** Adds the record to its Bundle's tally, or subtracts it. Returns the tally's key; "" if the record has no Bundle. */
  #count(record: FleetRecord | undefined, by: 1 | -1): string {
    if (record?.kind !== "Bundle" && record?.kind !== "BundleDeployment") return "";
    const [namespace, name] =
      record.kind === "Bundle" ? [record.namespace, record.name] : [record.bundleNamespace, record.bundleName];
    const key = `${namespace} ${record.gitRepoName} ${name}`;
    const tally = this.#tallies.get(key) ?? { desired: 0, certain: 0, guests: new Map(), admitsGuests: false };
    this.#tallies.set(key, tally);
    if (record.kind === "Bundle") tally.desired += by * record.desiredReady;
    else if (!isGuest(record)) tally.certain += record.deleting ? 0 : by;
    else {
      for (const guests of [tally.guests, this.#guests]) {
        if (by === 1) guests.set(record.uid, record);
        else guests.delete(record.uid);
      }
    }
    return key;
  }

  /** Decides again whether a Bundle admits guests. If the decision is new, returns the changes that add or remove them. */
  #settle(key: string): readonly RecordChange[] {
    const tally = this.#tallies.get(key);
    if (tally === undefined) return [];
    const { desired, certain, guests, admitsGuests: admitted } = tally;
    if (desired === 0 && certain === 0 && guests.size === 0) this.#tallies.delete(key);
    tally.admitsGuests = desired > certain;
    if (tally.admitsGuests === admitted) return [];
    return [...guests.values()].map((record) => (admitted ? removalOf(record.uid) : { kind: "put", record }));
  }
}

/** True if an update changes no tally. Nearly every update is like that: an agent reports on an admitted BundleDeployment. */
function isCountedAlike(record: BundleDeploymentRecord, before: FleetRecord | undefined): boolean {
  return before?.kind === "BundleDeployment" && !isGuest(record) && countedFields.every((it) => record[it] === before[it]);
}

const countedFields = ["bundleNamespace", "gitRepoName", "bundleName", "clusterNamespace", "clusterName", "deleting"] as const;
