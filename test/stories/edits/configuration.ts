// A model of who reports what, written from the reference. It shares no code with the product.

export type Env = "prod" | "edge" | "dev";
export type Team = "a" | "b";
export type Service = "platform" | "shop" | "payments";

/** The pager has two regions, and a third whose URL is read from a Secret. `mistyped` responds with 404 to everything. */
export type Address = "us" | "eu" | "secret" | "mistyped";

export interface Webhook {
  /** `custom` is the preset pagerduty with a body of its own. */
  readonly preset: "pagerduty" | "custom" | "slack";
  /** If absent, it is inherited, or else the preset's, which is `us`. */
  readonly address?: Address;
  /** The name of the Secret with the routing key. */
  readonly service: Service;
}

export interface Target {
  readonly env: Env;
  readonly webhook?: Webhook;
}

/** A Notification. The one named `pager` is the default, and all others override it. */
export interface Spec {
  readonly webhook?: Webhook;
  readonly apps?: readonly string[];
  readonly team?: Team;
  readonly isProductionOnly?: boolean;
  readonly targets?: readonly Target[];
  /** Where `suspend: true` is set. */
  readonly suspend?: "spec" | "destination";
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
  /** Set by the annotation `signalman.dev/suspend`. */
  readonly isMuted?: boolean;
}

export interface Route {
  /** As "us/platform". */
  readonly receiver: string;
  readonly isSuspended: boolean;
  /** False if the receiver may get the page, but need not. */
  readonly isRequired: boolean;
}

/** What pages: an app on some clusters, or an offline cluster. */
export interface Subject {
  readonly kind: "app" | "cluster";
  readonly name: string;
  readonly clusters: readonly string[];
}

/** The spec that is in effect after `written` was applied. An invalid one can only suspend the last valid one. */
export function selectEffectiveSpec(written: Spec, lastValid: Spec | undefined): Spec | undefined {
  if (written.typo === undefined) return written;
  return lastValid !== undefined && written.suspend !== undefined ? { ...lastValid, suspend: written.suspend } : lastValid;
}

/** The pagers that report a subject. */
export function findRoutes(configuration: Configuration, { kind, name, clusters }: Subject): readonly Route[] {
  const { gitRepos, specs, envs } = configuration;
  const base = specs.get(defaultName);
  // An override without its default sends nothing.
  if (base === undefined) return [];
  const own = gitRepos.filter((it) => (kind === "app" ? it.apps : it.clusters).includes(name));
  const chains = own.map((it) => ({ levels: selectLevels(specs, it), isMuted: it.isMuted === true }));
  // A default that selects all GitRepos gets every cluster, even if overrides have moved all its apps.
  if (kind === "cluster" && selectsAll(base))
    chains.push({ levels: selectLevels(new Map([...specs].filter(([, it]) => selectsAll(it))), gitRepos[0]!), isMuted: false });
  return clusters.flatMap((cluster) =>
    chains.flatMap(({ levels, isMuted }) => {
      const route = mergeLevels(levels, envs[cluster]!, kind);
      return route === null ? [] : { ...route, isSuspended: route.isSuspended || isMuted };
    }),
  );
}

export function removeFilters(configuration: Configuration): Configuration {
  const base = configuration.specs.get(defaultName);
  if (base === undefined) return configuration;
  const { team: _team, isProductionOnly: _isProductionOnly, ...unfiltered } = base;
  return { ...configuration, specs: new Map(configuration.specs).set(defaultName, unfiltered) };
}

function selectsAll({ apps, team }: Spec): boolean {
  return apps === undefined && team === undefined;
}

/** The default, an override for all GitRepos, and one for some. On each level, the first name in the alphabet wins. */
function selectLevels(specs: Configuration["specs"], gitRepo: GitRepo): readonly Spec[] {
  const selecting = [...specs]
    .filter(([, { team = gitRepo.team, apps }]) => team === gitRepo.team && (apps?.includes(gitRepo.name) ?? true))
    .sort(([one], [other]) => (one < other ? -1 : 1));
  const base = selecting.find(([name]) => name === defaultName)?.[1];
  const overrides = selecting.flatMap(([name, spec]) => (name === defaultName ? [] : spec));
  return [base, overrides.find(selectsAll), overrides.find((it) => !selectsAll(it))].flatMap((it) => it ?? []);
}

function mergeLevels(levels: readonly Spec[], env: Env, kind: Subject["kind"]): Route | null {
  const layers = levels.flatMap((spec): Spec[] => [spec, ...(spec.targets ?? []).filter((it) => it.env === env)]);
  const merged = layers.filter((it) => it.webhook !== undefined).reduce(mergeDestination, {});
  const { webhook } = merged;
  if (webhook === undefined || webhook.preset === "slack" || (merged.isProductionOnly === true && env === "dev")) return null;
  const { address = "us", service, preset } = webhook;
  return {
    receiver: `${address}/${service}`,
    isSuspended: merged.suspend === "destination" || levels.some((it) => it.suspend === "spec"),
    // By default, a preset with a body of its own gets no cluster events.
    isRequired: kind === "app" || preset !== "custom",
  };
}

/** A destination is merged field by field, but one with another preset inherits nothing. */
function mergeDestination(upper: Spec, lower: Spec): Spec {
  const [above, own] = [upper.webhook, lower.webhook!];
  if (above === undefined || (above.preset === "slack") !== (own.preset === "slack")) return lower;
  return {
    webhook: { ...above, ...own, ...(above.preset === "custom" && { preset: "custom" }) },
    isProductionOnly: upper.isProductionOnly === true || lower.isProductionOnly === true,
    ...([upper.suspend, lower.suspend].includes("destination") && { suspend: "destination" }),
  };
}
