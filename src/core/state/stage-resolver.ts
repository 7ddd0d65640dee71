import { getGitRepoApp } from "../app/name.ts";
import { type ClusterStage, listDistinctStages, resolveStage } from "../app/stage.ts";
import type { GitRepoView } from "../fleet/git-repo-view.ts";
import type { DeploymentLocation } from "../fleet/bundle-record.ts";
import { getBaseStage, compareStageNames } from "../fleet/stage-names.ts";
import type { TargetSet } from "../notification/rule.ts";
import { type TargetMatch, type TargetPartition, unnamedTargetMatch } from "../verdict/scope.ts";
import { type Stage, type StageFinder, type TargetStages, getClusterStageName } from "../verdict/stage.ts";
import type { ClusterStages } from "./cluster-stages.ts";
import type { EffectiveTargets } from "./fleet-targets.ts";

// Clusters that match none of a Notification's targets are in the unnamed target, "". Their labels can still give them stages,
// such as `env: dev` and `env: prod`. `clusterStages` lists those, and `addStageTargets` turns each into a target of its own, so
// that it gets a separate verdict and history.

/** Each stage of a GitRepo costs a verdict and a history. Beyond this many, the regions of a stage count as one. */
const stagesMax = 20;

export interface StageResolverSources {
  /** Its GitRepo includes the app names. */
  readonly view: GitRepoView;
  /** As configured in a Notification. */
  readonly targets: TargetSet;
  readonly matchTarget: TargetPartition["matchTarget"];
  readonly clusters: ClusterStages;
}

/** The stages of one GitRepo's bundles and clusters, under one set of targets. Every output gets its stages from here. */
export class StageResolver implements StageFinder {
  readonly #sources: StageResolverSources;
  readonly fleetTargets: EffectiveTargets;
  /** By the cluster's stage, then by the target and the app's own stage. */
  readonly #cache = new Map<ClusterStage, Map<string, Stage>>();
  /**
   * True if the clusters have too many stage names, as with `env: prod-117`. Each name is then reduced to its well-known word.
   */
  #isCoarse = false;
  /** The stage from the GitRepo's label, name or paths; "" if it has none. */
  readonly #appStage: string;
  /** The names of the configured targets. */
  readonly #configured: ReadonlySet<string>;
  readonly #clusterStagesByBundle = new Map<string, readonly string[]>();
  /** By target, then by bundle. */
  readonly #stages: ReadonlyMap<string, ReadonlyMap<string, readonly Stage[]>>;
  readonly #byTarget = new Map<string, readonly Stage[]>();
  /** The stages of the unnamed target's clusters, in stage order. A stage with the same name as a target is excluded. */
  readonly clusterStages: readonly string[];
  /** True if the unnamed target has BundleDeployments that are in none of `clusterStages`. */
  readonly hasOthers: boolean;

