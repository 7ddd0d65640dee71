import type { Inventory } from "../fleet/inventory.ts";
import { toObjectKey } from "../fleet/record-key.ts";
import type { BundleDeploymentRecord, BundleRecord } from "../fleet/bundle-record.ts";
import type { ClusterRecord, RecordChange } from "../fleet/record.ts";
import { isSameRecord, isSameValue } from "../fleet/same-record.ts";

export interface LostDeployment {
  readonly deployment: BundleDeploymentRecord;
  readonly ms: number;
}

/** What a GitRepo has lost. Each record is the last one from before the deletion. */
export interface LostObjects {
  /** The Bundles whose deletion has begun since the last verdict. `deletionMs` is by the API server's clock. */
  readonly bundles: readonly { readonly bundle: BundleRecord; readonly deletionMs: number }[];
  /** The BundleDeployments of the last minute, because their watch can be ahead of the others. */
  readonly deployments: readonly LostDeployment[];
}

/** A cluster as it was before its labels or the ClusterGroups changed, and the time of that change. */
export interface PreviousCluster {
  readonly cluster: ClusterRecord;
  readonly groups: ReadonlySet<string>;
  readonly ms: number;
}

const retentionMs = 60_000;
/** Labels are changed in several steps. Changes within this time count as one. */
const oneChangeMs = 10_000;

const nothingLost: LostObjects = { bundles: [], deployments: [] };

/** Keeps the records that the inventory is about to drop. Fleet deletes an object quickly, often between two evaluations. */
export class Losses {
  /** When the labels of some cluster, or the ClusterGroups, last changed. */
  relabelledMs = -Infinity;
  readonly #inventory: Inventory;
  /** By GitRepo uid. */
  readonly #lost = new Map<string, { bundles: LostObjects["bundles"][number][]; deployments: LostDeployment[] }>();
  /** By NAMESPACE/NAME. */
  readonly #previous = new Map<string, PreviousCluster>();

  constructor(inventory: Inventory) {
    this.#inventory = inventory;
  }

  /** Call this before the change is applied to the inventory. */
  record(change: RecordChange, now: number): void {
    const before = this.#inventory.getRecord(change);
    const after = change.kind === "put" ? change.record : undefined;
    if (before?.kind === "BundleDeployment") {
      const isLost = !before.deleting && (after?.kind !== "BundleDeployment" || after.deleting);
      if (isLost)
        this.#getOrCreate(before.bundleNamespace, before.gitRepoName)?.deployments.push({ deployment: before, ms: now });
    } else if (before?.kind === "Bundle") {
      // A Bundle that vanishes without a deletion timestamp was deleted during a gap of the watch, or has moved to another shard.
      const deletionMs = after?.kind === "Bundle" && !before.deleting && !before.isTombstone ? after.deletionMs : undefined;
      if (deletionMs !== undefined)
        this.#getOrCreate(before.namespace, before.gitRepoName)?.bundles.push({ bundle: before, deletionMs });
    } else this.#recordClusterChange(change, now);
  }

  /** What the GitRepo has lost. A Bundle is returned only once. */
  take(uid: string, now: number): LostObjects {
    const lost = this.#lost.get(uid);
    if (lost === undefined) return nothingLost;
    const deployments = lost.deployments.filter((it) => now - it.ms <= retentionMs);
    if (deployments.length === 0) this.#lost.delete(uid);
    else this.#lost.set(uid, { bundles: [], deployments });
    return { bundles: lost.bundles, deployments };
  }

  /** The GitRepos that have recently lost something. */
  gitRepoUids(): Iterable<string> {
    return this.#lost.keys();
  }

  /** The BundleDeployments that the GitRepo has lost within `retentionMs`. */
  getDeployments(uid: string, now: number): readonly BundleDeploymentRecord[] {
    return this.#lost.get(uid)?.deployments.flatMap((it) => (now - it.ms <= retentionMs ? it.deployment : [])) ?? [];
  }

  getPrevious({ namespace, name }: ClusterRecord): PreviousCluster | undefined {
    return this.#previous.get(toObjectKey(namespace, name));
  }

  delete(uid: string): void {
    this.#lost.delete(uid);
  }

  #getOrCreate(namespace: string, name: string) {
    const gitRepo = this.#inventory.gitRepo(namespace, name);
    if (gitRepo === null || gitRepo.deleting) return undefined;
    const lost = this.#lost.get(gitRepo.uid) ?? { bundles: [], deployments: [] };
    this.#lost.set(gitRepo.uid, lost);
    return lost;
  }

  #recordClusterChange(change: RecordChange, now: number): void {
    const before = this.#inventory.getRecord(change);
    const after = change.kind === "put" ? change.record : undefined;
    if (before?.kind === "Cluster") {
      if (after?.kind !== "Cluster") this.#previous.delete(toObjectKey(before.namespace, before.name));
      else if (!isSameValue(before.labels, after.labels)) this.#recordPrevious(before, now);
    } else if (before?.kind === "ClusterGroup" && (after === undefined || !isSameRecord(before, after))) {
      // A new group does not remove a cluster from any target.
      for (const it of this.#inventory.clusters()) if (it.namespace === before.namespace) this.#recordPrevious(it, now);
    }
  }

  #recordPrevious(cluster: ClusterRecord, ms: number): void {
    this.relabelledMs = ms;
    const recorded = this.getPrevious(cluster);
    const previous =
      recorded !== undefined && ms - recorded.ms <= oneChangeMs
        ? recorded
        : { cluster, groups: this.#inventory.getClusterGroups(cluster) };
    this.#previous.set(toObjectKey(cluster.namespace, cluster.name), { ...previous, ms });
  }
}
