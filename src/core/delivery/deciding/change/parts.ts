import { hosts } from "../../../destination/hosts.ts";
import type { PullRequest } from "../../../history/relation.ts";
import type { NamedPullRequest } from "../../../message/message.ts";
import { listNames, shortSha } from "../../../message/names.ts";
import type { EventType, Rule } from "../../../notification/rule.ts";
import { traitsOf } from "../../../destination/traits.ts";
import { type SeenCommit, unmarkedSeenCommitsMax } from "../../stream/journal.ts";
import { wouldRemember } from "../../stream/rows.ts";
import type { StreamState } from "../../stream/stream.ts";
import type { Knowledge } from "../knowledge.ts";
import { placing } from "./folders.ts";
import { type Range, type Seen, type Span, isPassedOver, isTold, spansOf } from "./spans.ts";

/*
 * What did a pull request change here? Every destination has its answer from this file.
 *
 * 1. Fleet's ids say whether a commit changed the target (spans.ts). If one pull request came with it, that decides.
 * 2. The ids cannot tell apart pull requests that came in one poll, or that one Job may have cloned together. Their files can
 *    (folders.ts), but only if one plainly belongs to another app while another one explains the change.
 * 3. In any other doubt the pull request is told, with the names of the others.
 *
 * with-reverts.ts then says whether the change still runs.
 */

export interface Parts {
  /** Those that the message names, oldest first. */
  readonly named: readonly NamedPullRequest[];
  /** Those that changed nothing here, whether they are named or not. */
  readonly untouched: readonly PullRequest[];
}

interface Question extends Seen {
  readonly range: Range;
  readonly event: EventType;
  /** True if the rollout's failure is older than its commit. Its text then blames nobody. */
  readonly isStandingFailure?: boolean;
  /** The pull requests before the range that have failed, and have not run since. */
  readonly failedBefore?: readonly NamedPullRequest[];
  /** Lists the pull requests of a part of the range. */
  readonly pullRequestsIn: (range: Range) => readonly PullRequest[] | null;
}

/** What Fleet got at once: its pull requests, and the commits that were pushed without one. */
interface Batch {
  readonly pullRequests: readonly PullRequest[];
  readonly pushed: readonly string[];
}

/** The part that each pull request of a range has in the rollout. null: git history is missing. */
export function partsIn(question: Question, knowledge: Knowledge): Parts | null {
  const { range, rule, event, isStandingFailure = false, failedBefore = [], pullRequestsIn } = question;
  const spans = spansOf(range, question, knowledge);
  const found = spans?.map((span) => ({ span, pullRequests: pullRequestsIn(span) }));
  if (found === undefined || found.some((it) => it.pullRequests === null)) return null;
  const sign = signOf(rule);
  const batches = found.flatMap(({ span, pullRequests }) =>
    batchesOf(pullRequests ?? [], span, question).map((batch) => judged(batch, { change: span.change, sign }, knowledge)),
  );
  // Nothing has happened to a pull request whose revert and return changed nothing together.
  const concerned = batches.flatMap((it) => it.pullRequests).filter((it) => it.isBackAtOnce !== true || it.part !== "none");
  const all = clearedWithCopies(lastOfEach(concerned), sign);
  const { untouched = [], touched = [] } = Object.groupBy(all, (it) => (it.part === "none" ? "untouched" : "touched"));
  const isBlame = event === "GitRepoFailed" && !isStandingFailure && found.some(({ span }) => span.change !== "none");
  // Any change of the rollout may be the cause of its failure, so each hears of the others.
  const changing = lastOfEach([...failedBefore.filter((it) => it.part !== "none"), ...touched]);
  const suspects = { pullRequests: changing, pushed: batches.flatMap((it) => it.pushed) };
  const named = isBlame ? touched.map((it) => withOthers(it, suspects, sign)) : rule.unchanged === "skip" ? touched : all;
  // A webhook stores its whole message, and its list of pull requests names the others anyway.
  const isPlain = traitsOf(rule.config.type).repeatsMessage;
  return { named: isPlain ? named.map((it) => ({ ...it, part: undefined, sharedWith: undefined })) : named, untouched };
}

/** A failure that is older than the commit is still the first word to those that caused it. So each of them hears of the others. */
export function sharingBlame(
  pullRequests: readonly NamedPullRequest[],
  { blamed, rule }: { readonly blamed: readonly string[]; readonly rule: Rule },
): readonly NamedPullRequest[] {
  const suspects = pullRequests.filter((it) => it.part !== "none" && blamed.includes(it.mergeCommit));
  const batch = { pullRequests: suspects, pushed: [] };
  return pullRequests.map((it) => (suspects.length > 1 && suspects.includes(it) ? withOthers(it, batch, signOf(rule)) : it));
}

interface Asked {
  readonly number: number;
  readonly isIn: (commit: string) => boolean;
  /** True if the stream has reported the outcome of a commit that contains the pull request. */
  readonly isReported: boolean;
}

