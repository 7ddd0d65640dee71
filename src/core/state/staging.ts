import { appOfGitRepo } from "../app/name.ts";
import { type ClusterStage, distinctStages, stageOf } from "../app/stage.ts";
import type { GitRepoView } from "../fleet/inventory.ts";
import type { DeploymentPlace } from "../fleet/record.ts";
import { bareStageOf, byStageOrder } from "../fleet/stage-words.ts";
import type { TargetSet } from "../notification/rule.ts";
import { type Claim, type Division, wholeClaim } from "../verdict/scope.ts";
import { type Stage, type StageFinder, type TargetStages, clusterStageIn } from "../verdict/stage.ts";
import type { ClusterStages } from "./cluster-stages.ts";
import type { TargetsInForce } from "./fleet-targets.ts";

/** Each stage of a GitRepo costs a verdict and a history. Beyond this many, the regions of a stage count as one. */
const stagesMax = 20;

export interface StagingSources {
  /** Its GitRepo has the names of its apps. */
  readonly view: GitRepoView;
  /** As a Notification has written them. */
  readonly targets: TargetSet;
  readonly claimOn: Division["claimOn"];
  readonly clusters: ClusterStages;
}

/** The stages of one GitRepo's bundles and clusters, under one set of targets. Every output gets its stages from here. */
export class Staging implements StageFinder {
  readonly #sources: StagingSources;
  readonly fleetTargets: TargetsInForce;
  /** By the cluster's stage, then by the target and the app's own stage. */
  readonly #known = new Map<ClusterStage, Map<string, Stage>>();
  /** True if the clusters give too many names, as with `env: prod-117`. Each then counts only with its usual word. */
  #isCoarse = false;
  readonly #appStage: string;
  readonly #written: ReadonlySet<string>;
  readonly #clusterStagesByBundle = new Map<string, readonly string[]>();
  /** By target, then by bundle. */
  readonly #stages: ReadonlyMap<string, ReadonlyMap<string, readonly Stage[]>>;
  readonly #ofTargets = new Map<string, readonly Stage[]>();
  /** The stages that clusters give to the unnamed target, in their order. A stage that is called like a target is left out. */
  readonly clusterStages: readonly string[];
  /** True if the unnamed target has BundleDeployments that are in none of `clusterStages`. */
  readonly hasOthers: boolean;

