import { isGuest, removalOf } from "./cluster-namespaces.ts";
import type { BundleDeploymentRecord, FleetRecord, RecordChange } from "./record.ts";

/** What is known of one Bundle. */
interface Tally {
  /** The number of clusters that it targets, by its status. */
  desired: number;
  /** Its BundleDeployments that are neither guests nor being deleted. */
  certain: number;
  /** By uid. */
  readonly guests: Map<string, BundleDeploymentRecord>;
  admitsGuests: boolean;
}

/**
 * Decides which BundleDeployments belong to the Bundle that their labels name, because anybody who may write one can set those.
 *
 * Fleet makes guests for a BundleNamespaceMapping, but the tenant's agent can write the labels too. So guests belong only while the
 * Bundle targets more clusters than the others cover.
 */
export class GuestAdmission {
  readonly #tallies = new Map<string, Tally>();
  /** By uid, admitted or not. */
  readonly #guests = new Map<string, BundleDeploymentRecord>();

  /** The changes that the inventory makes for one that was observed. `held` is its record of that object. */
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

  /** Returns the key of the record's Bundle; "" if it has none. */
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

  /** Lets a Bundle's guests in or out, if its counts have come to say so. */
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

/** True for nearly every change: an agent's report about a BundleDeployment that was admitted. */
function isCountedAlike(record: BundleDeploymentRecord, before: FleetRecord | undefined): boolean {
  return before?.kind === "BundleDeployment" && !isGuest(record) && countedFields.every((it) => record[it] === before[it]);
}

const countedFields = ["bundleNamespace", "gitRepoName", "bundleName", "clusterNamespace", "clusterName", "deleting"] as const;
