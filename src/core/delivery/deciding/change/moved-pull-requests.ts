import type { PullRequest } from "../../../history/relation.ts";
import { type Visit, isOfSameRef, isReturn } from "../../../history/visits.ts";
import type { Departed } from "../../../message/message.ts";
import type { EventType } from "../../../notification/rule.ts";
import type { Knowledge } from "../knowledge.ts";
import { type Parts, partsIn } from "./parts.ts";
import type { Range, Seen } from "./spans.ts";
import { type Way, wayBack } from "./way-back.ts";
import { traitsOf } from "../../../destination/traits.ts";

/** See the same fields of `Message`. */
export interface MovedPullRequests {
  readonly pullRequests: readonly PullRequest[];
  readonly arrivedPullRequests: readonly PullRequest[];
  readonly departed: Departed;
  /** See `Parts`. */
  readonly untouched: readonly PullRequest[];
}

/** The ends of a range of pull requests. See `Journal.runs`, `Received.pullRequestBase` and `StreamState.origin`. */
interface RolloutRange extends Seen {
  readonly runs: string;
  readonly pullRequestBase: string;
  readonly origin: string;
  readonly visits?: readonly Visit[] | undefined;
  /** Pull requests up to this commit have been told the same, and are left alone (`toldTheSame`). */
  readonly told?: string | undefined;
  readonly isStandingFailure?: boolean;
  readonly event: EventType;
  readonly commit: string;
  /** For GitRepoRolledBack: the newer commit that was rolled back. */
  readonly rolledBackFrom: string;
}

/** The pull requests that an outcome adds or removes, or that wait. Progress and degradation move none. null: not known yet. */
export function movedPullRequests(outcome: RolloutRange, knowledge: Knowledge): MovedPullRequests | null {
  const { rule, event, commit, rolledBackFrom, turns } = outcome;
  const isBack = event === "GitRepoRolledBack";
  const { namesPullRequests, repeatsMessage, keepsRow, keepsRollouts = false } = traitsOf(rule.config.type);
  // Other streams show this stream's row while it is in progress, so they must know early whom it does not concern.
  if (event === "GitRepoDeploying" && keepsRow && knowledge.layout !== undefined) {
    const coming = arrivals(outcome, knowledge);
    return coming && { ...noneMoved, untouched: coming.untouched };
  }
  const isNaming = namingEvents.has(event) || (keepsRollouts && event === "GitRepoDeploying");
  if (!namesPullRequests || !isNaming) return noneMoved;
  const hearsOfLosses = keepsRow || keepsRollouts;
  const isAgain = event === "GitRepoReady" && turns.at(-1)?.came !== undefined;
  const arrive = isAgain ? arrivalsOnWay : arrivals;
  const moved = isBack ? departures({ base: commit, head: rolledBackFrom }, outcome, knowledge) : arrive(outcome, knowledge);
  const arrived = isBack && !repeatsMessage ? arrivedWith(outcome, knowledge) : nobody;
  const departed = isBack || (event === "GitRepoReady" && hearsOfLosses) ? departedWith(outcome, knowledge) : noneDeparted;
  if (moved === null || arrived === null || departed === null) return null;
  const untouched = [...moved.untouched, ...arrived.untouched];
  // A pull request can leave as a copy and arrive as itself, or the other way round.
  const coming = isBack ? arrived.named : moved.named;
  const lost = without(departed.pullRequests, [...moved.named, ...coming]);
  return {
    pullRequests: isBack ? [...without(moved.named, coming), ...lost] : moved.named,
    arrivedPullRequests: arrived.named,
    departed: hearsOfLosses ? { ...departed, pullRequests: lost } : noneDeparted,
    untouched,
  };
}

function without(pullRequests: readonly PullRequest[], others: readonly PullRequest[]): readonly PullRequest[] {
  return pullRequests.filter(({ number }) => others.every((it) => it.number !== number));
}

const nobody: Parts = { named: [], untouched: [] };
const namingEvents: ReadonlySet<EventType> = new Set<EventType>([
  "GitRepoWaiting",
  "GitRepoReady",
  "GitRepoFailed",
  "GitRepoRolledBack",
]);
const noneDeparted: Departed = { commit: "", pullRequests: [] };
export const noneMoved: MovedPullRequests = { pullRequests: [], arrivedPullRequests: [], departed: noneDeparted, untouched: [] };

/**
 * The pull requests that came in with `commit`. A failure counts from the running commit, even if that is not reported yet.
 * Otherwise the range starts after the last commit reported as deployed or, if there is none, with `origin` itself.
 */
