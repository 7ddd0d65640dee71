import type { VirtualStage } from "../pull-requests/virtual-stage.ts";
import { defaultName, selectEffectiveSpec, type Spec } from "./configuration.ts";
import type { Act, SpecChange } from "./story.ts";
import { writeSpec } from "./write-spec.ts";

/** Applies a story's Notifications, and tracks which spec of each should be in effect. */
export class Notifications {
  readonly #stage: VirtualStage;
  readonly #isClusterWide: boolean;
  readonly #written = new Map<string, Spec>();
  readonly #lastValid = new Map<string, Spec>();
  #deletedDefault: Spec | undefined;

  /** With `isClusterWide`, the default is a ClusterNotification. */
  constructor(stage: VirtualStage, isClusterWide: boolean) {
    [this.#stage, this.#isClusterWide] = [stage, isClusterWide];
  }

  get inEffect(): ReadonlyMap<string, Spec> {
    const all = [...this.#written].map(([name, spec]) => [name, selectEffectiveSpec(spec, this.#lastValid.get(name))] as const);
    return new Map(all.flatMap(([name, spec]) => (spec === undefined ? [] : [[name, spec]])));
  }

  apply(name: string, spec: Spec): void {
    this.#written.set(name, spec);
    if (spec.typo === undefined) this.#lastValid.set(name, spec);
    const namespace = this.#findNamespace(name);
    this.#stage.applyNotification(name, writeSpec(name, spec, namespace === ""), namespace);
  }

  edit(name: string, change: SpecChange): void {
    const written = this.#written.get(name);
    if (written === undefined) return;
    const spec: Spec = Object.fromEntries(Object.entries({ ...written, ...change }).filter(([, value]) => value !== null));
    // The model does not define what an override that was never valid suspends.
    if (spec.typo === undefined || spec.suspend === undefined || this.#lastValid.has(name)) this.apply(name, spec);
  }

  delete(name: string): void {
    if (!this.#written.delete(name)) return;
    if (name === defaultName) this.#deletedDefault = this.#lastValid.get(name);
    this.#lastValid.delete(name);
    this.#stage.removeNotification(name, this.#findNamespace(name));
  }

  /** Creates the default again, with its last valid spec. */
  restoreDefault(): void {
    if (!this.#written.has(defaultName)) this.apply(defaultName, this.#deletedDefault!);
  }

  /** The acts after which nothing is suspended or missing. Other typos stay, because they must not matter. */
  listRepairs(): readonly Act[] {
    const isDeleted = !this.#written.has(defaultName);
    const specs = new Map([...this.inEffect, ...(isDeleted ? [[defaultName, this.#deletedDefault!] as const] : [])]);
    const resumptions = [...specs].flatMap(([name, { suspend }]): Act[] =>
      suspend === undefined ? [] : [{ kind: "edit", name, change: { suspend: null, typo: null } }],
    );
    return isDeleted ? [{ kind: "restoreDefault" }, ...resumptions] : resumptions;
  }

  #findNamespace(name: string): string {
    return name === defaultName && this.#isClusterWide ? "" : "fleet-default";
  }
}
