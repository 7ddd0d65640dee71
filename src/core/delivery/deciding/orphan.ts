import { limits } from "../../limits.ts";
import type { PullRequest } from "../../history/relation.ts";
import { composeNews } from "../../message/compose-news.ts";
import type { Fate, Message } from "../../message/message.ts";
import { markNameOf } from "../../notification/context-conflicts.ts";
import { type GitHubAccount, areOnOneGitHub } from "../../notification/git-hub-account.ts";
import { closingConfig } from "../../notification/github/git-hub-types.ts";
import type { Rule } from "../../notification/rule.ts";
import { undivided } from "../../notification/target-set.ts";
import type { DeliveryEffect } from "../stream/effect.ts";
import { fateOf } from "./fates.ts";
import type { Knowledge } from "./knowledge.ts";
import { traitsOf } from "../stream/traits.ts";
import { arrivals } from "./moved-pull-requests.ts";
import { takeBackWaiting } from "../stream/queue.ts";
import { deployedBefore, mayBePending, saysSuccess } from "../stream/rollout-history.ts";
import { type DeliveryState, closeStream, markUnsaved } from "../stream/state.ts";
import { isLeftover } from "../stream/leftover-identity.ts";
import { type Orphaned, type StreamState, postponeGivingUp } from "../stream/stream.ts";
import { possiblePositions } from "../stream/receiver-position.ts";

/**
 * Nothing feeds the stream any more. Where its GitRepo has moved to another shard, that one goes on with it. Else what it left pending on GitHub is closed ("No longer reported", "GitRepo deleted before this
 * commit was deployed"): a commit that nobody reports on must not wait for ever. Telling it again is harmless, and needed while that waits for history (`isHeld`).
 */
export function orphan(state: DeliveryState, { stream, reason, knowledge = nothingKnown }: Left, now: number): void {
  // Whoever feeds it again waits anew for what history does not tell yet.
  stream.awaitsHistorySinceMs = Infinity;
  if (stream.orphanedFor !== reason) {
    stream.orphanedFor = reason;
    state.orphans.add(stream);
    stream.orphanedMs = now;
    stream.conditionError = "";
    // The shard that has the GitRepo now waits for this word.
    markUnsaved(state, stream, { isUrgent: reason === "moved", now });
  }
  const { marksCommits, keepsRow } = traitsOf(stream.destinationType);
  if (reason === "moved" || !(marksCommits || keepsRow)) return;
  if (marksCommits && (stream.rule === null || marksElsewhere(stream, stream.rule)))
    stream.rule = closingRule(stream, accountFor(stream));
  if (stream.queue.some((it) => it.event === "GitRepoRemoved")) return;
  if (marksCommits) takeBackWaiting(stream);
  const fates = marksCommits ? closingFates({ stream, reason, knowledge }) : [];
  const pullRequests = keepsRow ? leftPullRequests({ stream, reason, knowledge }) : [];
  if (fates === null || pullRequests === null) {
    stream.awaitsHistorySinceMs = now;
    return;
  }
  if (fates.length === 0 && pullRequests.length === 0) return;
  stream.queue.push(closingMessage(stream, { fates, pullRequests }, now));
  state.active.add(stream);
}

interface Left {
  readonly stream: StreamState;
  readonly reason: Orphaned;
  /** Asked of what ends because its GitRepo, or its last cluster, is gone. */
  readonly knowledge?: Knowledge;
}

const nothingKnown: Knowledge = { relation: () => "unknownEver", pullRequests: () => [] };

/** Nothing of the GitRepo is deployed there any more. */
function isGone(reason: Orphaned): boolean {
  return reason === "removed" || reason === "vacant";
}

