import type { GitRepoView } from "../fleet/git-repo-view.ts";
import type { ClusterRecord } from "../fleet/record.ts";
import type { BundleDeploymentRecord, BundleRecord, DeploymentLocation } from "../fleet/bundle-record.ts";
import type { Assignment } from "./tracking/assignment.ts";
import type { RolloutMemory } from "./tracking/memory.ts";
import type { Timing } from "./timing.ts";
import type { StageFinder } from "./stage.ts";

/** `updateMemory` must have updated `memory` from `view`. */
export interface GitRepoToEvaluate {
  readonly view: GitRepoView;
  readonly memory: RolloutMemory;
  /** Without this, no stage is known. */
  readonly stageResolver?: StageFinder | undefined;
  /** True if any Notification has `maxOffline` for the cluster. Without this, only the scope's own setting is known. */
  readonly mayBeOffline?: ((cluster: ClusterRecord) => boolean) | undefined;
}

/** The settings by which the clusters of one target are evaluated. */
export interface EvaluationSettings {
  readonly timing: EvaluationTiming;
  readonly modified: "failure" | "ignore";
  /** How many offline clusters an outcome may exclude: a number, or a percentage such as "10%". Absent: none. */
  readonly maxOffline?: number | string;
}

export interface TargetSettings extends EvaluationSettings {
  /** "" for the unnamed target. */
  readonly target: string;
}

/** The target that a cluster belongs to. */
export interface TargetMatch {
  readonly target: string;
  /**
   * The time at which the cluster left the target `from`, which restarts the settle time in both targets. -Infinity and "" if it
   * never moved.
   */
  readonly movedMs: number;
  readonly from: string;
}

/** One GitRepo in one target of a Notification. */
export interface Scope extends GitRepoToEvaluate, TargetSettings {}

/** One GitRepo, with its clusters partitioned among targets. Unrelated to the partitions of Fleet's rolloutStrategy. */
export interface TargetPartition extends GitRepoToEvaluate {
  /** Each target once. */
  readonly targets: readonly TargetSettings[];
  /** The target of a BundleDeployment's cluster; null if the cluster was never seen, and so may belong to any target. */
  readonly matchTarget: (deployment: DeploymentLocation) => TargetMatch | null;
}

export type EvaluationTiming = Omit<Timing, "maxHoldMs">;

/** The match for every cluster if there is only the unnamed target. */
export const unnamedTargetMatch: TargetMatch = { target: "", movedMs: -Infinity, from: "" };

/** Returns a function that shows the GitRepo as if it had only one of its bundles. */
export function createBundleNarrower(partition: TargetPartition): (bundle: BundleRecord) => TargetPartition {
  const { view, memory } = partition;
  let byBundle: ReadonlyMap<string, readonly (readonly [string, BundleDeploymentRecord])[]> | undefined;
  return (bundle) => {
    byBundle ??= Map.groupBy(view.bundleDeployments, ([, it]) => it.bundleName);
    const bundleDeployments = new Map(byBundle.get(bundle.name));
    const assignment = memory.bundles.get(bundle.uid);
    return {
      ...partition,
      view: { ...view, bundles: new Map([[bundle.uid, bundle]]), bundleDeployments },
      memory: {
        ...memory,
        // If a Job wrote this Bundle and then failed, the failure is about another Bundle.
        appliedMs: memory.writtenMs,
        bundles: new Map(assignment && [[bundle.uid, assignment]]),
        hasAllDeployments: bundleDeployments.size === bundle.desiredReady,
        removed: { clusters: new Map(), bundles: new Set() },
        isChangedEverywhere: false,
        previous: null,
      },
    };
  };
}

export function getBundleAssignment({ memory }: GitRepoToEvaluate, name: string): Assignment | undefined {
  return memory.bundles.get(memory.bundlesByName.get(name)?.uid ?? "");
}
