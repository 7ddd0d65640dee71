import type { GitRepoView } from "../fleet/git-repo-view.ts";
import type { StageTarget } from "../fleet/bundle-record.ts";
import { isSameValue } from "../fleet/same-record.ts";

/** The targets of a GitRepo's bundles that name stages. */
export interface EffectiveTargets {
  /** By the Bundle's name. */
  readonly byBundle: ReadonlyMap<string, readonly StageTarget[]>;
  /** True while some previous targets are still included. */
  readonly isProvisional: boolean;
}

/**
 * A Bundle loses a target shortly before Fleet removes it from that target's clusters. An app that fails in staging would have no
 * stage in between, and would page. So the previous targets count until Fleet has applied the change.
 */
export class FleetTargets {
  /** The targets that Fleet has applied. The key is the GitRepo's map of bundles, which lives as long as the GitRepo. */
  readonly #applied = new WeakMap<GitRepoView["bundles"], EffectiveTargets["byBundle"]>();

  /** Costs O(the GitRepo's bundles), and O(its BundleDeployments) after a change of targets. */
  getEffective({ bundles, bundleDeployments }: GitRepoView): EffectiveTargets {
    const byName = new Map([...bundles.values()].map((it) => [it.name, it]));
    const configured = new Map([...byName].flatMap(([name, it]) => (it.stageTargets ? [[name, it.stageTargets] as const] : [])));
    const applied = [...(this.#applied.get(bundles) ?? [])];
    const changed = applied.filter(([name, targets]) => !isSameValue(targets, configured.get(name)));
    const deployed = Map.groupBy(changed.length === 0 ? [] : bundleDeployments.values(), (it) => it.bundleName);
    // The previous targets of the bundles whose change Fleet is still applying.
    const previous = changed.filter(([name]) => {
      const { generation, observedGeneration, desiredReady = 0 } = byName.get(name) ?? {};
      const hasSurplusDeployments = (deployed.get(name)?.length ?? 0) > desiredReady;
      return generation !== observedGeneration || hasSurplusDeployments;
    });
    this.#applied.set(bundles, new Map([...configured, ...previous]));
    const both = previous.map(([name, it]) => [name, [...(configured.get(name) ?? []), ...it]] as const);
    return { byBundle: new Map([...configured, ...both]), isProvisional: previous.length > 0 };
  }
}
