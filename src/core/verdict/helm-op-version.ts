import { helmOpNameOf, versionsText } from "../fleet/helm-op.ts";
import type { Rollout } from "./rollout.ts";
import type { Division } from "./scope.ts";
import type { Tally } from "./clusters/tally-clusters.ts";

/**
 * Gives a HelmOp's rollout the chart versions of its own clusters, because a Fleet target can have another version than the
 * HelmOp. A success names the versions of all clusters, and a failure the versions that fail. A GitRepo's rollout stays as it is.
 */
export function withOwnVersion(
  rollout: Rollout,
  { failing }: Tally,
  { view, claimOn }: Pick<Division, "view" | "claimOn">,
): Rollout {
  const { gitRepo, key, phase, failure, target } = rollout;
  if (helmOpNameOf(gitRepo.name) === null) return rollout;
  // If no cluster has failed, the failure is about a version that did not reach the clusters.
  if (failure !== null && failure.kind !== "cluster" && (failure.kind !== "deadline" || failing.length === 0)) return rollout;
  const meant =
    failure === null
      ? [...view.bundleDeployments.values()].filter((it) => claimOn(it)?.target === target)
      : failing.map((it) => it.deployment);
  const versions = new Set(meant.map((it) => it.chartVersion ?? key.commit));
  // While a new version spreads, the old versions on the remaining clusters are not named.
  if (versions.size === 0 || (phase === "deploying" && versions.has(key.commit))) return rollout;
  return { ...rollout, key: { ...key, commit: versionsText(versions) } };
}
