import type { TargetSet } from "../rule.ts";
import { type Chain, familyNameOf, isClusterWide, specsOf } from "./chains.ts";
import { targetSetOf } from "./target-set.ts";
import { isPlatformNamespace } from "../../fleet/platform-namespace.ts";

/**
 * The targets of the chain that has the most targets. At equal counts, a chain that lists its targets wins over a chain with
 * `targetsFrom`, whose timing is meant only for its own receiver.
 */
export function finestTargets(chains: readonly Chain[]): TargetSet {
  const candidates = inOrder(chains).map((chain) => ({
    set: targetSetOf(specsOf(chain)),
    takesTargets: chain.some((it) => it.spec.targetsFrom !== undefined),
  }));
  const [finest] = candidates.sort(
    (one, other) => other.set.targets.length - one.set.targets.length || Number(one.takesTargets) - Number(other.takesTargets),
  );
  return finest?.set ?? targetSetOf([]);
}

/** The targets of all Notifications that select a GitRepo. Each says something of the stages of its clusters. */
export interface StageSources {
  /** Equal for equal lists. */
  readonly key: string;
  /** The ClusterNotifications come first, and then the name decides. */
  readonly lists: readonly { readonly targets: TargetSet; readonly isOfTenant: boolean }[];
}

export function stageSourcesOf(chains: readonly Chain[]): StageSources {
  const all = inOrder(chains).flatMap((chain) => {
    const isOfTenant = chain.some((it) => !isClusterWide(it) && !isPlatformNamespace(it.identity.namespace));
    const joined = { targets: targetSetOf(specsOf(chain)), isOfTenant };
    // A tenant's override can change a target's `match`, so the platform's own targets count beside it.
    return isOfTenant ? [{ targets: targetSetOf(specsOf(chain.filter(isClusterWide))), isOfTenant: false }, joined] : [joined];
  });
  const lists = all.filter((it) => it.targets.targets.length > 1);
  return { key: JSON.stringify(lists.map((it) => [it.targets.key, it.isOfTenant])), lists };
}

function inOrder(chains: readonly Chain[]): readonly Chain[] {
  const nameOf = ([top]: Chain) => (top === undefined ? "" : familyNameOf(top));
  return chains.toSorted(
    (one, other) => Number(other.some(isClusterWide)) - Number(one.some(isClusterWide)) || (nameOf(one) < nameOf(other) ? -1 : 1),
  );
}
