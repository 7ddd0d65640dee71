import type { MergedRange } from "../../../history/originals.ts";
import type { PullRequest } from "../../../history/relation.ts";
import type { Revert } from "../../../history/reverts.ts";
import type { Fate, Message } from "../../../message/message.ts";
import { shortSha } from "../../../message/names.ts";
import type { Rule } from "../../../notification/rule.ts";
import { traitsOf } from "../../../destination/traits.ts";
import type { Journal } from "../../stream/journal.ts";
import type { Knowledge } from "../knowledge.ts";
import { placing } from "./folders.ts";
import { wayBack } from "./way-back.ts";

// Does a pull request's change still run? Git says that every later commit contains it, so only its reverts tell.

interface Reading {
  readonly rule: Rule;
  /** The commit after which the message's range begins. */
  readonly base: string;
  readonly journal: Journal;
  /** See `Parts`. */
  readonly untouched: readonly PullRequest[];
}

/** Takes the success from the commits and pull requests that are undone, and gives it back after a rollback. null: not known yet. */
export function withReverts(message: Message, reading: Reading, knowledge: Knowledge): Message | null {
  if (!traitsOf(reading.rule.config.type).namesPullRequests) return message;
  const undone = withUndone(message, reading, knowledge);
  return undone?.event === "GitRepoRolledBack" ? withRevertsRolledBack(undone, reading, knowledge) : undone;
}

function withUndone(message: Message, reading: Reading, knowledge: Knowledge): Message | null {
  const { rule, base, journal } = reading;
  const { event, pullRequests, arrivedPullRequests, fates } = message;
  const { repeatsMessage, keepsRow, keepsRollouts } = traitsOf(rule.config.type);
  // A revert may run although its rollout fails or waits. The reverted pull request's row must not stay green meanwhile.
  const isUnfinished = event === "GitRepoFailed" || event === "GitRepoWaiting" || (keepsRollouts && event === "GitRepoDeploying");
  const head = (keepsRow || keepsRollouts) && isUnfinished ? message.commit : journal.runs;
  const hasSuccess =
    event === "GitRepoReady" || arrivedPullRequests !== undefined || fates.some((it) => isSuccess(it) && it.commit !== head);
  if (head === "" || (head === journal.runs && !hasSuccess)) return message;
  const merged = knowledge.pullRequests(base, head);
  if (merged === null) return null;
  const named = new Set([...pullRequests.map((it) => it.mergeCommit), ...fates.map((it) => it.commit)]);
  const inRange = journal.turns.slice(journal.turns.findIndex((it) => it.commit === base) + 1);
  const changes = changesHere(inRange, reading.untouched, pullRequests);
  // A chain of reverts is named by its last one. That may have changed nothing, because it came together with the one before.
  const { layout } = knowledge;
  const isHere = (it: Revert) => changes(it) || (layout !== undefined && placing(layout)(it.pullRequest?.folders) === "inside");
  // A pull request that was deployed earlier hears of its revert only from the GitRepos that the revert changes.
  const isTold = (it: Revert) => named.has(it.commit) || (message.isUnchanged !== true && isHere(it));
  const reverts = (knowledge.reverts?.(base, head) ?? []).filter(isTold);
  // The message has its pull requests from parts of the range, which do not know the later reverts.
  const inPart = new Map(merged.map((it) => [it.number, it.revertedInPartBy]));
  const marked = pullRequests.map((it) =>
    it.revertedInPartBy === inPart.get(it.number) ? it : { ...it, revertedInPartBy: inPart.get(it.number) },
  );
  if (reverts.length === 0) return { ...message, pullRequests: marked };
  const undone = new Set(reverts.map((it) => it.commit));
  const isLeft = (it: PullRequest) => !undone.has(it.mergeCommit);
  const isBystander = bystanderTest(message, { pullRequests: merged, reverts }, knowledge);
  const told = reverts.map(({ pullRequest, isRepeated: _isRepeated, ...it }) =>
    pullRequest === undefined || isBystander(pullRequest) ? it : { ...it, pullRequest: withoutFolders(pullRequest) },
  );
  return {
    ...message,
    pullRequests: marked.filter(isLeft),
    arrivedPullRequests: arrivedPullRequests?.filter(isLeft),
    fates: fates.map((it): Fate => (isSuccess(it) && undone.has(it.commit) ? { ...it, fate: "reverted" } : it)),
    ...(!repeatsMessage && { reverts: told }),
  };
}

