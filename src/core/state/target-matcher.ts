import { getClusterKey, toObjectKey } from "../fleet/record-key.ts";
import type { Inventory } from "../fleet/inventory.ts";
import type { DeploymentLocation } from "../fleet/bundle-record.ts";
import type { ClusterRecord } from "../fleet/record.ts";
import { evictOldest } from "../git/evict-oldest.ts";
import { matchesCluster } from "../notification/resolving/matches-cluster.ts";
import type { TargetSet } from "../notification/rule.ts";
import { type TargetMatch, unnamedTargetMatch } from "../verdict/scope.ts";

/** Clusters whose target is cached, per set of targets, at about 150 bytes each. A full cache is cleared. */
const matchesMax = 20_000;
/** Each edit of targets leaves the previous set in the cache. */
const setsMax = 10_000;

interface CachedMatch extends TargetMatch {
  /** The inputs of the match: while both stay the same, so does the target. */
  readonly cluster: ClusterRecord;
  readonly groupsVersion: number;
}

/**
 * Assigns clusters to targets. Each match is cached, so a cluster is matched again only when it or a ClusterGroup changes.
 * - A cluster that **moves** between targets restarts the settle time of both. Labels are changed in several steps, and an
 *   intermediate state must not be reported as an outcome.
 * - A **deleted** cluster keeps its target until its BundleDeployments are gone too, so its last errors affect no other target.
 */
export class TargetMatcher {
  /** By `TargetSet.key`, then by `namespace/name` of the cluster; at most `matchesMax` in each. */
  readonly #matches = new Map<string, Map<string, CachedMatch>>();

  /** The target that has the BundleDeployment's cluster; null if the cluster was never seen. */
  matchDeployment(
    set: TargetSet,
    { deployment, inventory }: { deployment: DeploymentLocation; inventory: Inventory },
    now: number,
  ): TargetMatch | null {
    if (set.targets.length === 1) return unnamedTargetMatch;
    const { clusterNamespace, clusterName } = deployment;
    const cluster = inventory.cluster(clusterNamespace, clusterName);
    if (cluster === null) return this.#getMatches(set).get(getClusterKey(deployment)) ?? null;
    return this.#match(set, { cluster, inventory }, now);
  }

  /** The target that has a cluster; "" for the unnamed one. */
  getTarget(set: TargetSet, subject: { cluster: ClusterRecord; inventory: Inventory }, now: number): string {
    return set.targets.length === 1 ? "" : this.#match(set, subject, now).target;
  }

  #match(set: TargetSet, { cluster, inventory }: { cluster: ClusterRecord; inventory: Inventory }, now: number): TargetMatch {
    const matches = this.#getMatches(set);
    const key = toObjectKey(cluster.namespace, cluster.name);
    const cached = matches.get(key);
    const groupsVersion = inventory.clusterGroupsVersion;
    if (cached?.cluster === cluster && cached.groupsVersion === groupsVersion) return cached;
    const target = findClusterTarget(set, { cluster, groups: inventory.getClusterGroups(cluster) });
    const hasMoved = cached !== undefined && cached.target !== target;
    const match: CachedMatch = {
      target,
      movedMs: hasMoved ? now : (cached?.movedMs ?? -Infinity),
      from: hasMoved ? cached.target : (cached?.from ?? ""),
      cluster,
      groupsVersion,
    };
    if (matches.size >= matchesMax) matches.clear();
    matches.set(key, match);
    return match;
  }

  /** Clears the cache after a Notification changed, because the target sets may have changed too. */
  clear(): void {
    this.#matches.clear();
  }

  #getMatches({ key }: TargetSet): Map<string, CachedMatch> {
    const matches = this.#matches.get(key) ?? new Map<string, CachedMatch>();
    this.#matches.set(key, matches);
    if (this.#matches.size > setsMax) evictOldest(this.#matches, setsMax);
    return matches;
  }
}

/** The first target that matches the cluster. The last target matches all clusters. */
export function findClusterTarget(
  { targets }: TargetSet,
  subject: { cluster: ClusterRecord; groups: ReadonlySet<string> },
): string {
  return targets.find(({ match }) => match === null || matchesCluster(match, subject))?.name ?? "";
}
