import type { DeploymentLocation } from "../fleet/bundle-record.ts";

// The types for stages, such as dev and prod. core/app/stage.ts decides which stage a bundle has on a cluster, and
// core/state/stage-resolver.ts applies that decision to a GitRepo.

/** The stage of a bundle on a cluster. */
export interface Stage {
  /** As it was found, and untrusted; "" if nothing names the stage. */
  readonly name: string;
  /** False only if the stage is known to come before production. */
  readonly isProduction: boolean;
  /** Set if the cluster gives the name, because neither the target nor the app does. */
  readonly isOfCluster?: true | undefined;
}

export const unknownStage: Stage = { name: "", isProduction: true };

/** Resolves the stages of a GitRepo for a verdict. */
export interface StageFinder {
  getStage(deployment: DeploymentLocation, target: string): Stage;
  /** See `BundleFacts.stages`. */
  listClusterStages(bundle: string, target: string): readonly string[] | undefined;
}

/** The stages of a rollout's target. Each list is in promotion order. */
export interface TargetStages<Verdict> {
  /** The stages of all bundles. Empty if the target has no cluster. */
  readonly all: readonly Stage[];
  readonly listForBundle: (bundle: string) => readonly Stage[];
  /** True if some cluster of the GitRepo's namespace has this stage, whether or not it runs the GitRepo. */
  readonly hasCluster: (stage: string) => boolean;
  /** Absent if only this GitRepo was read, as by a command. */
  readonly clustersOfApp?: AppClusters;
  /**
   * A verdict for each stage that clusters give, and under "" one for the target's other bundles and clusters. Empty if no
   * cluster gives a stage. The verdicts are computed lazily.
   */
  readonly verdicts: () => ReadonlyMap<string, Verdict>;
}

/** The keys of the target's clusters that have an app in a stage, from any GitRepo of the repository. */
export type AppClusters = (app: string, stage: string) => ReadonlySet<string>;

/** Pass this as the app to `AppClusters` to get the clusters of all apps. */
export const anyApp = "";

export interface StagedCluster {
  readonly name: string;
  readonly stage: Stage;
}

/**
 * Some clusters with this stage, or without a stage: the listed ones, or else all that no other part lists (bundles/parts.ts).
 */
export interface BundlePart {
  readonly stage?: string | undefined;
  readonly clusters?: readonly string[] | undefined;
}

/** Selects the listed clusters, or with `isExcept` all others. */
export interface ClusterFilter {
  readonly clusters: readonly string[];
  readonly isExcept?: true | undefined;
}

/**
 * Some of a bundle's clusters, in a compact form. An absent selection means all clusters. The inherited filter applies to the
 * clusters that give no stage.
 */
export interface ClusterSelection extends ClusterFilter {
  readonly stages: readonly string[];
  /** Those of `stages` in which only some clusters are selected. */
  readonly partly?: readonly (ClusterFilter & { readonly stage: string })[] | undefined;
}

/** By the name of the Bundle. */
export type SelectionsByBundle = Readonly<Record<string, ClusterSelection | undefined>>;

/** The name of a stage that a cluster gives; "" for any other stage. */
export function getClusterStageName({ name, isOfCluster }: Stage): string {
  return isOfCluster === true ? name : "";
}
