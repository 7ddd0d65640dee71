import { limits } from "../../limits.ts";
import type { Problem } from "../rule.ts";
import type { Notification } from "../schema/notification.ts";
import { familyNameOf, hasOwnName, isClusterWide, scopeOf } from "./chains.ts";
import { nameOf } from "./context-conflicts.ts";
import { selectsAll } from "./match.ts";

interface Quota {
  readonly key: string;
  readonly max: number;
  readonly path: Problem["path"];
  readonly what: string;
  readonly remedy: string;
}

/**
 * Finds the `wanted` specs that exceed a limit. The specs `inEffect` keep their places, also above a limit, and the oldest of the
 * others get the rest. Each namespace counts by itself, so that no tenant can use up the places of another.
 */
export function findExcess(
  wanted: readonly Notification[],
  inEffect: readonly Notification[] = [],
): ReadonlyMap<Notification, Problem> {
  const holders = new Map<string, Set<string>>();
  const holdersOf = ({ key }: Quota) => holders.get(key) ?? new Set<string>();
  const admit = (own: Notification) => {
    for (const it of quotasOf(own)) holders.set(it.key, holdersOf(it).add(nameOf(own.identity)));
  };
  for (const it of wanted.length === 0 ? [] : inEffect) admit(it);
  const rejected = wanted.toSorted(byCreation).flatMap((own) => {
    const full = quotasOf(own).find((it) => holdersOf(it).size >= it.max && !holdersOf(it).has(nameOf(own.identity)));
    if (full === undefined) admit(own);
    return full === undefined ? [] : { own, ...full };
  });
  const byQuota = Map.groupBy(rejected, (it) => it.key);
  return new Map(
    rejected.map(({ own, ...it }) => {
      const message = `Found ${holdersOf(it).size + (byQuota.get(it.key)?.length ?? 0)} ${it.what}; at most ${it.max} are allowed. ${it.remedy}`;
      return [own, { code: "TooMany", path: it.path, message }];
    }),
  );
}

function quotasOf(own: Notification): readonly Quota[] {
  const { identity, spec } = own;
  const where = isClusterWide(own)
    ? ""
    : ` in ${identity.namespace === "" ? "one namespace" : `namespace ${identity.namespace}`}`;
  const remedy = "Delete some, or use a label selector or name pattern to select several GitRepos in one.";
  const key = scopeOf(identity);
  const ofNamespace = {
    key,
    max: limits.notificationsMax,
    path: ["metadata", "name"],
    what: `${identity.kind}s${where}`,
    remedy,
  };
  if (!hasOwnName(own)) return [ofNamespace];
  const ofSelection = {
    key: key + JSON.stringify([familyNameOf(own), selectsAll(own) || [spec.gitRepos, spec.helmOps]]),
    max: limits.equalOverridesMax,
    path: ["spec", "gitRepos"],
    what: `overrides of "${familyNameOf(own)}" for the same GitRepos${where}`,
    remedy: "Only one of them applies. Set different gitRepos in each, or delete the others.",
  };
  return [ofNamespace, ofSelection];
}

function byCreation(one: Notification, other: Notification): number {
  return one.creationMs - other.creationMs || (one.identity.name < other.identity.name ? -1 : 1);
}