/** What ran, itself or in a newer commit, and nobody could be told of that before its GitRepo was deleted, ran all the same. null: not known yet. */
function closingFates({ stream, reason, knowledge }: Required<Left>): readonly Fate[] | null {
  const { history, destinationType } = stream;
  const open = mayBePending(history);
  const isLeft = isGone(reason) && traitsOf(destinationType).showsEnvironment;
  const active = isLeft ? history.turns.filter((it) => it.shows !== "deployed" && saysSuccess(it)).slice(-1) : [];
  const fates = open.map(({ commit, ...turn }): { commit: string; fate: Fate["fate"] | "unknownYet" } => {
    if (reason !== "removed") return { commit, fate: "unreported" };
    const fate = fateOf({ commit, ...turn }, history, (base, head) => knowledge.relation(base, head));
    if (fate === "unknownYet") return { commit, fate };
    const hasRun = fate === "deployed" || fate === "ran";
    return { commit, fate: !hasRun ? "removed" : isLeft ? "gone" : "ran" };
  });
  const known = fates.filter((it): it is Fate => it.fate !== "unknownYet");
  return known.length < fates.length ? null : [...active.map(({ commit }): Fate => ({ commit, fate: "gone" })), ...known];
}

/** Whose comments say that it is deployed, or on its way: those that came in with what was told last. null: not known yet. */
function leftPullRequests({ stream, reason, knowledge }: Required<Left>): readonly PullRequest[] | null {
  const { acknowledged, row, rule, pullRequestBase, origin, history } = stream;
  if (!isGone(reason) || acknowledged === null || row === null || row.state === "removed" || rule === null) return [];
  const since = { runs: "", pullRequestBase: deployedBefore(history, pullRequestBase), origin };
  return arrivals({ ...since, event: "GitRepoReady", commit: acknowledged.commit }, knowledge);
}

/** What the stream left pending is closed once history tells whether that ran. */
export function closingWaits({ orphanedFor, awaitsHistorySinceMs }: StreamState): boolean {
  return orphanedFor !== "" && awaitsHistorySinceMs !== Infinity;
}

/** Something feeds the stream again, or is about to. */
export function resume(state: DeliveryState, stream: StreamState, now: number): void {
  if (stream.orphanedFor === "") return;
  stream.orphanedFor = "";
  state.orphans.delete(stream);
  stream.orphanedMs = 0;
  postponeGivingUp(stream, now);
  markUnsaved(state, stream, { isUrgent: false, now });
}

/** True where a rule marks commits by another type, or under another name, than the stream did last. */
export function marksElsewhere({ identity, destinationType, markName }: StreamState, rule: Rule): boolean {
  const gitRepo = { namespace: identity.gitRepoNamespace, name: identity.gitRepoName, branch: "", revision: "" };
  return destinationType !== rule.config.type || (markName !== "" && markName !== markNameOf(rule, gitRepo));
}

/**
 * The stream's GitRepo is gone: what it still says, it says by this rule. What was decided before anybody knew of that may still be said; but
 * where nobody fed the stream at the end (it was muted, or no process ran), what waits under `latest` need not be how it ended.
 */
export function setFinalRule(rule: Rule | null, stream: StreamState): void {
  const isLastWord = stream.orphanedFor === "removed" || (stream.orphanedFor === "" && stream.rule !== null);
  stream.rule = rule;
  if (!isLastWord && rule?.order === "latest") takeBackWaiting(stream);
}

/**
 * Forgets orphans whose time has come: a removed GitRepo's, and leftovers, once nothing is pending, others after a day. What cannot be told for
 * three days is given up, and that is told. `isAnothers`: its GitRepo is another shard's, and may come back. A commit that was
 * closed as deleted is remembered for a day: where its GitRepo is made anew and deploys it, its status says so.
 */
export function sweepOrphans(
  state: DeliveryState,
  isInAnotherShard: (stream: StreamState) => boolean,
  now: number,
): DeliveryEffect[] {
  const effects: DeliveryEffect[] = [];
  for (const stream of state.orphans) {
    if (isKept(stream) || stream.head.phase === "sending" || (stream.orphanedFor === "moved" && isInAnotherShard(stream)))
      continue;
    const isDone = isLeftover(stream.identity) ? isClosed(stream) : stream.orphanedFor === "removed" && isSaid(stream);
    const isTold = isStillTold(stream);
    if (!isDone && now - stream.orphanedMs < (isTold ? limits.giveUpMs : limits.orphanKeptMs)) continue;
    // One that begins anew under its name begins at the clock's second (queue.ts, `nextSequence`), and must not give the same places again.
    if (stream.sequence >= Math.floor(now / 1_000)) continue;
    if (isTold) effects.push(...abandon(stream));
    closeStream(state, stream, now);
  }
  return effects;
}

