import { getHelmOpName, formatVersionSet } from "../fleet/helm-op.ts";
import type { Rollout } from "./rollout.ts";
import type { TargetPartition } from "./scope.ts";
import type { ClusterTally } from "./clusters/summarize-clusters.ts";

/**
 * Gives a HelmOp's rollout the chart versions of its own clusters, because a Fleet target can have another version than the
 * HelmOp. A success names the versions of all clusters, and a failure the versions that fail. A GitRepo's rollout stays as it is.
 */
export function applyClusterVersions(
  rollout: Rollout,
  { failing }: ClusterTally,
  { view, matchTarget }: Pick<TargetPartition, "view" | "matchTarget">,
): Rollout {
  const { gitRepo, key, phase, failure, target } = rollout;
  if (getHelmOpName(gitRepo.name) === null) return rollout;
  // If no cluster has failed, the failure is about a version that did not reach the clusters.
  const hasClusterFailed = failure?.kind === "cluster" || (failure?.kind === "deadline" && failing.length > 0);
  if (failure !== null && !hasClusterFailed) return rollout;
  const deployments =
    failure === null
      ? [...view.bundleDeployments.values()].filter((it) => matchTarget(it)?.target === target)
      : failing.map((it) => it.deployment);
  const versions = new Set(deployments.map((it) => it.chartVersion ?? key.commit));
  // While a new version is being rolled out, the old versions on the remaining clusters are not named.
  if (versions.size === 0 || (phase === "deploying" && versions.has(key.commit))) return rollout;
  return { ...rollout, key: { ...key, commit: formatVersionSet(versions) } };
}
