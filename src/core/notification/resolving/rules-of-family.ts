import { getReceiverAddress } from "../../destination/receiver.ts";
import { isAppEvent } from "../../event-schema/event-types.ts";
import type { Rule } from "../rule.ts";
import { coversNamespace, selectsAllGitRepos } from "./match.ts";
import { isClusterEvent } from "../schema/destination-events.ts";
import { type Chain, type Family, listOverrideChains, getWinningChain, getWorkspaceChain } from "./chains.ts";
import { listSpecDestinations } from "../schema/list-destinations.ts";

type ChainRuleBuilder = (chain: Chain) => readonly Rule[];

/** The rules of a GitRepo that all members select. An override outside the winning chain only adds its new destinations. */
export function buildFamilyRules(family: Family, buildRules: ChainRuleBuilder): readonly Rule[] {
  const winning = getWinningChain(family);
  const losing = listOverrideChains(family).filter((chain) => chain.some((it) => !winning.includes(it)));
  const taken = new Set(winning.flatMap((it) => listSpecDestinations(it.spec)).map((it) => it.configured.name));
  const added = dedupeByDestination(losing.map(buildRules)).filter((it) => !taken.has(it.destination));
  return [...buildRules(winning), ...added];
}

/** One rule for each destination and target of a namespace, independent of any GitRepo. The workspace's own levels come first. */
export function buildWorkspaceRules(family: Family, buildRules: ChainRuleBuilder): readonly Rule[] {
  return dedupeByDestination(groupRulesByOverride(family, buildRules).map((it) => it.rules));
}

/** One receiver of a destination's events about clusters. */
export interface ClusterReceiver {
  /** The override for some GitRepos that has this receiver; "" if the whole workspace has it. It names the streams. */
  readonly override: string;
  /** Its rules in the targets that subscribe to cluster events, including suspended ones. Never empty. */
  readonly rules: readonly Rule[];
  /** True for the destination's receiver on the highest level. */
  readonly isFirst: boolean;
  /** True if it also gets the clusters without any of its apps: it selects all GitRepos, or lists only the events of clusters. */
  readonly getsAll: boolean;
}

/** Marks the receiver of an override that applies without its default. The name of a Notification cannot contain "+". */
const aloneSuffix = "+alone";

/**
 * The receivers of a namespace's clusters, in one list for each destination. An override for some GitRepos adds a receiver if it
 * has an address of its own.
 */
export function buildClusterReceivers(
  family: Family,
  buildRules: ChainRuleBuilder,
  namespace: string,
): readonly ClusterReceiver[][] {
  const coversAll = getWorkspaceChain(family).every((it) => selectsAllGitRepos(it) && coversNamespace(it, namespace));
  // An override can select GitRepos that its default does not, and then applies alone.
  const alone = coversAll ? [] : groupRulesByOverride({ ...family, top: [] }, buildRules);
  const lists = [
    ...groupRulesByOverride(family, buildRules),
    ...alone.map((it) => ({ ...it, override: it.override + aloneSuffix })),
  ];
  const getReceiverKey = ({ destination, target, targets, config }: Rule) =>
    JSON.stringify([destination, target, targets.targets.map((it) => it.match), getReceiverAddress(config)]);
  const byDestination = new Map<string, ClusterReceiver[]>();
  const served = new Set<string>();
  for (const { override, rules: all } of lists) {
    const subscribed = all.filter((it) => [...it.events].some(isClusterEvent));
    for (const [name, rules] of Map.groupBy(subscribed, (it) => it.destination)) {
      const receivers = byDestination.get(name) ?? [];
      // An earlier receiver already has the same destination, targets and address, whichever cluster events it lists.
      if (rules.every((it) => served.has(getReceiverKey(it)))) continue;
      const hasWorkspaceReceiver = receivers[0]?.override === "";
      if (hasWorkspaceReceiver && !rules.some(wantsOwnClusters)) continue;
      for (const rule of rules) if (!rule.suspended) served.add(getReceiverKey(rule));
      const isOnlyForClusters = rules.every((it) => [...it.events].every(isClusterEvent));
      // See `ClusterReceiver.getsAll`. An override that applies without its default gets only the clusters of its apps.
      const getsAll = (override === "" && coversAll) || (isOnlyForClusters && !override.endsWith(aloneSuffix));
      receivers.push({ override, rules, isFirst: receivers.length === 0, getsAll });
      byDestination.set(name, receivers);
    }
  }
  return [...byDestination.values()];
}

/** False for an override that only redirects the events of GitRepos and bundles. Its receiver may not expect cluster events. */
function wantsOwnClusters({ events, levels }: Rule): boolean {
  return [...events].some(isAppEvent) || levels?.at(-1)?.configured?.events !== undefined;
}

/** The rules of the whole workspace under the name "", and then those of each override for some GitRepos. */
function groupRulesByOverride(
  family: Family,
  buildRules: ChainRuleBuilder,
): readonly { override: string; rules: readonly Rule[] }[] {
  const narrow = family.narrow.map((it) => ({
    override: it.identity.name,
    rules: buildRules([...getWorkspaceChain(family), it]),
  }));
  const rules = getWorkspaceChain(family).length === 0 ? [] : buildFamilyRules({ ...family, narrow: [] }, buildRules);
  return [{ override: "", rules }, ...narrow];
}

/** Takes the rules of each destination from the first list that has it, so that no stream has two rules. */
function dedupeByDestination(lists: readonly (readonly Rule[])[]): readonly Rule[] {
  const taken = new Set<string>();
  return lists.flatMap((rules) => {
    const fresh = rules.filter((it) => !taken.has(it.destination));
    for (const { destination } of fresh) taken.add(destination);
    return fresh;
  });
}
