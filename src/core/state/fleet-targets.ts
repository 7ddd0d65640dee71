import type { GitRepoView } from "../fleet/inventory.ts";
import type { StageTarget } from "../fleet/record.ts";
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
  /** The inventory has one map of bundles for each GitRepo, for as long as that exists. */
  readonly #applied = new WeakMap<GitRepoView["bundles"], EffectiveTargets["byBundle"]>();

  /** Costs O(the GitRepo's bundles), and O(its BundleDeployments) after a change of targets. */
  getEffective({ bundles, bundleDeployments }: GitRepoView): EffectiveTargets {
    const byName = new Map([...bundles.values()].map((it) => [it.name, it]));
    const configured = new Map([...byName].flatMap(([name, it]) => (it.stageTargets ? [[name, it.stageTargets] as const] : [])));
    const changed = [...(this.#applied.get(bundles) ?? [])].filter(([name, it]) => !isSameValue(it, configured.get(name)));
    const deployed = Map.groupBy(changed.length === 0 ? [] : bundleDeployments.values(), (it) => it.bundleName);
    const previous = changed.filter(([name]) => {
      const { generation, observedGeneration, desiredReady = 0 } = byName.get(name) ?? {};
      return generation !== observedGeneration || (deployed.get(name)?.length ?? 0) > desiredReady;
    });
    this.#applied.set(bundles, new Map([...configured, ...previous]));
    const both = previous.map(([name, it]) => [name, [...(configured.get(name) ?? []), ...it]] as const);
    return { byBundle: new Map([...configured, ...both]), isProvisional: previous.length > 0 };
  }
}
