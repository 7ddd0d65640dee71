import type { ClusterRecord } from "../fleet/record.ts";
import type { TargetSet } from "../notification/rule.ts";
import type { CoreState } from "./core-state.ts";

/** How many clusters of one target may be offline. */
export interface OfflineAllowance {
  /** Equal for the clusters that count together. */
  readonly key: string;
  readonly maxOffline: number | string;
}

/** The rules of a namespace stay the same until a Notification changes. */
const targetSetsCache = new WeakMap<object, readonly TargetSet[]>();

/**
 * The `maxOffline` that applies to a cluster; undefined if it must always be online. The caller's `own` targets take precedence.
 * But other rules count too: a fleet whose clusters are often offline sets `maxOffline` for its statuses and its chat, and that
 * must also apply to its pager and its gauge.
 */
export function findOfflineAllowance(
  { notifications, targetMatcher, inventory }: CoreState,
  { cluster, own }: { readonly cluster: ClusterRecord; readonly own?: TargetSet | undefined },
  now: number,
): OfflineAllowance | undefined {
  const rules = notifications.resolution.getClusterRules(cluster.namespace);
  const sets = targetSetsCache.get(rules) ?? [...new Map(rules.map((it) => [it.targets.key, it.targets])).values()];
  targetSetsCache.set(rules, sets);
  for (const set of own === undefined ? sets : [own, ...sets]) {
    if (set.targets.every((it) => it.maxOffline === undefined)) continue;
    const name = targetMatcher.getTarget(set, { cluster, inventory }, now);
    const { maxOffline } = set.targets.find((it) => it.name === name) ?? {};
    if (maxOffline !== undefined) return { key: `${set.key}\n${name}`, maxOffline };
  }
  return undefined;
}