/**
 * Returns a test for a reverted pull request that belongs to another app. As in parts.ts, its files clear it only while other files
 * explain the rollout. One that the message names may have been told of a failure or a wait, and must hear how that ended.
 */
function bystanderTest(message: Message, range: MergedRange, { layout }: Knowledge): (pullRequest: PullRequest) => boolean {
  if (layout === undefined) return () => false;
  const place = placing(layout);
  const all = [...range.pullRequests, ...range.reverts.map((it) => it.pullRequest)];
  const isExplained = message.isUnchanged === true || all.some((it) => place(it?.folders) === "inside");
  const named = new Set([...message.pullRequests, ...(message.arrivedPullRequests ?? [])].map((it) => it.number));
  return ({ number, folders }) => isExplained && !named.has(number) && place(folders) === "elsewhere";
}

/** A rollback to before a revert brings back what that had undone, and takes away what it had restored. */
function withRevertsRolledBack(message: Message, reading: Reading, knowledge: Knowledge): Message | null {
  const { commit, rolledBackTo, pullRequests, arrivedPullRequests = [], reverts = [] } = message;
  if (traitsOf(reading.rule.config.type).repeatsMessage) return message;
  const merged = knowledge.pullRequests(rolledBackTo, commit);
  const way = wayBack({ base: rolledBackTo, head: commit }, reading.journal.turns, knowledge);
  if (merged === null || way === null) return null;
  const isHere = changesHere(way, reading.untouched, pullRequests);
  const gone = (knowledge.reverts?.(rolledBackTo, commit) ?? []).filter((it) => it.isRepeated !== true && isHere(it));
  if (gone.length === 0) return message;
  const isBystander = bystanderTest(message, { pullRequests: merged, reverts: gone }, knowledge);
  const restored = gone.flatMap((it) => it.pullRequest ?? []).filter((it) => !isBystander(it));
  const all = [...restored, ...pullRequests];
  const relations = new Map(all.map((it) => [it, knowledge.relation(it.mergeCommit, rolledBackTo)]));
  if ([...relations.values()].includes("unknownYet")) return null;
  const isOlder = (it: PullRequest) => relations.get(it) === "same" || relations.get(it) === "ahead";
  const byName = `the rollback to ${shortSha(rolledBackTo)}`;
  const undoneAgain = pullRequests
    .filter(isOlder)
    .map((it) => ({ commit: it.mergeCommit, by: rolledBackTo, byName, pullRequest: it }));
  const back = restored.filter(isOlder).map(withoutFolders);
  const marked = traitsOf(reading.rule.config.type).marksCommits ? back : [];
  return {
    ...message,
    fates: [...message.fates, ...marked.map((it): Fate => ({ commit: it.mergeCommit, fate: "deployed", isRevised: true }))],
    pullRequests: pullRequests.filter((it) => !isOlder(it)),
    arrivedPullRequests: [...arrivedPullRequests, ...back],
    reverts: [...reverts, ...undoneAgain],
  };
}

/** Returns a test that is false for a revert that is known to have changed nothing here. */
function changesHere(
  turns: Journal["turns"],
  untouched: Reading["untouched"],
  named: Message["pullRequests"],
): (revert: Revert) => boolean {
  const unchanged = turns.filter((it) => it.change === "none").map((it) => it.commit);
  if (unchanged.length > 0 && unchanged.length === turns.length) return () => false;
  const idle = new Set([...untouched.map((it) => it.mergeCommit), ...unchanged]);
  // A promotion by fast-forward has the same last commit as the last pull request that it carries.
  for (const it of named) if (it.part === "own") idle.delete(it.mergeCommit);
  return ({ by }) => !idle.has(by);
}

function withoutFolders(pullRequest: PullRequest): PullRequest {
  return { ...pullRequest, folders: undefined };
}

function isSuccess({ fate }: Fate): boolean {
  return fate === "deployed" || fate === "ran";
}
