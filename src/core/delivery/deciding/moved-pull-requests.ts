import type { PullRequest } from "../../history/relation.ts";
import { type Visit, isOfSameRef, isReturn } from "../../history/visits.ts";
import type { Departed } from "../../message/message.ts";
import type { EventType, Rule } from "../../notification/rule.ts";
import type { Knowledge } from "./knowledge.ts";
import { type Span, reportedSpans } from "./own-change.ts";
import type { SeenCommit } from "../stream/journal.ts";
import { traitsOf } from "../../destination/traits.ts";

/** See the same fields of `Message`. */
export interface MovedPullRequests {
  readonly pullRequests: readonly PullRequest[];
  readonly arrivedPullRequests: readonly PullRequest[];
  readonly departed: Departed;
}

/** The ends of a range of pull requests. See `Journal.runs`, `Standing.pullRequestBase` and `StreamState.origin`. */
interface RolloutRange {
  readonly runs: string;
  readonly pullRequestBase: string;
  readonly origin: string;
  readonly turns: readonly SeenCommit[];
  readonly visits?: readonly Visit[] | undefined;
  /** Pull requests up to this commit have been told the same, and are left alone (`toldTheSame`). */
  readonly told?: string | undefined;
  readonly rule: Rule;
  readonly event: EventType;
  readonly commit: string;
  /** For GitRepoRolledBack: the newer commit that was rolled back. */
  readonly rolledBackFrom: string;
}

/** The pull requests that an outcome adds or removes, or that wait. Progress and degradation move none. null: not known yet. */
export function movedPullRequests(outcome: RolloutRange, knowledge: Knowledge): MovedPullRequests | null {
  const { rule, event, commit, rolledBackFrom } = outcome;
  const isBack = event === "GitRepoRolledBack";
  if (!traitsOf(rule.config.type).namesPullRequests || !namingEvents.has(event)) return noneMoved;
  const pullRequests = isBack ? knowledge.pullRequests(commit, rolledBackFrom) : arrivals(outcome, knowledge);
  const arrivedPullRequests = isBack && !traitsOf(rule.config.type).repeatsMessage ? arrivedWith(outcome, knowledge) : [];
  const { keepsRow } = traitsOf(rule.config.type);
  const departed = isBack || (event === "GitRepoReady" && keepsRow) ? departedWith(outcome, knowledge) : noneDeparted;
  if (pullRequests === null || arrivedPullRequests === null || departed === null) return null;
  if (!isBack) return { pullRequests, arrivedPullRequests, departed };
  const others = departed.pullRequests.filter(({ number }) => pullRequests.every((it) => it.number !== number));
  return {
    pullRequests: [...pullRequests, ...others],
    arrivedPullRequests,
    departed: keepsRow ? { ...departed, pullRequests: others } : noneDeparted,
  };
}

const namingEvents: ReadonlySet<EventType> = new Set<EventType>([
  "GitRepoWaiting",
  "GitRepoReady",
  "GitRepoFailed",
  "GitRepoRolledBack",
]);
const noneDeparted: Departed = { commit: "", pullRequests: [] };
export const noneMoved: MovedPullRequests = { pullRequests: [], arrivedPullRequests: [], departed: noneDeparted };

/**
 * The pull requests that came in with `commit`. A failure counts from the running commit, even if that is not reported yet.
 * Otherwise the range starts after the last commit reported as deployed or, if there is none, with `origin` itself.
 */
export function arrivals(range: Omit<RolloutRange, "rolledBackFrom">, knowledge: Knowledge): readonly PullRequest[] | null {
  const { event, runs, pullRequestBase, origin, commit } = range;
  const whole = {
    base: (event === "GitRepoFailed" || event === "GitRepoWaiting") && runs !== "" ? runs : pullRequestBase,
    head: commit,
  };
  // `told` may only shorten the range. After a failed rollback it lies before the start.
  const { told = whole.base } = range;
  const toTold = told === whole.base ? "same" : knowledge.relation(whole.base || origin || told, told);
  if (toTold === "unknownYet") return null;
  const spans = reportedSpans({ ...whole, base: toTold === "behind" ? whole.base : told }, range);
  const ends = spans.flatMap(({ base, head }) => [base, head]).filter((it) => it !== whole.base && it !== commit);
  const relations = ends.map((it) => knowledge.relation(it, commit));
  if (relations.includes("unknownYet")) return null;
  // After a rollback or a force-push, the commits that Fleet showed do not divide the range.
  const parts = relations.every((it) => it === "ahead") ? spans : [whole];
  const found = parts.map((span) => pullRequestsIn(span, origin, knowledge));
  return found.every((it) => it !== null) ? found.flat() : null;
}

function pullRequestsIn({ base, head: commit }: Span, origin: string, knowledge: Knowledge): readonly PullRequest[] | null {
  if (base !== "") return knowledge.pullRequests(base, commit);
  const first = knowledge.pullRequests("", origin || commit);
  if (origin === "" || origin === commit) return first;
  const relation = knowledge.relation(origin, commit);
  const later = knowledge.pullRequests(origin, commit);
  if (first === null || later === null || relation === "unknownYet") return null;
  if (relation !== "ahead") return later;
  return [...first, ...later.filter(({ number }) => first.every((it) => it.number !== number))];
}

/** A rollback from a commit that never ran may end at a commit newer than the deployed one, and so add pull requests. */
function arrivedWith(outcome: RolloutRange, knowledge: Knowledge): readonly PullRequest[] | null {
  const { pullRequestBase, origin, commit } = outcome;
  const since = pullRequestBase || origin;
  const isFirst = since === "" || (pullRequestBase === "" && since === commit);
  const relation = isFirst ? "ahead" : knowledge.relation(since, commit);
  if (relation === "unknownYet") return null;
  return relation === "same" || relation === "behind" ? [] : arrivals(outcome, knowledge);
}

/**
 * The pull requests lost when a diverged commit replaces the deployed one. Their comments must stop saying "deployed". A rollback
 * loses some too if it comes from a commit that never ran, on another branch than the deployed one.
 */
function departedWith(range: RolloutRange, knowledge: Knowledge): Departed | null {
  const { event, runs, pullRequestBase, commit, rolledBackFrom, visits } = range;
  const isBack = event === "GitRepoRolledBack";
  // A rollback may have moved the base back already (`rewindPullRequestBase`).
  const left = isBack && isReturn(visits, runs, commit) ? runs : pullRequestBase;
  if (left === "" || left === commit) return noneDeparted;
  const relation = knowledge.relation(left, isBack ? rolledBackFrom : commit);
  if (relation === "unknownYet") return null;
  const pullRequests = relation === "diverged" ? knowledge.pullRequests(commit, left) : [];
  const isSwitched = !isOfSameRef(visits, left, commit);
  return pullRequests === null ? null : { commit: left, pullRequests, ...(isSwitched && { isSwitched }) };
}
