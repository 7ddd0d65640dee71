import type { Rule } from "../rule.ts";
import { clusterEvents } from "../schema/destination-events.ts";
import { type Chain, type Family, overrideChains, winningChain, workspaceChain } from "./chains.ts";
import { placedDestinations } from "../schema/placed-destinations.ts";

type RulesOfChain = (chain: Chain) => readonly Rule[];

/** The rules of a GitRepo that all members select. An override that has lost keeps only the destinations that it alone adds. */
export function gitRepoRulesOf(family: Family, rulesOf: RulesOfChain): readonly Rule[] {
  const winning = winningChain(family);
  const losing = overrideChains(family).filter((chain) => chain.some((it) => !winning.includes(it)));
  const taken = new Set(winning.flatMap((it) => placedDestinations(it.spec)).map((it) => it.written.name));
  const added = firstOfEach(losing.map(rulesOf)).filter((it) => !taken.has(it.destination));
  return [...rulesOf(winning), ...added];
}

/**
 * The rules for a namespace's clusters. An override for some GitRepos cannot mute or move the events of clusters. It gets them
 * only if it asks for them in a destination to which the levels above it send none.
 */
export function clusterRulesOf(family: Family, rulesOf: RulesOfChain): readonly Rule[] {
  const narrow = family.narrow.map((it) => rulesOf([...workspaceChain(family), it]));
  const ofWorkspace = gitRepoRulesOf({ ...family, narrow: [] }, rulesOf);
  const lists = [ofWorkspace, ...narrow];
  const chosen = new Set(firstOfEach([...lists.map(askingForClusters), ...lists]));
  return lists.flat().filter((it) => chosen.has(it));
}

/** All rules of the destinations that ask for an event of clusters in some target. */
function askingForClusters(rules: readonly Rule[]): readonly Rule[] {
  const names = new Set(rules.filter(({ events }) => clusterEvents.some((it) => events.has(it))).map((it) => it.destination));
  return rules.filter((it) => names.has(it.destination));
}

/** Takes the rules of each destination from the first list that has it, so that no stream has two rules. */
function firstOfEach(lists: readonly (readonly Rule[])[]): readonly Rule[] {
  const taken = new Set<string>();
  return lists.flatMap((rules) => {
    const fresh = rules.filter((it) => !taken.has(it.destination));
    for (const { destination } of fresh) taken.add(destination);
    return fresh;
  });
}
