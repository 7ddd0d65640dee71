import type { GuardedSpec, SecretUse } from "../checkers/secrets-guarded.ts";
import { Dice } from "./dice.ts";
import { layouts, playShared, secretRef, tenantNamespace } from "./shared-story.ts";

/** A ClusterNotification with `overridable` in random places, and a tenant's override of its request. */
export interface GuardedWorld {
  readonly platform: GuardedSpec;
  readonly override: GuardedSpec;
  readonly hasGrant: boolean;
  readonly layout: keyof typeof layouts;
}

const lists = [[], ["webhook.body"], ["webhook.method"], ["webhook.body", "webhook.timeout"]];
const changes = [{ body: '{"text": "any"}' }, { method: "PUT" }, { timeout: "7s" }];
const slack = { webhook: { preset: "slack", urlSecretRef: secretRef("url") } };
const teams = { webhook: { preset: "teams", urlSecretRef: secretRef("url-teams") } };
const [tenantsCluster, noCluster] = [{ clusterName: "t1" }, { clusterName: "none" }];

export function drawGuardedWorld(seed: number): GuardedWorld {
  const dice = new Dice(seed).fork("guards");
  const entry = (fields: object, chance: number) => ({
    name: "chat",
    ...fields,
    ...(dice.chance(chance) && { overridable: dice.pick(lists) }),
  });
  // A target keeps the destination, or replaces it with another preset or another type.
  const inTarget = () => [entry(dice.pick([{ order: "every" }, slack, teams, teams]), 0.3)];
  const platform = {
    destinations: [entry(dice.pick([slack, slack, { github: { commitStatus: {} } }]), 0.5)],
    targets: [
      { name: "prod", match: dice.pick([tenantsCluster, tenantsCluster, noCluster]), destinations: inTarget() },
      { name: "dev", match: dice.pick([tenantsCluster, noCluster]), destinations: inTarget() },
    ],
  };
  const layout = dice.pick(Object.keys(layouts) as (keyof typeof layouts)[]);
  return { platform, override: drawOverride(dice), hasGrant: dice.chance(0.75), layout };
}

/** The tenant may also move its cluster out of the platform's targets, or into a target of its own. */
function drawOverride(dice: Dice): GuardedSpec {
  const destinations = [{ name: "chat", webhook: dice.pick(changes) }];
  const unchanged = [{ name: "chat", suspend: false }];
  const emptied = ["prod", "dev"].map((name) => ({ name, match: noCluster }));
  return dice.pick<GuardedSpec>([
    { destinations },
    { destinations: unchanged, targets: [{ name: "prod", destinations }] },
    { destinations, targets: emptied },
    { destinations: unchanged, targets: [...emptied, { name: "own", match: tenantsCluster, destinations }] },
  ]);
}

/** Runs the world, and returns each use of the platform's Secrets for the tenant. */
export async function playGuarded({ platform, override, hasGrant, layout }: GuardedWorld): Promise<readonly SecretUse[]> {
  const uses: SecretUse[] = [];
  const grants = hasGrant ? [{ namespace: tenantNamespace, repository: "acme/shop" }] : [];
  const repo = "https://github.com/acme/shop";
  await playShared({
    word: "amber",
    platform,
    tenant: { spec: override, layout, grants, repo, canClone: true, imitates: false, answer: 204 },
    onSecret: ({ namespace, name }, { message, rule: { destination, target } }) => {
      if (namespace !== tenantNamespace && message.gitRepo.namespace === tenantNamespace)
        uses.push({ secret: name, destination, target });
    },
  });
  return uses;
}

/** Simulates a product that opens every field of a destination without `overridable`, as 0.6.0 did for a tenant with a grant. */
export function openUnguarded(platform: GuardedSpec): GuardedSpec {
  const open = (entries: GuardedSpec["destinations"] = []) => entries.map((it) => ({ overridable: lists.flat(), ...it }));
  return {
    destinations: open(platform.destinations),
    targets: (platform.targets ?? []).map((it) => ({ ...it, destinations: open(it.destinations) })),
  };
}
