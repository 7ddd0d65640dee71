import { hosts } from "../../destination/hosts.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { mayAcceptEvent } from "../../message/rule-filter.ts";
import { type EventType, type Rule, hasAppScope } from "../../notification/rule.ts";
import { mayAffectGitRepo } from "../../pull-requests/folders.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { changesNoBundle, mayHaveChanged } from "../../pull-requests/ledger.ts";
import { hasAppEvents, hasOnlyAppEvents } from "../../delivery/stream/reported-apps.ts";

// What a rule reports about pull requests. That depends on its destination, its events and `unchanged`.

/** The events that list pull requests. */
export const pullRequestEvents: readonly EventType[] = [
  "GitRepoWaiting",
  "GitRepoReady",
  "GitRepoFailed",
  "GitRepoDegraded",
  "GitRepoRolledBack",
];

/** Every evaluation needs this result, which costs up to five evaluations of `when`. */
const listingRuleCache = new WeakMap<Rule, boolean>();

export function canListPullRequests(rule: Rule): boolean {
  if (!getDestinationTraits(rule.config.type).namesPullRequests) return false;
  const canList =
    listingRuleCache.get(rule) ?? (hasAppEvents(rule) || pullRequestEvents.some((type) => mayAcceptEvent(rule, { type })));
  listingRuleCache.set(rule, canList);
  return canList;
}

/**
 * True if a pull request gets the outcome of its own bundles: in a comment, a history, a status with `scope: apps`, and for a
 * rule with only app events. Everywhere else it gets the outcome of the whole GitRepo.
 */
export function usesBundleOutcomes(rule: Rule): boolean {
  const { keepsRow, keepsRollouts = false } = getDestinationTraits(rule.config.type);
  return keepsRollouts || hasOnlyAppEvents(rule) || hasAppScope(rule) || (keepsRow && rule.events.has("GitRepoReady"));
}

export function getNumberPrefix({ account }: Pick<Rule, "account">): string {
  return hosts[account?.host ?? "github"].numberPrefix;
}

/** True if the destination shows a state on each pull request, and corrects it. The others get lists with each success. */
export function showsEntryStatus({ config }: Rule): boolean {
  const { marksCommits, keepsRow } = getDestinationTraits(config.type);
  return marksCommits || keepsRow;
}

/** Under `unchanged: skip`, a pull request that changed nothing on the target gets no report. */
export function isEntryWanted({ impact }: Pick<Entry, "impact">, rule: Rule | null): boolean {
  return impact !== "none" || rule?.unchanged !== "skip";
}

/**
 * True if the entry may be shown as in progress. A landing outside the GitRepo's folders counts as a change only until a later
 * commit explains Fleet's ids better (`assignImpacts`). Under `unchanged: skip` it then gets no outcome, so it must not have
 * shown progress.
 */
export function mayShowProgress(entry: Entry, rule: Rule | null): boolean {
  return mayHaveChanged(entry) && (rule?.unchanged !== "skip" || (mayAffectGitRepo(entry.location) && !changesNoBundle(entry)));
}