/** What a stream has found earlier. passedOver: the stream names this pull request in no message. */
export function knownPart(stream: StreamState, { number, isIn, isReported }: Asked): NamedPullRequest["part"] | "passedOver" {
  const {
    rule,
    journal: { turns },
    touched,
    untouched,
  } = stream;
  if (rule === null) return undefined;
  if (touched.includes(number)) return "own";
  if (untouched.includes(number)) return rule.unchanged === "skip" ? "passedOver" : "none";
  const since = stream.touchedSince || stream.origin;
  if (isReported && since !== "" && wouldRemember(stream, number) && !isIn(since)) return "passedOver";
  // The journal is short, and loses the order of its commits in a rollback. So it is asked last.
  if (!turns.some((it) => (it.came ?? it).change === "none" || isPassedOver(it, rule))) return undefined;
  const first = turns.find((it) => it.change !== undefined && isIn(it.commit));
  if (first === undefined) return undefined;
  // The oldest remembered commit also contains all pull requests before it, unless Fleet has gone back to one that lacks them.
  if (first === turns[0] && (turns.length >= unmarkedSeenCommitsMax || isIn(turns.at(-1)?.commit ?? ""))) return undefined;
  const { change } = first.came ?? first;
  return isPassedOver({ ...first, change }, rule) ? "passedOver" : partBy(change);
}

export function signOf({ account }: Pick<Rule, "account">): string {
  return hosts[account?.host ?? "github"].pullRequestSign;
}

function partBy(change: Span["change"]): NamedPullRequest["part"] {
  return change && ({ some: "own", none: "none" } as const)[change];
}

/**
 * Cuts the pull requests of a span after each commit whose change Fleet's ids showed apart from the next. A commit that has had
 * its report always ends a batch: a pull request that was told once must be told again.
 */
function batchesOf(pullRequests: readonly PullRequest[], span: Span, { rule, turns }: Seen): Batch[] {
  const isApart = (turn: SeenCommit, next?: SeenCommit) => turn.change !== undefined && next?.mayHaveComeEarlier !== true;
  const isEnd = (it: SeenCommit, index: number) => it.change !== "none" && (isTold(it, rule) || isApart(it, turns[index + 1]));
  // Commits from before the span say nothing about it, also if a revert or a rollback lets their pull requests come again.
  const [base = -1, head = -1] = [span.base, span.head].map((commit) => turns.findIndex((it) => it.commit === commit));
  const start = base < head ? base + 1 : 0;
  const ends = new Set(turns.filter((it, index) => index >= start && isEnd(it, index)).map((it) => it.commit));
  const batches: Batch[] = [];
  let open: PullRequest[] = [];
  for (const [index, it] of pullRequests.entries()) {
    open.push(it);
    if (!ends.has(it.mergeCommit) || pullRequests[index + 1]?.mergeCommit === it.mergeCommit) continue;
    batches.push({ pullRequests: open, pushed: [] });
    open = [];
  }
  const isPushed = span.change === "some" && pullRequests.every((it) => it.mergeCommit !== span.head);
  return [...batches, { pullRequests: open, pushed: isPushed ? [span.head] : [] }];
}

function judged(
  batch: Batch,
  { change, sign }: Pick<Span, "change"> & { sign: string },
  { layout }: Knowledge,
): Batch & { readonly pullRequests: readonly NamedPullRequest[] } {
  const part = partBy(change);
  const byIds = batch.pullRequests.map((it): NamedPullRequest => (part === undefined ? it : { ...it, part }));
  // A cherry-picked original is no further change: it is the change of its copy.
  const merged = byIds.filter((it) => it.copy === undefined);
  if (layout === undefined || part === "none" || merged.length + batch.pushed.length < 2)
    return { ...batch, pullRequests: byIds };
  const place = placing(layout);
  const places = new Map(merged.map((it) => [it, place(it.folders)]));
  const isExplained = [...places.values()].includes("inside");
  const isCleared = (it: PullRequest) => isExplained && places.get(it) === "elsewhere";
  const left = { ...batch, pullRequests: merged.filter((it) => !isCleared(it)) };
  const pullRequests = byIds.map((it): NamedPullRequest => {
    if (isCleared(it)) return { ...it, part: "none" };
    return (places.get(it) ?? "inside") === "inside" ? it : withOthers(it, left, sign);
  });
  return { ...batch, pullRequests };
}

function withOthers(pullRequest: NamedPullRequest, { pullRequests, pushed }: Batch, sign: string): NamedPullRequest {
  const others = pullRequests.filter((it) => it.number !== pullRequest.number && it.copy === undefined);
  // A cherry-picked original does not share anything with the pull request or the commit that brought its copy.
  const names = [...others.map((it) => `${sign}${it.number}`), ...pushed.map(shortSha)].filter(
    (it) => it !== pullRequest.copy?.name,
  );
  return { ...pullRequest, sharedWith: names.length === 0 ? undefined : listNames(names, names.length) };
}

/** A cherry-picked original changed nothing here if the pull request that brought its copy changed nothing. */
function clearedWithCopies(pullRequests: readonly NamedPullRequest[], sign: string): readonly NamedPullRequest[] {
  const cleared = new Set(pullRequests.filter((it) => it.part === "none").map((it) => `${sign}${it.number}`));
  return pullRequests.map((it) => (it.copy !== undefined && cleared.has(it.copy.name) ? { ...it, part: "none" } : it));
}

/** A pull request that a revert of its revert has restored is in two spans. */
function lastOfEach(pullRequests: readonly NamedPullRequest[]): readonly NamedPullRequest[] {
  return [...new Map(pullRequests.map((it) => [it.number, it])).values()];
}
