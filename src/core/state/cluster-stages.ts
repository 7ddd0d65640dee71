import { type MatchingTarget, type StageClue, clusterStageOf, decidingClueOf, withFleetTargets } from "../app/cluster-stage.ts";
import { type ClusterStage, unnamedCluster } from "../app/stage.ts";
import type { Inventory } from "../fleet/inventory.ts";
import { clusterKeyOf, keyOf } from "../fleet/record-key.ts";
import type { ClusterRecord, DeploymentPlace, StageTarget } from "../fleet/record.ts";
import { matchesCluster } from "../notification/resolving/matches-cluster.ts";
import type { StageSources } from "../notification/resolving/stages.ts";
import { targetOf } from "./cluster-claims.ts";
import { FleetTargets, type TargetsInForce } from "./fleet-targets.ts";

/** Clusters whose last stage is remembered, for each list of sources. A full memory is cleared. */
const rememberedMax = 20_000;

interface Grouped {
  readonly cluster: ClusterRecord;
  readonly groups: ReadonlySet<string>;
}

interface Known extends Grouped {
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
  #byRecord = new WeakMap<ClusterRecord, Known>();
  #groupsVersion = 0;
  /** By NAMESPACE/NAME. A deleted cluster keeps its stage until its BundleDeployments are gone too. */
  readonly #last = new Map<string, ClusterRecord>();
  readonly #shared = new Map<string, ClusterStage>();

  constructor(sources: StageSources, inventory: Inventory) {
    this.#sources = sources;
    this.#inventory = inventory;
  }

  on(deployment: DeploymentPlace, { byBundle }: TargetsInForce): ClusterStage {
    const { clusterNamespace, clusterName, bundleName } = deployment;
    const cluster = this.#inventory.cluster(clusterNamespace, clusterName) ?? this.#last.get(clusterKeyOf(deployment));
    if (cluster === undefined) return unnamedCluster;
    const known = this.#knownOf(cluster);
    return this.forBundle(known.stage, known, byBundle.get(bundleName));
  }

  /** The cluster's stage for a bundle that has these targets. `own` is its stage without them. */
  forBundle(own: ClusterStage, subject: Grouped, targets: readonly StageTarget[] = []): ClusterStage {
    const matching = own.isGuess ? targets.filter((it) => it.stage !== own.name && matchesCluster(it, subject)) : [];
    return matching.length === 0 ? own : this.#share(withFleetTargets(own, matching));
  }

  of(cluster: ClusterRecord): ClusterStage {
    return this.#knownOf(cluster).stage;
  }

  #knownOf(cluster: ClusterRecord): Known {
    const { clusterGroupsVersion } = this.#inventory;
    if (clusterGroupsVersion !== this.#groupsVersion) this.#byRecord = new WeakMap();
    this.#groupsVersion = clusterGroupsVersion;
    return this.#byRecord.get(cluster) ?? this.#read(cluster);
  }

  /** The stage of a cluster with these labels and groups, such as those that it had before. */
  ofGrouped(subject: Grouped): ClusterStage {
    return clusterStageOf(subject.cluster, this.#targetsOf(subject));
  }

  /** See `decidingClueOf`. */
  clueOf(cluster: ClusterRecord): StageClue | null {
    return decidingClueOf(cluster, this.#targetsOf(this.#knownOf(cluster)));
  }

  #targetsOf(subject: Grouped): readonly MatchingTarget[] {
    return this.#sources.lists.flatMap(({ targets: set, isOfTenant }): MatchingTarget | [] => {
      const name = targetOf(set, subject);
      return name === "" ? [] : { name, isOfTenant };
    });
  }

  #read(cluster: ClusterRecord): Known {
    if (this.#last.size >= rememberedMax) for (const it of [this.#last, this.#shared]) it.clear();
    const grouped = { cluster, groups: this.#inventory.groupsOf(cluster) };
    const known = { ...grouped, stage: this.#share(this.ofGrouped(grouped)) };
    this.#last.set(keyOf(cluster.namespace, cluster.name), cluster);
    this.#byRecord.set(cluster, known);
    return known;
  }

  #share(found: ClusterStage): ClusterStage {
    const key = `${found.isProduction} ${found.isGuess} ${found.name}`;
    const stage = this.#shared.get(key) ?? found;
    this.#shared.set(key, stage);
    return stage;
  }
}
