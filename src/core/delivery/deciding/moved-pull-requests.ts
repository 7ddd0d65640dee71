import type { PullRequest } from "../../history/relation.ts";
import type { Departed } from "../../message/message.ts";
import type { EventType, Rule } from "../../notification/rule.ts";
import type { Knowledge } from "./knowledge.ts";
import { traitsOf } from "../stream/traits.ts";

/** As `Message` has them. */
export interface MovedPullRequests {
  readonly pullRequests: readonly PullRequest[];
  readonly arrivedPullRequests: readonly PullRequest[];
  readonly departed: Departed;
}

/** What came in and went away, since when. `deployed`, `origin`, `runs`: as `Standing` and `StreamState` have them. */
interface RolloutRange {
  readonly runs: string;
  readonly pullRequestBase: string;
  readonly origin: string;
  readonly rule: Rule;
  readonly event: EventType;
  readonly commit: string;
  /** With GitRepoRolledBack the newer commit that went away. */
  readonly rolledBackFrom: string;
}

/** Which pull requests an outcome brings, and which it takes away; a comment's pending rows and a degradation bring none. null: not known yet. */
export function movedPullRequests(outcome: RolloutRange, knowledge: Knowledge): MovedPullRequests | null {
  const { rule, event, commit, rolledBackFrom } = outcome;
  const isBack = event === "GitRepoRolledBack";
  if (!traitsOf(rule.config.type).namesPullRequests || (!isBack && event !== "GitRepoReady" && event !== "GitRepoFailed"))
    return { pullRequests: [], arrivedPullRequests: [], departed: noneDeparted };
  const pullRequests = isBack ? knowledge.pullRequests(commit, rolledBackFrom) : arrivals(outcome, knowledge);
  const arrivedPullRequests = isBack && !traitsOf(rule.config.type).repeatsMessage ? arrivedWith(outcome, knowledge) : [];
  const departed =
    event === "GitRepoReady" && traitsOf(rule.config.type).keepsRow ? departedWith(outcome, knowledge) : noneDeparted;
  if (pullRequests === null || arrivedPullRequests === null || departed === null) return null;
  return { pullRequests, arrivedPullRequests, departed };
}

const noneDeparted: Departed = { commit: "", pullRequests: [] };

/** A failure is that of what came in since the commit that runs, though nobody was told of that yet; else what came in since the last commit that was told as deployed, or, before any was, with the first one that was seen and since. */
export function arrivals(
  { event, runs, pullRequestBase, origin, commit }: Omit<RolloutRange, "rule" | "rolledBackFrom">,
  knowledge: Knowledge,
): readonly PullRequest[] | null {
  if (event === "GitRepoFailed" && runs !== "") return knowledge.pullRequests(runs, commit);
  if (pullRequestBase !== "") return knowledge.pullRequests(pullRequestBase, commit);
  const first = knowledge.pullRequests("", origin || commit);
  if (origin === "" || origin === commit) return first;
  const relation = knowledge.relation(origin, commit);
  const later = knowledge.pullRequests(origin, commit);
  if (first === null || later === null || relation === "unknownYet") return null;
  if (relation !== "ahead") return later;
  return [...first, ...later.filter(({ number }) => first.every((it) => it.number !== number))];
}

/** A step back from a commit that was never deployed may end at one that is newer than what was: that brings pull requests of its own. */
function arrivedWith(outcome: RolloutRange, knowledge: Knowledge): readonly PullRequest[] | null {
  const { pullRequestBase, origin, commit } = outcome;
  const since = pullRequestBase || origin;
  const isFirst = since === "" || (pullRequestBase === "" && since === commit);
  const relation = isFirst ? "ahead" : knowledge.relation(since, commit);
  if (relation === "unknownYet") return null;
  return relation === "same" || relation === "behind" ? [] : arrivals(outcome, knowledge);
}

/** A commit of another history takes the place of what was deployed: whose comment says "deployed" by that alone is to say so no more. */
function departedWith({ pullRequestBase, commit }: RolloutRange, knowledge: Knowledge): Departed | null {
  if (pullRequestBase === "") return noneDeparted;
  const relation = knowledge.relation(pullRequestBase, commit);
  if (relation === "unknownYet") return null;
  const pullRequests = relation === "diverged" ? knowledge.pullRequests(commit, pullRequestBase) : [];
  return pullRequests === null ? null : { commit: pullRequestBase, pullRequests };
}
