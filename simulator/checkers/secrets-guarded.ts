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
  readonly hasGrant: boolean;
  readonly uses: readonly SecretUse[];
}

/**
 * Checks that a request has the platform's secrets only if the tenant may override every field that it has changed. This follows
 * "Tenant overrides" in docs/reference/configuration.md, and imports nothing from the product.
 */
export function secretsGuarded({ platform, override, hasGrant, uses }: Observed): readonly string[] {
  const leaks = uses.flatMap((use) =>
    entriesFor(override, use)
      .flatMap((it) => Object.keys(it.webhook ?? {}).map((field) => `webhook.${field}`))
      .filter((field) => !isOpen(field, { platform, hasGrant, use }))
      .map(
        (field) =>
          `${use.destination} in target "${use.target}" has the Secret ${use.secret}, although the tenant changed ${field}`,
      ),
  );
  return [...new Set(leaks)];
}

function isOpen(
  field: string,
  { platform, hasGrant, use }: Pick<Observed, "platform" | "hasGrant"> & { use: SecretUse },
): boolean {
  const nearest = entriesFor(platform, use).find((it) => it.overridable !== undefined);
  if (nearest?.overridable !== undefined) return nearest.overridable.includes(field);
  const ofTargets = (platform.targets ?? []).flatMap((it) => it.destinations ?? []);
  return hasGrant && ofTargets.every((it) => it.name !== use.destination || (it.overridable?.includes(field) ?? true));
}

/** The destination's entry in the target, and then its entry in the spec. */
function entriesFor({ destinations, targets = [] }: GuardedSpec, { destination, target }: SecretUse): readonly Entry[] {
  const ofTarget = targets.find((it) => it.name === target)?.destinations ?? [];
  return [...ofTarget, ...destinations].filter((it) => it.name === destination);
}
