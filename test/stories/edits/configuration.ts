// A model of who reports what, written from the reference. It shares no code with the product.

export type Env = "prod" | "edge" | "dev";
export type Team = "a" | "b";
export type Service = "platform" | "shop" | "payments";

/** The pager has two regions. `mistyped` answers 404 to everything. */
export type Address = "us" | "eu" | "mistyped";

export interface Webhook {
  /** `custom` is the preset pagerduty with a body of its own. */
  readonly preset: "pagerduty" | "custom" | "slack";
  readonly address: Address;
  /** The name of the Secret with the routing key. */
  readonly service: Service;
}

export interface Target {
  readonly env: Env;
  readonly webhook?: Webhook;
}

/** A Notification. The one named `pager` is the default, and all others override it. */
export interface Spec {
  /** An absent `webhook` is inherited. */
  readonly webhook?: Webhook;
  readonly apps?: readonly string[];
  readonly team?: Team;
  readonly isProductionOnly?: boolean;
  readonly targets?: readonly Target[];
  readonly isSuspended?: boolean;
  readonly typo?: "when" | "preset";
}

export const defaultName = "pager";

export interface Configuration {
  /** The specs in effect, by name. */
  readonly specs: ReadonlyMap<string, Spec>;
  readonly envs: Readonly<Record<string, Env>>;
  readonly gitRepos: readonly GitRepo[];
}

export interface GitRepo {
  readonly name: string;
  readonly apps: readonly string[];
  readonly clusters: readonly string[];
  readonly team: Team;
}

export interface Route {
  /** As "us/platform". */
  readonly receiver: string;
  readonly isSuspended: boolean;
  /** False if the receiver may get the page, but need not. */
  readonly isRequired: boolean;
}

/** What pages: an app on some clusters, or a silent cluster. */
export interface Subject {
  readonly kind: "app" | "cluster";
  readonly name: string;
  readonly clusters: readonly string[];
}

/** The spec that is in effect after `written` was applied. An invalid one can only suspend the last valid one. */
export function selectEffectiveSpec(written: Spec, lastValid: Spec | undefined): Spec | undefined {
  if (written.typo === undefined) return written;
  return lastValid !== undefined && written.isSuspended === true ? { ...lastValid, isSuspended: true } : lastValid;
}

/** The pagers that report a subject. */
export function findRoutes(configuration: Configuration, { kind, name, clusters }: Subject): readonly Route[] {
  const { gitRepos, specs, envs } = configuration;
  const own = gitRepos.filter((it) => (kind === "app" ? it.apps : it.clusters).includes(name));
  const levels = own.map((it) => selectLevels(specs, it));
  const base = specs.get(defaultName)!;
  // A default that selects all GitRepos gets every cluster, even if overrides have moved all its apps.
  if (kind === "cluster" && base.team === undefined) levels.push([base]);
  return clusters.flatMap((cluster) => levels.flatMap((it) => mergeLevels(it, envs[cluster]!, kind) ?? []));
}

/** The default, and the override whose name comes first in the alphabet, as far as they select the GitRepo. */
function selectLevels(specs: Configuration["specs"], gitRepo: GitRepo): readonly Spec[] {
  const selecting = [...specs]
    .filter(([, { team = gitRepo.team, apps }]) => team === gitRepo.team && (apps?.includes(gitRepo.name) ?? true))
    .sort(([one], [other]) => (one < other ? -1 : 1));
  const base = selecting.find(([name]) => name === defaultName);
  const override = selecting.find(([name]) => name !== defaultName);
  return [base, override].flatMap((it) => it?.[1] ?? []);
}

function mergeLevels(levels: readonly Spec[], env: Env, kind: Subject["kind"]): Route | null {
  const layers = levels.flatMap((spec): Spec[] => [spec, ...(spec.targets ?? []).filter((it) => it.env === env)]);
  let [merged, isProductionOnly] = [undefined as Webhook | undefined, false];
  for (const { webhook, ...layer } of layers) {
    if (webhook === undefined) continue;
    // Another preset inherits nothing.
    const inherits = merged !== undefined && (merged.preset === "slack") === (webhook.preset === "slack");
    isProductionOnly = (inherits && isProductionOnly) || layer.isProductionOnly === true;
    merged = inherits && merged?.preset === "custom" ? { ...webhook, preset: "custom" } : webhook;
  }
  if (merged === undefined || merged.preset === "slack" || (isProductionOnly && env === "dev")) return null;
  return {
    receiver: `${merged.address}/${merged.service}`,
    isSuspended: levels.some((it) => it.isSuspended === true),
    // By default, a preset with a body of its own gets no cluster events.
    isRequired: kind === "app" || merged.preset !== "custom",
  };
}