  /** Costs O(the GitRepo's BundleDeployments). */
  constructor(sources: StageResolverSources) {
    this.#sources = sources;
    this.fleetTargets = sources.clusters.fleetTargets.getEffective(sources.view);
    this.#appStage = getGitRepoApp(sources.view.gitRepo).stage ?? "";
    this.#configured = new Set(sources.targets.targets.map((it) => it.name));
    this.#stages = this.#collectStages();
    if (this.listForTarget("").filter((it) => it.isOfCluster).length > stagesMax) {
      this.#isCoarse = true;
      this.#cache.clear();
      this.#byTarget.clear();
      this.#stages = this.#collectStages();
    }
    // Also gets "" for a stage that does not come from a cluster. That is a configured name, so it counts only for `hasOthers`.
    const found = new Set<string>();
    for (const [bundle, stages] of this.#stages.get("") ?? []) {
      const names = stages.map(getClusterStageName);
      for (const it of names) found.add(it);
      if (names.some(Boolean)) this.#clusterStagesByBundle.set(bundle, names.filter(Boolean));
    }
    this.clusterStages = [...found].filter((it) => !this.#configured.has(it)).sort(compareStageNames);
    this.hasOthers = found.size > this.clusterStages.length;
  }

  getStage(deployment: DeploymentLocation, requested: string): Stage {
    // A target from `addStageTargets` is a part of the unnamed one.
    const target = this.#configured.has(requested) ? requested : "";
    const cluster = this.#sources.clusters.getForDeployment(deployment, this.fleetTargets);
    const named = this.#sources.view.gitRepo.bundleApps?.byName.get(deployment.bundleName)?.stage ?? this.#appStage;
    const cached = this.#cache.get(cluster) ?? new Map<string, Stage>();
    const key = named === "" ? target : `${target}\n${named}`;
    const found = cached.get(key);
    if (found !== undefined) return found;
    const stage = resolveStage({ target, named, cluster: { ...cluster, name: this.#getName(cluster) } });
    this.#cache.set(cluster, cached.set(key, stage));
    return stage;
  }

  listClusterStages(bundle: string, target: string): readonly string[] | undefined {
    return target === "" ? this.#clusterStagesByBundle.get(bundle) : undefined;
  }

  /** The configured target that has a BundleDeployment; undefined if none does. */
  findTarget(deployment: DeploymentLocation): string | undefined {
    return this.#sources.matchTarget(deployment)?.target;
  }

  /** The stages of all bundles on a target. */
  listForTarget(target: string): readonly Stage[] {
    const stages = this.#byTarget.get(target) ?? listDistinctStages([...(this.#stages.get(target)?.values() ?? [])].flat());
    this.#byTarget.set(target, stages);
    return stages;
  }

  /** The stages on all targets. */
  listAll(): readonly Stage[] {
    return listDistinctStages([...this.#stages.keys()].flatMap((it) => this.listForTarget(it)));
  }

  /** The value of `Rollout.stages`, with only the stages that pass `isCounted`. */
  getTargetStages(requested: string, isCounted?: (stage: Stage) => boolean): Omit<TargetStages<never>, "verdicts"> {
    const target = this.#configured.has(requested) ? requested : "";
    const filterCounted = (stages: readonly Stage[] = []) => (isCounted === undefined ? stages : stages.filter(isCounted));
    return {
      all: filterCounted(this.listForTarget(target)),
      listForBundle: (bundle) => filterCounted(this.#stages.get(target)?.get(bundle)),
      hasCluster: (stage) => this.listNamespaceStages().has(stage),
    };
  }

  /**
   * The stages of all clusters in the GitRepo's namespace, except those that come only from Fleet's targets. Costs O(clusters).
   */
  listNamespaceStages(): ReadonlySet<string> {
    const { view, clusters } = this.#sources;
    const own = [...view.clusters()].filter((it) => it.namespace === view.gitRepo.namespace);
    return new Set(own.map((it) => this.#getName(clusters.getForCluster(it))));
  }

  /** The clusters' stage, if all BundleDeployments of the unnamed target have the same one. */
  get onlyStage(): string | undefined {
    return this.clusterStages.length === 1 && !this.hasOthers ? this.clusterStages[0] : undefined;
  }

  /** False if the targets of `clusterStages` take all BundleDeployments from the unnamed target. */
  get needsUnnamedTarget(): boolean {
    return this.hasOthers || this.clusterStages.length === 0;
  }

  /** True if the GitRepo's label, name or paths give all its bundles a stage. */
  get isNamed(): boolean {
    return this.#appStage !== "";
  }

  /** Converts the matcher of the configured targets into the matcher of a set from `addStageTargets`. */
  createStageMatcher(set: TargetSet, matchTarget: TargetPartition["matchTarget"]): TargetPartition["matchTarget"] {
    const matches = new Map(
      listStageTargets(set).map((target): [string, TargetMatch] => [target, { ...unnamedTargetMatch, target }]),
    );
    return (deployment) => {
      const match = matchTarget(deployment);
      return match?.target === "" ? (matches.get(getClusterStageName(this.getStage(deployment, ""))) ?? match) : match;
    };
  }

  #getName({ name }: ClusterStage): string {
    return this.#isCoarse ? getBaseStage(name) : name;
  }

  #collectStages(): ReadonlyMap<string, ReadonlyMap<string, readonly Stage[]>> {
    const { view, matchTarget } = this.#sources;
    const found = new Map<string, Map<string, Set<Stage>>>();
    for (const deployment of view.bundleDeployments.values()) {
      const target = matchTarget(deployment)?.target;
      if (target === undefined) continue;
      const byBundle = found.get(target) ?? new Map<string, Set<Stage>>();
      const stages = byBundle.get(deployment.bundleName) ?? new Set<Stage>();
      stages.add(this.getStage(deployment, target));
      byBundle.set(deployment.bundleName, stages);
      found.set(target, byBundle);
    }
    const toList = (stages: Set<Stage>) => (stages.size === 1 ? [...stages] : listDistinctStages(stages));
    return new Map([...found].map(([target, all]) => [target, new Map([...all].map(([name, it]) => [name, toList(it)]))]));
  }
}

/** The configured targets, with one more for each of these stages. The added ones have the settings of the unnamed target. */
export function addStageTargets(configured: TargetSet, stages: readonly string[]): TargetSet {
  const targets = configured.targets.flatMap((it) => (it.name === "" ? [...stages.map((name) => ({ ...it, name })), it] : it));
  return { key: `${configured.key}\n${stages.join()}`, targets, configured };
}

/** The targets that `addStageTargets` has added. They are copies of the unnamed target, so they have a name but no `match`. */
export function listStageTargets({ targets }: TargetSet): readonly string[] {
  return targets.flatMap(({ name, match }) => (name !== "" && match === null ? name : []));
}
