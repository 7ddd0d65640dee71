import type { TargetSet } from "../rule.ts";
import { type Chain, getFamilyName, isClusterWide, listSpecs } from "./chains.ts";
import { buildTargetSet } from "./target-set.ts";
import { isPlatformNamespace } from "../../fleet/platform-namespace.ts";

/**
 * The targets of the chain that has the most targets. At equal counts, a chain that lists its targets wins over a chain with
 * `targetsFrom`, whose timing is meant only for its own receiver.
 */
export function selectFinestTargets(chains: readonly Chain[]): TargetSet {
  const candidates = sortChains(chains).map((chain) => ({
    set: buildTargetSet(listSpecs(chain)),
    takesTargets: chain.some((it) => it.spec.targetsFrom !== undefined),
  }));
  const [finest] = candidates.sort(
    (one, other) => other.set.targets.length - one.set.targets.length || Number(one.takesTargets) - Number(other.takesTargets),
  );
  return finest?.set ?? buildTargetSet([]);
}

/** The targets of all Notifications that select a GitRepo. Each of them can determine the stages of its clusters. */
export interface StageSources {
  /** Equal for equal lists. */
  readonly key: string;
  /** The ClusterNotifications come first, and then the name decides. */
  readonly lists: readonly { readonly targets: TargetSet; readonly isOfTenant: boolean }[];
}

export function collectStageSources(chains: readonly Chain[]): StageSources {
  const all = sortChains(chains).flatMap((chain) => {
    const isOfTenant = chain.some((it) => !isClusterWide(it) && !isPlatformNamespace(it.identity.namespace));
    const joined = { targets: buildTargetSet(listSpecs(chain)), isOfTenant };
    // A tenant's override can change a target's `match`, so the platform's own targets are listed too.
    return isOfTenant
      ? [{ targets: buildTargetSet(listSpecs(chain.filter(isClusterWide))), isOfTenant: false }, joined]
      : [joined];
  });
  // Every set has the unnamed target, which names no stage.
  const lists = all.filter((it) => it.targets.targets.length > 1);
  return { key: JSON.stringify(lists.map((it) => [it.targets.key, it.isOfTenant])), lists };
}

function sortChains(chains: readonly Chain[]): readonly Chain[] {
  const getName = ([top]: Chain) => (top === undefined ? "" : getFamilyName(top));
  return chains.toSorted(
    (one, other) =>
      Number(other.some(isClusterWide)) - Number(one.some(isClusterWide)) || (getName(one) < getName(other) ? -1 : 1),
  );
}
