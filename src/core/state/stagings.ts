import type { GitRepoView, Inventory } from "../fleet/inventory.ts";
import type { FleetRecord, GitRepoRecord, RecordChange } from "../fleet/record.ts";
import { isSameValue } from "../fleet/same-record.ts";
import type { StageSources } from "../notification/resolving/stages.ts";
import type { TargetSet } from "../notification/rule.ts";
import type { Division } from "../verdict/scope.ts";
import { ClusterClaims } from "./cluster-claims.ts";
import { ClusterStages } from "./cluster-stages.ts";
import { Staging } from "./staging.ts";

interface Kept {
  /** With these two, a change of the names or of the number of BundleDeployments is noticed. */
  readonly names: GitRepoRecord["bundleApps"];
  readonly deploymentCount: number;
  /** By `TargetSet.key`. */
  readonly bySet: Map<string, Staging>;
}

interface Asked {
  /** Its GitRepo has the names of its apps. */
  readonly view: GitRepoView;
  readonly targets: TargetSet;
  readonly sources: () => StageSources;
}

/** Keeps each GitRepo's `Staging` until something that it depends on changes. A rollout changes none of that. */
export class Stagings {
  readonly #inventory: Inventory;
  /** These are not the state's own claims, which note the time at which a cluster moves. */
  readonly #claims = new ClusterClaims();
  /** By `StageSources.key`. */
  readonly #clusters = new Map<string, ClusterStages>();
  /** By GitRepo uid. */
  readonly #kept = new Map<string, Kept>();
  /** The answers of app-clusters.ts. Each depends on many GitRepos, so all are dropped when any staging changes. */
  readonly appClusters = new Map<string, ReadonlySet<string>>();

  constructor(inventory: Inventory) {
    this.#inventory = inventory;
  }

  of({ view, targets: set, sources }: Asked): Staging {
    const targets = set.written ?? set;
    const { uid, bundleApps: names } = view.gitRepo;
    const deploymentCount = view.bundleDeployments.size;
    const before = this.#kept.get(uid);
    const isCurrent = before !== undefined && before.names === names && before.deploymentCount === deploymentCount;
    const kept = isCurrent ? before : { names, deploymentCount, bySet: new Map<string, Staging>() };
    const known = kept.bySet.get(targets.key);
    if (known !== undefined) return known;
    const claimOn: Division["claimOn"] = (it) => this.#claims.claimOn(targets, { deployment: it, inventory: this.#inventory }, 0);
    const staging = new Staging({ view, targets, claimOn, clusters: this.clustersBy(sources()) });
    kept.bySet.set(targets.key, staging);
    this.#kept.set(uid, kept);
    this.appClusters.clear();
    return staging;
  }

  clustersBy(sources: StageSources): ClusterStages {
    const clusters = this.#clusters.get(sources.key) ?? new ClusterStages(sources, this.#inventory);
    this.#clusters.set(sources.key, clusters);
    return clusters;
  }

  /** Takes a change of Fleet's objects that concerns the GitRepo `uid`. `before` is the record that it has replaced. */
  follow(uid: string, { before, change }: { before: FleetRecord | undefined; change: RecordChange }): void {
    const after = change.kind === "put" ? change.record : undefined;
    const isProvisional = [...(this.#kept.get(uid)?.bySet.values() ?? [])].some((it) => it.fleetTargets.isProvisional);
    if (isProvisional || !isPlacedAlike(before, after)) this.forgetGitRepo(uid);
  }

  forgetGitRepo(uid: string): void {
    this.#kept.delete(uid);
    this.appClusters.clear();
  }

  /** Forgets all after a Notification changed, because its targets can give stages. */
  forget(): void {
    this.#claims.forget();
    this.#clusters.clear();
    this.#kept.clear();
  }
}

function isPlacedAlike(before: FleetRecord | undefined, after: FleetRecord | undefined): boolean {
  // A Job comes and goes with each commit, and places nothing.
  if (before === undefined || after === undefined) return (before ?? after)?.kind === "Job";
  if (before.kind === "Bundle" && after.kind === "Bundle") return isSameValue(before.stageTargets, after.stageTargets);
  if (before.kind !== "Cluster" || after.kind !== "Cluster") return after.kind !== "ClusterGroup";
  return before.displayName === after.displayName && isSameValue(before.labels, after.labels);
}
