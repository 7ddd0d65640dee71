import type { ClusterRecord } from "../fleet/record.ts";
import type { TargetSet } from "../notification/rule.ts";
import type { CoreState } from "./core-state.ts";

/** How many of some clusters may be offline. */
export interface Allowance {
  /** Equal for the clusters that count together. */
  readonly key: string;
  readonly maxOffline: number | string;
}

/** A cache, because the rules of a namespace stay the same until a Notification changes. */
const knownSets = new WeakMap<object, readonly TargetSet[]>();

/**
 * The `maxOffline` that applies to a cluster; undefined if it must always be online. The reader's `own` targets go first. But a fleet
 * whose clusters come and go says so for its statuses and its chat, and that must keep its pager and its gauge quiet too.
 */
export function allowanceOf(
  { notifications, clusterClaims, inventory }: CoreState,
  { cluster, own }: { readonly cluster: ClusterRecord; readonly own?: TargetSet | undefined },
  now: number,
): Allowance | undefined {
  const rules = notifications.resolution.clusterRulesOf(cluster.namespace);
  const sets = knownSets.get(rules) ?? [...new Map(rules.map((it) => [it.targets.key, it.targets])).values()];
  knownSets.set(rules, sets);
  for (const set of own === undefined ? sets : [own, ...sets]) {
    if (set.targets.every((it) => it.maxOffline === undefined)) continue;
    const name = clusterClaims.targetOf(set, { cluster, inventory }, now);
    const { maxOffline } = set.targets.find((it) => it.name === name) ?? {};
    if (maxOffline !== undefined) return { key: `${set.key}\n${name}`, maxOffline };
  }
  return undefined;
}
