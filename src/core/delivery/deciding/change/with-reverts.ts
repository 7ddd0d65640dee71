import type { PullRequest } from "../../../history/relation.ts";
import type { Revert } from "../../../history/reverts.ts";
import type { Fate, Message } from "../../../message/message.ts";
import type { Rule } from "../../../notification/rule.ts";
import { traitsOf } from "../../../destination/traits.ts";
import type { Journal } from "../../stream/journal.ts";
import type { Knowledge } from "../knowledge.ts";

/** Takes the success from the commits and pull requests that `base`..`runs` has undone. null: not known yet. */
export function withReverts(
  message: Message,
  {
    rule,
    base,
    journal: { runs, turns },
    untouched,
  }: { rule: Rule; base: string; journal: Journal; untouched: readonly PullRequest[] },
  knowledge: Knowledge,
): Message | null {
  const { namesPullRequests, repeatsMessage } = traitsOf(rule.config.type);
  const { event, pullRequests, arrivedPullRequests, fates } = message;
  const hasSuccess =
    event === "GitRepoReady" || arrivedPullRequests !== undefined || fates.some((it) => isSuccess(it) && it.commit !== runs);
  if (!namesPullRequests || !hasSuccess || runs === "") return message;
  if (knowledge.pullRequests(base, runs) === null) return null;
  const named = new Set([...pullRequests.map((it) => it.mergeCommit), ...fates.map((it) => it.commit)]);
  // A pull request that was deployed earlier hears of its revert only from the GitRepos that the revert changes.
  const idle = new Set([
    ...untouched.map((it) => it.mergeCommit),
    ...turns.filter((it) => it.change === "none").map((it) => it.commit),
  ]);
  const isTold = ({ commit, by }: Revert) => named.has(commit) || (message.isUnchanged !== true && !idle.has(by));
  const reverts = (knowledge.reverts?.(base, runs) ?? []).filter(isTold);
  if (reverts.length === 0) return message;
  const undone = new Set(reverts.map((it) => it.commit));
  const isLeft = (it: PullRequest) => !undone.has(it.mergeCommit);
  return {
    ...message,
    pullRequests: pullRequests.filter(isLeft),
    arrivedPullRequests: arrivedPullRequests?.filter(isLeft),
    fates: fates.map((it): Fate => (isSuccess(it) && undone.has(it.commit) ? { ...it, fate: "reverted" } : it)),
    ...(!repeatsMessage && { reverts }),
  };
}

function isSuccess({ fate }: Fate): boolean {
  return fate === "deployed" || fate === "ran";
}