  /** Costs O(the GitRepo's BundleDeployments). */
  constructor(sources: StagingSources) {
    this.#sources = sources;
    this.fleetTargets = sources.clusters.fleetTargets.of(sources.view);
    this.#appStage = appOfGitRepo(sources.view.gitRepo).stage ?? "";
    this.#written = new Set(sources.targets.targets.map((it) => it.name));
    this.#stages = this.#survey();
    if (this.of("").filter((it) => it.isOfCluster).length > stagesMax) {
      this.#isCoarse = true;
      for (const it of [this.#known, this.#ofTargets]) it.clear();
      this.#stages = this.#survey();
    }
    const found = new Set<string>();
    for (const [bundle, stages] of this.#stages.get("") ?? []) {
      const names = stages.map(clusterStageIn);
      for (const it of names) found.add(it);
      if (names.some(Boolean)) this.#clusterStagesByBundle.set(bundle, names.filter(Boolean));
    }
    this.clusterStages = [...found].filter((it) => !this.#written.has(it)).sort(byStageOrder);
    this.hasOthers = found.size > this.clusterStages.length;
  }

  stageOn(deployment: DeploymentPlace, asked: string): Stage {
    // A target from `withStageTargets` is a part of the unnamed one.
    const target = this.#written.has(asked) ? asked : "";
    const cluster = this.#sources.clusters.on(deployment, this.fleetTargets);
    const named = this.#sources.view.gitRepo.bundleApps?.byName.get(deployment.bundleName)?.stage ?? this.#appStage;
    const known = this.#known.get(cluster) ?? new Map<string, Stage>();
    const key = named === "" ? target : `${target}\n${named}`;
    const found = known.get(key);
    if (found !== undefined) return found;
    const stage = stageOf({ target, named, cluster: { ...cluster, name: this.#nameOf(cluster) } });
    this.#known.set(cluster, known.set(key, stage));
    return stage;
  }

  clusterStagesOf(bundle: string, target: string): readonly string[] | undefined {
    return target === "" ? this.#clusterStagesByBundle.get(bundle) : undefined;
  }

  /** The written target that has a BundleDeployment; undefined if none does. */
  targetOn(deployment: DeploymentPlace): string | undefined {
    return this.#sources.claimOn(deployment)?.target;
  }

  /** The stages of all bundles on a target. */
  of(target: string): readonly Stage[] {
    const stages = this.#ofTargets.get(target) ?? distinctStages([...(this.#stages.get(target)?.values() ?? [])].flat());
    this.#ofTargets.set(target, stages);
    return stages;
  }

  /** The stages on all targets. */
  all(): readonly Stage[] {
    return distinctStages([...this.#stages.keys()].flatMap((it) => this.of(it)));
  }

  /** The value of `Rollout.stages`, with only the stages that pass `isCounted`. */
  onTarget(asked: string, isCounted?: (stage: Stage) => boolean): Omit<TargetStages<never>, "verdicts"> {
    const target = this.#written.has(asked) ? asked : "";
    const kept = (stages: readonly Stage[] = []) => (isCounted === undefined ? stages : stages.filter(isCounted));
    return {
      all: kept(this.of(target)),
      ofBundle: (bundle) => kept(this.#stages.get(target)?.get(bundle)),
      hasCluster: (stage) => this.namespaceStages().has(stage),
    };
  }

  /** The stages of all clusters in the GitRepo's namespace, without those that only Fleet's targets give. Costs O(clusters). */
  namespaceStages(): ReadonlySet<string> {
    const { view, clusters } = this.#sources;
    const own = [...view.clusters()].filter((it) => it.namespace === view.gitRepo.namespace);
    return new Set(own.map((it) => this.#nameOf(clusters.of(it))));
  }

  /** The stage that the clusters give, if all BundleDeployments of the unnamed target have the same. */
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

  /** Turns `claimOn` of the written targets into that of a set from `withStageTargets`. */
  claimingByStage(set: TargetSet, claimOn: Division["claimOn"]): Division["claimOn"] {
    const claims = new Map(stageTargetsIn(set).map((target): [string, Claim] => [target, { ...wholeClaim, target }]));
    return (deployment) => {
      const claim = claimOn(deployment);
      return claim?.target === "" ? (claims.get(clusterStageIn(this.stageOn(deployment, ""))) ?? claim) : claim;
    };
  }

  #nameOf({ name }: ClusterStage): string {
    return this.#isCoarse ? bareStageOf(name) : name;
  }

  #survey(): ReadonlyMap<string, ReadonlyMap<string, readonly Stage[]>> {
    const { view, claimOn } = this.#sources;
    const found = new Map<string, Map<string, Set<Stage>>>();
    for (const deployment of view.bundleDeployments.values()) {
      const target = claimOn(deployment)?.target;
      if (target === undefined) continue;
      const ofTarget = found.get(target) ?? new Map<string, Set<Stage>>();
      const stages = ofTarget.get(deployment.bundleName) ?? new Set<Stage>();
      found.set(target, ofTarget.set(deployment.bundleName, stages.add(this.stageOn(deployment, target))));
    }
    const listed = (stages: Set<Stage>) => (stages.size === 1 ? [...stages] : distinctStages(stages));
    return new Map([...found].map(([target, all]) => [target, new Map([...all].map(([name, it]) => [name, listed(it)]))]));
  }
}

/** The written targets, with one more for each of these stages. Those have the settings of the unnamed target. */
export function withStageTargets(written: TargetSet, stages: readonly string[]): TargetSet {
  const targets = written.targets.flatMap((it) => (it.name === "" ? [...stages.map((name) => ({ ...it, name })), it] : it));
  return { key: `${written.key}\n${stages.join()}`, targets, written };
}

/** The targets that `withStageTargets` has added. */
export function stageTargetsIn({ targets }: TargetSet): readonly string[] {
  return targets.flatMap(({ name, match }) => (name !== "" && match === null ? name : []));
}
