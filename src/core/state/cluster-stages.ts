import {
  type MatchingTarget,
  type StageHint,
  resolveClusterStage,
  findDecidingHint,
  applyFleetTargets,
} from "../app/cluster-stage.ts";
import { type ClusterStage, unnamedClusterStage } from "../app/stage.ts";
import type { Inventory } from "../fleet/inventory.ts";
import { getClusterKey, toObjectKey } from "../fleet/record-key.ts";
import type { ClusterRecord } from "../fleet/record.ts";
import type { DeploymentLocation, StageTarget } from "../fleet/bundle-record.ts";
import { matchesCluster } from "../notification/resolving/matches-cluster.ts";
import type { StageSources } from "../notification/resolving/stages.ts";
import { findClusterTarget } from "./target-matcher.ts";
import { FleetTargets, type EffectiveTargets } from "./fleet-targets.ts";

/** Clusters whose last stage is cached, for each list of sources. A full cache is cleared. */
const cachedMax = 20_000;

interface ClusterWithGroups {
  readonly cluster: ClusterRecord;
  readonly groups: ReadonlySet<string>;
}

interface CachedStage extends ClusterWithGroups {
  readonly stage: ClusterStage;
}

/**
 * The stages of clusters, by one list of sources. A cluster is read again only when it or a ClusterGroup changes. Clusters of
 * one stage get the same object.
 */
export class ClusterStages {
  readonly fleetTargets = new FleetTargets();
  readonly #sources: StageSources;
  readonly #inventory: Inventory;
  #byRecord = new WeakMap<ClusterRecord, CachedStage>();
  #groupsVersion = 0;
  /** By NAMESPACE/NAME. A deleted cluster keeps its stage until its BundleDeployments are gone too. */
  readonly #last = new Map<string, ClusterRecord>();
  readonly #interned = new Map<string, ClusterStage>();

  constructor(sources: StageSources, inventory: Inventory) {
    this.#sources = sources;
    this.#inventory = inventory;
  }

  getForDeployment(deployment: DeploymentLocation, { byBundle }: EffectiveTargets): ClusterStage {
    const { clusterNamespace, clusterName, bundleName } = deployment;
    const cluster = this.#inventory.cluster(clusterNamespace, clusterName) ?? this.#last.get(getClusterKey(deployment));
    if (cluster === undefined) return unnamedClusterStage;
    const cached = this.#getCached(cluster);
    return this.getForBundle(cached.stage, cached, byBundle.get(bundleName));
  }

  /** The cluster's stage for a bundle that has these targets. `own` is its stage without them. */
  getForBundle(own: ClusterStage, subject: ClusterWithGroups, targets: readonly StageTarget[] = []): ClusterStage {
    // Fleet's targets can change only a stage that is a guess.
    const matching = own.isGuess ? targets.filter((it) => it.stage !== own.name && matchesCluster(it, subject)) : [];
    return matching.length === 0 ? own : this.#intern(applyFleetTargets(own, matching));
  }

  getForCluster(cluster: ClusterRecord): ClusterStage {
    return this.#getCached(cluster).stage;
  }

  #getCached(cluster: ClusterRecord): CachedStage {
    const { clusterGroupsVersion } = this.#inventory;
    if (clusterGroupsVersion !== this.#groupsVersion) this.#byRecord = new WeakMap();
    this.#groupsVersion = clusterGroupsVersion;
    return this.#byRecord.get(cluster) ?? this.#read(cluster);
  }

  /** The stage of a cluster with these labels and groups, such as those that it had before. */
  compute(subject: ClusterWithGroups): ClusterStage {
    return resolveClusterStage(subject.cluster, this.#findTargets(subject));
  }

  /** See `findDecidingHint`. */
  getDecidingHint(cluster: ClusterRecord): StageHint | null {
    return findDecidingHint(cluster, this.#findTargets(this.#getCached(cluster)));
  }

  #findTargets(subject: ClusterWithGroups): readonly MatchingTarget[] {
    return this.#sources.lists.flatMap(({ targets: set, isOfTenant }): MatchingTarget | [] => {
      const name = findClusterTarget(set, subject);
      return name === "" ? [] : { name, isOfTenant };
    });
  }

  #read(cluster: ClusterRecord): CachedStage {
    if (this.#last.size >= cachedMax) {
      this.#last.clear();
      this.#interned.clear();
    }
    const grouped = { cluster, groups: this.#inventory.getClusterGroups(cluster) };
    const cached = { ...grouped, stage: this.#intern(this.compute(grouped)) };
    this.#last.set(toObjectKey(cluster.namespace, cluster.name), cluster);
    this.#byRecord.set(cluster, cached);
    return cached;
  }

  #intern(found: ClusterStage): ClusterStage {
    const key = `${found.isProduction} ${found.isGuess} ${found.name}`;
    const stage = this.#interned.get(key) ?? found;
    this.#interned.set(key, stage);
    return stage;
  }
}