/** Its GitRepo and its rule are there, and may feed it again: such streams are bounded by these, and what waits is given up as ever (learn.ts). */
function isKept({ orphanedFor, identity }: StreamState): boolean {
  return orphanedFor === "muted" || orphanedFor === "suspended" || (orphanedFor === "vacant" && identity.subject === "");
}

/** After a restart what is pending is known before the message that closes it is made. */
function isClosed(stream: StreamState): boolean {
  return stream.queue.length === 0 && mayBePending(stream.history).length === 0;
}

/** It is a last word, or closes what is pending: that is tried, though nothing follows it. What nobody is to hear any more is only kept. */
function isStillTold(stream: StreamState): boolean {
  const { queue, orphanedFor, destinationType } = stream;
  const isLastWord = orphanedFor === "removed" || orphanedFor === "vacant";
  return (
    (queue.length > 0 || closingWaits(stream)) &&
    (isLastWord || (orphanedFor === "unreported" && traitsOf(destinationType).marksCommits))
  );
}

function abandon({ key, rule, queue, destinationType, lastError: reason }: StreamState): DeliveryEffect[] {
  // Nobody tried to tell what was suspended.
  if (rule === null || (rule.suspended && !traitsOf(destinationType).marksCommits)) return [];
  return queue.map((message) => ({ kind: "note", note: { kind: "abandoned", stream: key, message, rule, reason } }));
}

function isSaid(stream: StreamState): boolean {
  const { queue, acknowledged, destinationType } = stream;
  const { marksCommits, keepsRow } = traitsOf(destinationType);
  const hasClosed = acknowledged?.event === "GitRepoRemoved" && (marksCommits || keepsRow);
  return queue.length === 0 && !hasClosed && !closingWaits(stream);
}

/** Who writes for the destination now, where that speaks to the same GitHub: a token that was replaced is turned away. */
function accountFor({ rule, account }: StreamState): GitHubAccount | null {
  const isReplaced = rule !== null && rule.config.type !== "webhook" && areOnOneGitHub([rule.account, account]);
  return isReplaced ? rule.account : account;
}

/** After a restart the rule is gone with its Notification, or says another place: closing needs no more than the type of what is to be closed. */
function closingRule(
  { identity: { notification, destination, target }, destinationType, markName }: StreamState,
  account: GitHubAccount | null,
): Rule {
  if (destinationType === "" || destinationType === "webhook") throw new Error(`"${destinationType}" marks no commits to close`);
  const standards = {
    timing: { settleMs: 0, errorGraceMs: 0, notReadyDeadlineMs: 0, maxHoldMs: 0 },
    modified: "failure",
  } as const;
  return {
    notification,
    generation: 0,
    creationMs: 0,
    destination,
    target,
    targets: undivided(standards),
    events: new Set(["GitRepoRemoved"]),
    when: null,
    order: "latest",
    ...standards,
    suspended: false,
    config: closingConfig(destinationType, markName),
    account,
  };
}

function closingMessage(stream: StreamState, moved: Pick<Message, "fates" | "pullRequests">, now: number): Message {
  const { commit = "", epoch = 0, rolledBackFrom = "" } = possiblePositions(stream).at(-1) ?? {};
  const { gitRepoNamespace: namespace, gitRepoName: name, target } = stream.identity;
  const gitRepo = { uid: stream.gitRepoUid, namespace, name, repo: stream.repo, branch: "", revision: "" };
  const key = { gitRepoUid: gitRepo.uid, commit, generation: 0, forceSyncGeneration: 0 };
  const message = composeNews({ event: "GitRepoRemoved", target, gitRepo, key, startedMs: 0, failure: "" }, now);
  // A step back that has not ended is still to be told of, where the GitRepo is reported on again.
  return { ...message, epoch, previousCommit: commit, rolledBackFrom, ...moved };
}
