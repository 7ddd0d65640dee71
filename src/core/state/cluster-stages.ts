import { type MatchingTarget, clusterStageOf } from "../app/cluster-stage.ts";
import { type ClusterStage, unnamedCluster } from "../app/stage.ts";
import type { Inventory } from "../fleet/inventory.ts";
import { clusterKeyOf, keyOf } from "../fleet/record-key.ts";
import type { ClusterRecord, DeploymentPlace } from "../fleet/record.ts";
import type { StageSources } from "../notification/resolving/stages.ts";
import { targetOf } from "./cluster-claims.ts";

/** Clusters whose last stage is remembered, for each list of sources. A full memory is cleared. */
const rememberedMax = 20_000;

/**
 * The stages of clusters, by one list of sources. A cluster is read again only when it or a ClusterGroup changes. Clusters of
 * one stage get the same object.
 */
export class ClusterStages {
  readonly #sources: StageSources;
  readonly #inventory: Inventory;
  #byRecord = new WeakMap<ClusterRecord, ClusterStage>();
  #groupsVersion = 0;
  /** By NAMESPACE/NAME. A deleted cluster keeps its stage until its BundleDeployments are gone too. */
  readonly #last = new Map<string, ClusterStage>();
  readonly #shared = new Map<string, ClusterStage>();

  constructor(sources: StageSources, inventory: Inventory) {
    this.#sources = sources;
    this.#inventory = inventory;
  }

  on(deployment: DeploymentPlace): ClusterStage {
    const cluster = this.#inventory.cluster(deployment.clusterNamespace, deployment.clusterName);
    return cluster === null ? (this.#last.get(clusterKeyOf(deployment)) ?? unnamedCluster) : this.of(cluster);
  }

  of(cluster: ClusterRecord): ClusterStage {
    const { clusterGroupsVersion } = this.#inventory;
    if (clusterGroupsVersion !== this.#groupsVersion) this.#byRecord = new WeakMap();
    this.#groupsVersion = clusterGroupsVersion;
    return this.#byRecord.get(cluster) ?? this.#read(cluster);
  }

  /** The stage of a cluster with these labels and groups, such as those that it had before. */
  ofGrouped(subject: { cluster: ClusterRecord; groups: ReadonlySet<string> }): ClusterStage {
    const targets = this.#sources.lists.flatMap(({ targets: set, isOfTenant }): MatchingTarget | [] => {
      const name = targetOf(set, subject);
      return name === "" ? [] : { name, isOfTenant };
    });
    return clusterStageOf(subject.cluster.labels, targets);
  }

  #read(cluster: ClusterRecord): ClusterStage {
    const found = this.ofGrouped({ cluster, groups: this.#inventory.groupsOf(cluster) });
    const name = `${found.isProduction} ${found.name}`;
    const stage = this.#shared.get(name) ?? found;
    if (this.#last.size >= rememberedMax) for (const it of [this.#last, this.#shared]) it.clear();
    this.#shared.set(name, stage);
    this.#last.set(keyOf(cluster.namespace, cluster.name), stage);
    this.#byRecord.set(cluster, stage);
    return stage;
  }
}
