type Entry = {
  readonly name: string;
  readonly overridable?: readonly string[];
  readonly webhook?: Readonly<Record<string, unknown>>;
};

/** A spec as the user configured it, with only webhooks as destinations. */
export interface GuardedSpec {
  readonly destinations: readonly Entry[];
  readonly targets?: readonly { readonly name: string; readonly match?: object; readonly destinations?: readonly Entry[] }[];
}

/** One of the platform's Secrets was read for a request about a GitRepo of the tenant. */
export interface SecretUse {
  readonly secret: string;
  readonly destination: string;
  readonly target: string;
}

interface Observed {
  readonly platform: GuardedSpec;
  /** The tenant's override. It must not repeat a value of the platform's, because every field in it counts as a change. */
  readonly override: GuardedSpec;
  readonly uses: readonly SecretUse[];
}

/**
 * Checks that a request has the platform's secrets only if the tenant may override every field that it has changed. This follows
 * "Tenant overrides" in docs/reference/configuration.md, and imports nothing from the product.
 */
export function secretsGuarded({ platform, override, uses }: Observed): readonly string[] {
  const leaks = uses.flatMap((use) =>
    entriesFor(override, use)
      .flatMap((it) => Object.keys(it.webhook ?? {}).map((field) => `webhook.${field}`))
      .filter((field) => !listOpenFields(platform, use).includes(field))
      .map(
        (field) =>
          `${use.destination} in target "${use.target}" has the Secret ${use.secret}, although the tenant changed ${field}`,
      ),
  );
  return [...new Set(leaks)];
}

/** A grant opens nothing. A target that replaces the destination with another type or preset does not inherit the spec's list. */
function listOpenFields(platform: GuardedSpec, use: SecretUse): readonly string[] {
  const [nearest, above] = entriesFor(platform, use);
  const isReplaced = nearest?.webhook !== undefined && nearest.webhook["preset"] !== above?.webhook?.["preset"];
  if (isReplaced) return nearest.overridable ?? [];
  return nearest?.overridable ?? above?.overridable ?? [];
}

/** The destination's entry in the target, and then its entry in the spec. */
function entriesFor({ destinations, targets = [] }: GuardedSpec, { destination, target }: SecretUse): readonly Entry[] {
  const ofTarget = targets.find((it) => it.name === target)?.destinations ?? [];
  return [...ofTarget, ...destinations].filter((it) => it.name === destination);
}
