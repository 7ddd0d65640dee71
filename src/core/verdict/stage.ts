import type { DeploymentPlace } from "../fleet/record.ts";

// core/app/stage.ts has the rule, and core/state/staging.ts applies it to a GitRepo.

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

/** What a verdict asks about the stages of its GitRepo. */
export interface StageFinder {
  stageOn(deployment: DeploymentPlace, target: string): Stage;
  /** See `BundleFacts.stages`. */
  clusterStagesOf(bundle: string, target: string): readonly string[] | undefined;
}

/** The stages of a rollout's target. Each list is in the order in which a change passes them. */
export interface TargetStages<Verdict> {
  /** The stages of all bundles. Empty if the target has no cluster. */
  readonly all: readonly Stage[];
  readonly ofBundle: (bundle: string) => readonly Stage[];
  /** True if some cluster of the GitRepo's namespace has this stage, whether or not it runs the GitRepo. */
  readonly hasCluster: (stage: string) => boolean;
  /** Absent if only this GitRepo was read, as by a command. */
  readonly clustersOfApp?: AppClusters;
  /**
   * A verdict for each stage that clusters give, and under "" one for the target's other bundles and clusters. Empty if no cluster
   * gives a stage. The verdicts are made at the first request.
   */
  readonly verdicts: () => ReadonlyMap<string, Verdict>;
}

/** The keys of the target's clusters that have an app in a stage, from any GitRepo of the repository. */
export type AppClusters = (app: string, stage: string) => ReadonlySet<string>;

/** With this for its app, `AppClusters` has the clusters of all apps. */
export const anyApp = "";

export interface StagedCluster {
  readonly name: string;
  readonly stage: Stage;
}

/** The listed clusters, or else all that no other part lists, among those with this stage or without one (bundles/parts.ts). */
export interface Part {
  readonly stage?: string | undefined;
  readonly clusters?: readonly string[] | undefined;
}

/** The clusters that are meant, or with `isExcept` those that are not. */
export interface ClusterChoice {
  readonly clusters: readonly string[];
  readonly isExcept?: true | undefined;
}

/**
 * Some of a bundle's clusters, in a form that stays small. Where `Places` are absent, all clusters are meant. Its own choice is
 * among the clusters that give no stage.
 */
export interface Places extends ClusterChoice {
  readonly stages: readonly string[];
  /** Those of `stages` of which only some clusters are meant. */
  readonly partly?: readonly (ClusterChoice & { readonly stage: string })[] | undefined;
}

/** By the name of the Bundle. */
export type PlacesByBundle = Readonly<Record<string, Places | undefined>>;

/** The name of a stage that a cluster gives; "" for any other stage. */
export function clusterStageIn({ name, isOfCluster }: Stage): string {
  return isOfCluster === true ? name : "";
}
