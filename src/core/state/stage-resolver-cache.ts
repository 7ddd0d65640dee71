import type { GitRepoView } from "../fleet/git-repo-view.ts";
import type { Inventory } from "../fleet/inventory.ts";
import type { FleetRecord, GitRepoRecord, RecordChange } from "../fleet/record.ts";
import { isSameValue } from "../fleet/same-record.ts";
import type { StageSources } from "../notification/resolving/stages.ts";
import type { TargetSet } from "../notification/rule.ts";
import type { TargetPartition } from "../verdict/scope.ts";
import { TargetMatcher } from "./target-matcher.ts";
import { ClusterStages } from "./cluster-stages.ts";
import { StageResolver } from "./stage-resolver.ts";

interface CacheEntry {
  /** These two fields detect a change of the names or of the number of BundleDeployments. */
  readonly names: GitRepoRecord["bundleApps"];
  readonly deploymentCount: number;
  /** By `TargetSet.key`. */
  readonly bySet: Map<string, StageResolver>;
}

interface ResolverRequest {
  /** Its GitRepo includes the app names. */
  readonly view: GitRepoView;
  readonly targets: TargetSet;
  readonly sources: () => StageSources;
}

/** Caches each GitRepo's `StageResolver` until something that it depends on changes. A rollout changes none of that. */
export class StageResolverCache {
  readonly #inventory: Inventory;
  /** Separate from the state's own matcher, which records the time at which a cluster moves. */
  readonly #matcher = new TargetMatcher();
  /** By `StageSources.key`. */
  readonly #clusters = new Map<string, ClusterStages>();
  /** By GitRepo uid. */
  readonly #entries = new Map<string, CacheEntry>();
  /** The results of app-clusters.ts. Each depends on many GitRepos, so all are dropped when any resolver changes. */
  readonly appClusters = new Map<string, ReadonlySet<string>>();

  constructor(inventory: Inventory) {
    this.#inventory = inventory;
  }

  get({ view, targets: set, sources }: ResolverRequest): StageResolver {
    const targets = set.configured ?? set;
    const { uid, bundleApps: names } = view.gitRepo;
    const deploymentCount = view.bundleDeployments.size;
    const before = this.#entries.get(uid);
    const isCurrent = before !== undefined && before.names === names && before.deploymentCount === deploymentCount;
    const entry = isCurrent ? before : { names, deploymentCount, bySet: new Map<string, StageResolver>() };
    const cached = entry.bySet.get(targets.key);
    if (cached !== undefined) return cached;
    const matchTarget: TargetPartition["matchTarget"] = (it) =>
      this.#matcher.matchDeployment(targets, { deployment: it, inventory: this.#inventory }, 0);
    const resolver = new StageResolver({ view, targets, matchTarget, clusters: this.getClusterStages(sources()) });
    entry.bySet.set(targets.key, resolver);
    this.#entries.set(uid, entry);
    this.appClusters.clear();
    return resolver;
  }

  getClusterStages(sources: StageSources): ClusterStages {
    const clusters = this.#clusters.get(sources.key) ?? new ClusterStages(sources, this.#inventory);
    this.#clusters.set(sources.key, clusters);
    return clusters;
  }

  /** Handles a change of Fleet's objects that affects the GitRepo `uid`. `before` is the record that it has replaced. */
  applyChange(uid: string, { before, change }: { before: FleetRecord | undefined; change: RecordChange }): void {
    const after = change.kind === "put" ? change.record : undefined;
    const isProvisional = [...(this.#entries.get(uid)?.bySet.values() ?? [])].some((it) => it.fleetTargets.isProvisional);
    // Any change may complete a change of Fleet's targets, after which the previous targets no longer count (fleet-targets.ts).
    if (isProvisional || !hasSameStageInputs(before, after)) this.invalidate(uid);
  }

  invalidate(uid: string): void {
    this.#entries.delete(uid);
    this.appClusters.clear();
  }

  /** Clears the cache after a Notification changed, because its targets can define stages. */
  clear(): void {
    this.#matcher.clear();
    this.#clusters.clear();
    this.#entries.clear();
  }
}

function hasSameStageInputs(before: FleetRecord | undefined, after: FleetRecord | undefined): boolean {
  // A Job is created and deleted with each commit, and does not affect stages.
  if (before === undefined || after === undefined) return (before ?? after)?.kind === "Job";
  if (before.kind === "Bundle" && after.kind === "Bundle") return isSameValue(before.stageTargets, after.stageTargets);
  // Of the other kinds, only an edited ClusterGroup invalidates the entry here. `get` detects a GitRepo's new stage by its
  // `names`.
  if (before.kind !== "Cluster" || after.kind !== "Cluster") return after.kind !== "ClusterGroup";
  return before.displayName === after.displayName && isSameValue(before.labels, after.labels);
}