export function arrivals(range: Omit<RolloutRange, "rolledBackFrom">, knowledge: Knowledge): Parts | null {
  const { event, runs, pullRequestBase, origin, commit } = range;
  const whole = {
    base: (event === "GitRepoFailed" || event === "GitRepoWaiting") && runs !== "" ? runs : pullRequestBase,
    head: commit,
  };
  // `told` may only shorten the range. After a failed rollback it lies before the start.
  const { told = whole.base } = range;
  const toTold = told === whole.base ? "same" : knowledge.relation(whole.base || origin || told, told);
  if (toTold === "unknownYet") return null;
  // A webhook knows what ran at the start of the range, and has heard of no revert since.
  const isNews = (span: Range, it: PullRequest) =>
    !traitsOf(range.rule.config.type).repeatsMessage || span.base !== whole.base || isMoved(it);
  const lister = (span: Range) => pullRequestsIn(span, origin, knowledge)?.filter((it) => isNews(span, it)) ?? null;
  const question = { ...range, pullRequestsIn: lister };
  if (told === whole.base || toTold === "behind") return partsIn({ ...question, range: whole }, knowledge);
  // The changes that failed before are still a part of the rollout, and may be why it fails again.
  const isBlame = event === "GitRepoFailed" && range.isStandingFailure !== true;
  const before = isBlame ? partsIn({ ...question, range: { ...whole, head: told } }, knowledge) : nobody;
  return before && partsIn({ ...question, range: { ...whole, base: told }, failedBefore: before.named }, knowledge);
}

/** The pull requests of a range that no longer runs. Those that had changed nothing here lose nothing. */
function departures(range: Range, outcome: RolloutRange, knowledge: Knowledge): Parts | null {
  const lister = ({ base, head }: Range) => knowledge.pullRequests(base, head)?.filter(isMoved) ?? null;
  const turns = turnsOnWay(range, outcome, knowledge);
  return turns && partsIn({ ...outcome, range, turns, isReportedAgain: true, pullRequestsIn: lister }, knowledge);
}

/** A journal in which Fleet has gone straight from the start of the range to its end. */
function turnsOnWay(range: Way, { turns }: Seen, knowledge: Knowledge): Seen["turns"] | null {
  const way = wayBack(range, turns, knowledge);
  return way && [{ commit: range.base, outcome: "ran", shows: "" }, ...way];
}

function isMoved({ isBackAtOnce }: PullRequest): boolean {
  return isBackAtOnce !== true;
}

function pullRequestsIn({ base, head: commit }: Range, origin: string, knowledge: Knowledge): readonly PullRequest[] | null {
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
function arrivedWith(outcome: RolloutRange, knowledge: Knowledge): Parts | null {
  const { pullRequestBase, origin, commit } = outcome;
  const since = pullRequestBase || origin;
  const isFirst = since === "" || (pullRequestBase === "" && since === commit);
  const relation = isFirst ? "ahead" : knowledge.relation(since, commit);
  if (relation === "unknownYet") return null;
  return relation === "same" || relation === "behind" ? nobody : arrivalsOnWay(outcome, knowledge);
}

/**
 * The arrivals with a commit that Fleet has had before. Its change now is also the work of the pull requests that leave, so each
 * that arrives is judged by what it changed when it first came.
 */
function arrivalsOnWay(outcome: RolloutRange, knowledge: Knowledge): Parts | null {
  const { pullRequestBase: base, commit: head } = outcome;
  if (base === "") return arrivals(outcome, knowledge);
  const turns = turnsOnWay({ base, head, unseenChange: outcome.turns.at(-1)?.change }, outcome, knowledge);
  return turns && arrivals({ ...outcome, turns, isReportedAgain: true }, knowledge);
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
  const lost = relation === "diverged" ? departures({ base: commit, head: left }, range, knowledge) : nobody;
  if (lost === null) return null;
  // The next release has the original of a backport, and so may change nothing for it.
  const toOriginals = lost.named.map((it) => it.copy && knowledge.relation(it.copy.of, commit));
  if (toOriginals.includes("unknownYet")) return null;
  const pullRequests = lost.named.filter((_, index) => toOriginals[index] !== "same" && toOriginals[index] !== "ahead");
  const isSwitched = !isOfSameRef(visits, left, commit);
  return { commit: left, pullRequests, ...(isSwitched && { isSwitched }) };
}
