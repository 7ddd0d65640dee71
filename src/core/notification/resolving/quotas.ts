import { limits } from "../../limits.ts";
import type { Problem } from "../rule.ts";
import type { Notification } from "../schema/notification.ts";
import { getFamilyName, hasOwnName, isClusterWide, getScopePrefix } from "./chains.ts";
import { formatNotificationName } from "./context-conflicts.ts";
import { selectsAllGitRepos } from "./match.ts";

interface Quota {
  readonly key: string;
  readonly max: number;
  readonly path: Problem["path"];
  readonly what: string;
  readonly remedy: string;
}

/**
 * Finds the `requested` specs that exceed a limit. The specs `inEffect` keep their slots, even above a limit, and the oldest of
 * the others get the rest. Each namespace is counted separately, so that no tenant can use up another's slots.
 */
export function findOverQuota(
  requested: readonly Notification[],
  inEffect: readonly Notification[] = [],
): ReadonlyMap<Notification, Problem> {
  if (requested.length === 0) return new Map();
  const holders = new Map<string, Set<string>>();
  const getHolders = ({ key }: Quota) => holders.get(key) ?? new Set<string>();
  const admit = (own: Notification) => {
    for (const it of listQuotas(own)) holders.set(it.key, getHolders(it).add(formatNotificationName(own.identity)));
  };
  for (const it of inEffect) admit(it);
  const rejected = requested.toSorted(compareByCreation).flatMap((own) => {
    const full = listQuotas(own).find(
      (it) => getHolders(it).size >= it.max && !getHolders(it).has(formatNotificationName(own.identity)),
    );
    if (full === undefined) admit(own);
    return full === undefined ? [] : { own, ...full };
  });
  const byQuota = Map.groupBy(rejected, (it) => it.key);
  return new Map(
    rejected.map(({ own, ...quota }) => {
      const count = getHolders(quota).size + (byQuota.get(quota.key)?.length ?? 0);
      const message = `Found ${count} ${quota.what}; at most ${quota.max} are allowed. ${quota.remedy}`;
      return [own, { code: "TooMany", path: quota.path, message }];
    }),
  );
}

function listQuotas(own: Notification): readonly Quota[] {
  const { identity, spec } = own;
  const namespace = identity.namespace === "" ? "one namespace" : `namespace ${identity.namespace}`;
  const where = isClusterWide(own) ? "" : ` in ${namespace}`;
  const remedy = "Delete some, or use a label selector or name pattern to select several GitRepos in one.";
  const key = getScopePrefix(identity);
  const namespaceQuota = {
    key,
    max: limits.notificationsMax,
    path: ["metadata", "name"],
    what: `${identity.kind}s${where}`,
    remedy,
  };
  if (!hasOwnName(own)) return [namespaceQuota];
  const selectionQuota = {
    // All overrides of one default for the whole workspace share one key, however they spell their selection.
    key: key + JSON.stringify([getFamilyName(own), selectsAllGitRepos(own) || [spec.gitRepos, spec.helmOps]]),
    max: limits.equalOverridesMax,
    path: ["spec", "gitRepos"],
    what: `overrides of "${getFamilyName(own)}" for the same GitRepos${where}`,
    remedy: "Only one of them applies. Set different gitRepos in each, or delete the others.",
  };
  return [namespaceQuota, selectionQuota];
}

function compareByCreation(one: Notification, other: Notification): number {
  return one.creationMs - other.creationMs || (one.identity.name < other.identity.name ? -1 : 1);
}
