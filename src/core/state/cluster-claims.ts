import { clusterKeyOf, keyOf } from "../fleet/record-key.ts";
import type { Inventory } from "../fleet/inventory.ts";
import type { DeploymentPlace, ClusterRecord } from "../fleet/record.ts";
import { forgetOldest } from "../git/forget-oldest.ts";
import { matchesCluster } from "../notification/resolving/matches-cluster.ts";
import type { TargetSet } from "../notification/rule.ts";
import { type Claim, wholeClaim } from "../verdict/scope.ts";

/** Clusters whose target is cached, per set of targets, at about 150 bytes each. A full cache is cleared. */
const claimsMax = 20_000;
/** An edit of targets leaves their former set behind. */
const setsMax = 10_000;

interface Known extends Claim {
  /** The inputs of the claim: while both stay the same, so does the target. */
  readonly cluster: ClusterRecord;
  readonly groupsVersion: number;
}

/**
 * Assigns clusters to targets. Each claim is cached, so a cluster is matched again only when it or a ClusterGroup changes.
 *
 * - A cluster that **moves** between targets restarts the settle time of both. Labels are changed in several steps, and an
 *   intermediate state must not be reported as an outcome.
 * - A **deleted** cluster keeps its target until its BundleDeployments are gone too, so its last errors affect no other target.
 */
export class ClusterClaims {
  /** By `TargetSet.key`, then by `namespace/name` of the cluster; at most `claimsMax` in each. */
  readonly #claims = new Map<string, Map<string, Known>>();

  /** The target that has the BundleDeployment's cluster; null if the cluster was never seen. */
  claimOn(
    set: TargetSet,
    { deployment, inventory }: { deployment: DeploymentPlace; inventory: Inventory },
    now: number,
  ): Claim | null {
    if (set.targets.length === 1) return wholeClaim;
    const { clusterNamespace, clusterName } = deployment;
    const cluster = inventory.cluster(clusterNamespace, clusterName);
    if (cluster === null) return this.#claimsOf(set).get(clusterKeyOf(deployment)) ?? null;
    return this.#claim(set, { cluster, inventory }, now);
  }

  /** The target that has a cluster; "" for the unnamed one. */
  targetOf(set: TargetSet, subject: { cluster: ClusterRecord; inventory: Inventory }, now: number): string {
    return set.targets.length === 1 ? "" : this.#claim(set, subject, now).target;
  }

  #claim(set: TargetSet, { cluster, inventory }: { cluster: ClusterRecord; inventory: Inventory }, now: number): Claim {
    const claims = this.#claimsOf(set);
    const key = keyOf(cluster.namespace, cluster.name);
    const known = claims.get(key);
    const groupsVersion = inventory.clusterGroupsVersion;
    if (known?.cluster === cluster && known.groupsVersion === groupsVersion) return known;
    const target = targetOf(set, { cluster, groups: inventory.groupsOf(cluster) });
    const hasMoved = known !== undefined && known.target !== target;
    const claim: Known = {
      target,
      movedMs: hasMoved ? now : (known?.movedMs ?? -Infinity),
      from: hasMoved ? known.target : (known?.from ?? ""),
      cluster,
      groupsVersion,
    };
    if (claims.size >= claimsMax) claims.clear();
    claims.set(key, claim);
    return claim;
  }

  /** Clears the cache after a Notification changed, because the target sets may have changed too. */
  forget(): void {
    this.#claims.clear();
  }

  #claimsOf({ key }: TargetSet): Map<string, Known> {
    const claims = this.#claims.get(key) ?? new Map<string, Known>();
    this.#claims.set(key, claims);
    if (this.#claims.size > setsMax) forgetOldest(this.#claims, setsMax);
    return claims;
  }
}

/** The first target that matches claims the cluster; the last one matches all. */
export function targetOf({ targets }: TargetSet, subject: { cluster: ClusterRecord; groups: ReadonlySet<string> }): string {
  return targets.find(({ match }) => match === null || matchesCluster(match, subject))?.name ?? "";
}
