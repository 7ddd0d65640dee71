import { limits } from "../../limits.ts";
import type { PullRequest } from "../../git/relation.ts";
import { composeEventMessage } from "../../message/compose-event.ts";
import type { CommitResult, Message } from "../../message/message.ts";
import { getRuleMarkName } from "../../notification/resolving/context-conflicts.ts";
import { type HostAccount, areOnOneHost } from "../../destination/account.ts";
import { buildClosingConfig, isOnHost, isHostKind } from "../../destination/kinds.ts";
import { type Rule, hasAppScope } from "../../notification/rule.ts";
import { buildSingleTargetSet } from "../../notification/resolving/target-set.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { getReplacedCommitResult } from "./commit-results.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import { dropDeniedMarks, wasAlwaysDenied } from "./denied-marks.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { isEntryAbsent, isEntrySuccessful, isEntryOpen, mayHaveChanged } from "../../pull-requests/ledger.ts";
import { isEntryWanted } from "../changes/pull-request-rules.ts";
import { resolvePullRequests } from "../changes/pull-request-updates.ts";
import { withdrawWaitingMessages, appendUnnumbered } from "../../delivery/stream/queue.ts";
import { type SeenCommit, listOpenCommits, showsSuccess } from "../../delivery/stream/journal.ts";
import { type DeliveryState, closeStream, markUnsaved } from "../../delivery/stream/state.ts";
import { isCleanupStream } from "../../delivery/stream/cleanup-identity.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { listPossiblePositions } from "../../delivery/stream/receiver-position.ts";
import { type OrphanReason, markOrphaned } from "../../delivery/stream/orphan-state.ts";
import { stopWaitingForHost, setConditionError, startWaitingForGit } from "../../delivery/stream/blockers.ts";
import { setOrphanRule } from "../../delivery/stream/attachment.ts";
import { addRemovedBundles } from "../changes/since-last-run.ts";
import { setHostPages } from "../../message/links/commit-urls.ts";
import { isRemovalRow } from "../../delivery/stream/rows.ts";

// An orphan is a stream that has lost its GitRepo or its rule (see `OrphanReason`). For example, a GitRepo is deleted while its
// commit is pending. The orphan sends one closing message, which ends that status, and `sweepOrphans` deletes it later.

/** The streams of a deleted Notification are kept this long, under its name. */
export const orphanKeptMs = 86_400_000;

/**
 * Makes the stream an orphan, and closes its pending marks ("No longer reported", "GitRepo deleted before this commit was
 * deployed"), so that no commit stays pending forever. A moved stream closes nothing: another shard continues it. The call is
 * idempotent, and must be repeated while `awaitsGitToClose` is true.
 */
export function orphanStream(state: DeliveryState, { stream, reason, graph = emptyGraph }: OrphanOptions, now: number): void {
  // If the stream resumes, its wait for git history starts again.
  stopWaitingForHost(stream);
  if (stream.orphanedFor !== reason) {
    markOrphaned(stream, reason, now);
    setConditionError(stream, "");
    // The GitRepo's new shard waits for this write.
    markUnsaved(state, stream, { isUrgent: reason === "moved", now });
  }
  const { marksCommits, keepsRow } = getDestinationTraits(stream.destinationType);
  if (reason === "moved" || !(marksCommits || keepsRow)) return;
  if (marksCommits && (stream.rule === null || hasMarkLocationChanged(stream, stream.rule)))
    setOrphanRule(stream, buildClosingRule(stream, selectAccount(stream)));
  const hasDroppedMarks = marksCommits && reason === "unreported" && dropDeniedMarks(stream);
  if (hasDroppedMarks) markUnsaved(state, stream, { isUrgent: false, now });
  // A closing message that is already queued is enough, unless some of its marks have just been dropped.
  else if (stream.queue.some((it) => it.event === "GitRepoRemoved")) return;
  if (marksCommits) withdrawWaitingMessages(stream);
  const commitResults = marksCommits ? getClosingResults({ stream, reason, graph }) : [];
  const pullRequests = keepsRow ? listPullRequestsToClose({ stream, reason, graph }) : [];
  if (commitResults === null || pullRequests === null) {
    startWaitingForGit(stream, now);
    return;
  }
  if (commitResults.length === 0 && pullRequests.length === 0) return;
  appendUnnumbered(stream, buildClosingMessage(stream, { commitResults, pullRequests }, now));
  state.active.add(stream);
}

interface OrphanOptions {
  readonly stream: StreamState;
  readonly reason: OrphanReason;
  /** Used only if the GitRepo, or its last cluster, is gone. */
  readonly graph?: CommitGraph;
}

const emptyGraph: CommitGraph = {
  relation: () => "unknownEver",
  landings: () => "unknownEver",
  pullRequest: () => "unknownEver",
};

/** True if the GitRepo no longer deploys anything to the target. */
function isGone(reason: OrphanReason | ""): boolean {
  return reason === "removed" || reason === "vacant";
}

/**
 * The results that close the marks; null: not known yet. If the GitRepo was deleted, the mark of a commit that ran still shows
 * that, even if it ran only within a newer commit.
 */
function getClosingResults({ stream, reason, graph }: Required<OrphanOptions>): readonly CommitResult[] | null {
  const { journal, destinationType } = stream;
  const open = listOpenCommits(journal);
  const deactivates = isGone(reason) && getDestinationTraits(destinationType).showsEnvironment;
  // A host that shows environments has the last success as its active deployment, which has now ended.
  const active = deactivates ? journal.commits.filter((it) => it.shows !== "deployed" && showsSuccess(it)).slice(-1) : [];
  const getResult = (seenCommit: SeenCommit): CommitResult["result"] | "unknownYet" => {
    if (reason !== "removed") return "unreported";
    // The copy has no index in the journal, so `getContainedCommitResult` returns "ran" even if the running commit fails now.
    const result = getReplacedCommitResult({ ...seenCommit }, journal, graph.relation);
    if (result === "unknownYet") return result;
    if (result !== "deployed" && result !== "ran") return "removed";
    return deactivates ? "gone" : "ran";
  };
  const commitResults = open.map((it) => ({ commit: it.commit, result: getResult(it) }));
  // A per-app status may be pending on a commit that Fleet skipped, which is not in the journal.
  const appEntries = stream.rule !== null && hasAppScope(stream.rule) ? stream.ledger.entries : [];
  for (const { commit, state } of appEntries)
    if (state.status === "open" && journal.commits.every((it) => it.commit !== commit))
      commitResults.push({ commit, result: reason === "removed" ? "removed" : "unreported" });
  const known = commitResults.filter((it): it is CommitResult => it.result !== "unknownYet");
  return known.length < commitResults.length
    ? null
    : [...active.map(({ commit }): CommitResult => ({ commit, result: "gone" })), ...known];
}

/** The pull requests of the last reported commit, whose comments still show deployed or in progress. null: not known yet. */
function listPullRequestsToClose({ stream, reason, graph }: Required<OrphanOptions>): readonly PullRequest[] | null {
  const { acknowledged, row, rule, ledger } = stream;
  if (!isGone(reason) || acknowledged === null || row === null || row.state === "removed" || rule === null) return [];
  // The pull request that emptied the target shows the removal already, and earlier pull requests keep their rows.
  if (isRemovalRow(row)) return [];
  if (row.previewOf !== undefined) return [row.previewOf];
  const shown = ledger.entries.filter((it) => {
    if (isEntryAbsent(it) || it.isFilteredOut === true || !isEntryWanted(it, rule)) return false;
    return isEntryOpen(it.state) ? mayHaveChanged(it) : isEntrySuccessful(it.state) && it.state.commit === acknowledged.commit;
  });
  return resolvePullRequests(shown, graph)?.map(({ state: _state, ...it }) => it) ?? null;
}

/** True while an orphan needs the result of a git query before it can close its marks or comment rows. */
export function awaitsGitToClose({ orphanedFor, awaitsGitSinceMs }: StreamState): boolean {
  return orphanedFor !== "" && awaitsGitSinceMs !== Infinity;
}

/** True if the rule's destination type or mark name differs from the one that the stream used last. */
export function hasMarkLocationChanged({ identity, destinationType, markName }: StreamState, rule: Rule): boolean {
  const gitRepo = { namespace: identity.gitRepoNamespace, name: identity.gitRepoName, branch: "", revision: "" };
  return destinationType !== rule.config.type || (markName !== "" && markName !== getRuleMarkName(rule, gitRepo));
}

/**
 * Sets the rule for the last messages about a deleted GitRepo. Messages decided before the deletion may still be sent. But under
 * `latest` they are withdrawn if the stream missed the deletion (it was muted, or no process ran): they may be outdated.
 */
export function setFinalRule(rule: Rule | null, stream: StreamState): void {
  const sendsFinalMessage = stream.orphanedFor === "removed" || (stream.orphanedFor === "" && stream.rule !== null);
  setOrphanRule(stream, rule);
  if (!sendsFinalMessage && rule?.order === "latest") withdrawWaitingMessages(stream);
}

/**
 * Deletes cleanup streams and the streams of removed GitRepos once nothing is pending, and other orphans after a day. Messages
 * that cannot be delivered for three days are abandoned, with a note. A stream stays while `isInAnotherShard`: its GitRepo may
 * return. A commit closed as deleted is kept for a day, so that its status is updated if a recreated GitRepo deploys it.
 */
export function sweepOrphans(
  state: DeliveryState,
  isInAnotherShard: (stream: StreamState) => boolean,
  now: number,
): DeliveryEffect[] {
  const effects: DeliveryEffect[] = [];
  const { changed, ends } = state.orphans;
  for (const stream of ends.listDue(now)) changed.add(stream);
  for (const stream of changed) {
    changed.delete(stream);
    const expiryMs = stream.orphanedFor === "moved" && isInAnotherShard(stream) ? Infinity : getExpiryMs(stream);
    if (expiryMs > now) {
      ends.replace(stream, expiryMs);
      continue;
    }
    if (isStillReporting(stream)) effects.push(...abandon(stream));
    closeStream(state, stream, now);
  }
  return effects;
}

/** The time from which the stream can be deleted; Infinity if it must change first. */
function getExpiryMs(stream: StreamState): number {
  if (stream.orphanedFor === "" || isKeptIndefinitely(stream) || stream.head.phase === "sending") return Infinity;
  const isDone = isCleanupStream(stream.identity)
    ? isClosed(stream)
    : stream.orphanedFor === "removed" && canDeleteAtOnce(stream);
  const keptUntilMs = isDone ? 0 : stream.orphanedMs + (isStillReporting(stream) ? limits.giveUpMs : orphanKeptMs);
  // A recreated stream starts numbering at the current second (`takeNextSequence`), and must not reuse a number.
  return Math.max(keptUntilMs, (stream.sequence + 1) * 1_000);
}

/**
 * True if the GitRepo and the rule still exist, which bounds the number of such streams. They may resume; send-result.ts
 * abandons their old messages. Of the streams without clusters ("vacant"), only the GitRepo's own, which has no subject, is kept.
 */
function isKeptIndefinitely({ orphanedFor, identity }: StreamState): boolean {
  return orphanedFor === "muted" || orphanedFor === "suspended" || (orphanedFor === "vacant" && identity.subject === "");
}

/** An empty queue is not enough: after a restart, pending marks are known before their closing message is queued. */
function isClosed(stream: StreamState): boolean {
  return stream.queue.length === 0 && listOpenCommits(stream.journal).length === 0;
}

/** True if the orphan still tries to send its last messages or to close marks. Other orphans only keep their queue. */
function isStillReporting(stream: StreamState): boolean {
  const { queue, orphanedFor, destinationType } = stream;
  if (queue.length === 0 && !awaitsGitToClose(stream)) return false;
  return isGone(orphanedFor) || (orphanedFor === "unreported" && getDestinationTraits(destinationType).marksCommits);
}

function abandon(stream: StreamState): DeliveryEffect[] {
  const { key, rule, queue, destinationType, lastError: reason } = stream;
  if (rule === null) return [];
  // Nothing is lost if there is no mark to close, or if the messages were not tried because their rule is suspended.
  const isNothingLost = getDestinationTraits(destinationType).marksCommits ? wasAlwaysDenied(stream) : rule.suspended;
  if (isNothingLost) return [];
  return queue.map((message) => ({ kind: "note", note: { kind: "abandoned", stream: key, message, rule, reason } }));
}

/** False if the stream has closed marks or rows as removed: it is then kept for a day (see `sweepOrphans`). */
function canDeleteAtOnce(stream: StreamState): boolean {
  const { queue, acknowledged, destinationType } = stream;
  const { marksCommits, keepsRow } = getDestinationTraits(destinationType);
  const hasClosed = acknowledged?.event === "GitRepoRemoved" && (marksCommits || keepsRow);
  return queue.length === 0 && !hasClosed && !awaitsGitToClose(stream);
}

/** Prefers the destination's current account, if it is on the same server: a replaced token would be denied. */
function selectAccount({ rule, account }: StreamState): HostAccount | null {
  const isReplaced = rule !== null && isOnHost(rule.config) && areOnOneHost([rule.account, account]);
  return isReplaced ? rule.account : account;
}

/** A minimal rule for closing marks. The real rule may be gone after a restart, or may write to another location now. */
function buildClosingRule(
  { identity: { notification, destination, target }, destinationType, markName }: StreamState,
  account: HostAccount | null,
): Rule {
  if (!isHostKind(destinationType)) throw new Error(`"${destinationType}" marks no commits to close`);
  const criteria = {
    timing: { settleMs: 0, errorGraceMs: 0, notReadyDeadlineMs: 0, maxHoldMs: 0 },
    modified: "failure",
  } as const;
  return {
    notification,
    generation: 0,
    creationMs: 0,
    destination,
    target,
    targets: buildSingleTargetSet(criteria),
    events: new Set(["GitRepoRemoved"]),
    when: null,
    unchanged: "report",
    order: "latest",
    ...criteria,
    suspended: false,
    config: buildClosingConfig(destinationType, markName),
    account,
  };
}

/** The last message of an orphan. It names the last reported commit, so the receiver's commit does not change. */
export function buildClosingMessage(
  stream: StreamState,
  updates: Pick<Message, "commitResults" | "pullRequests">,
  now: number,
): Message {
  const { commit = "", epoch = 0, rolledBackFrom = "" } = listPossiblePositions(stream).at(-1) ?? {};
  const { gitRepoNamespace: namespace, gitRepoName: name, target } = stream.identity;
  const gitRepo = { uid: stream.gitRepoUid, namespace, name, repo: stream.repo, branch: "", revision: "", app: stream.app };
  const key = { gitRepoUid: gitRepo.uid, commit, generation: 0, forceSyncGeneration: 0 };
  const message = composeEventMessage({ event: "GitRepoRemoved", target, gitRepo, key, startedMs: 0, failure: "" }, now);
  const completed = setHostPages(stream.rule, isGone(stream.orphanedFor) ? addRemovedBundles(message, stream.journal) : message);
  // Keep `rolledBackFrom`: an unfinished rollback must still be reported if the stream resumes.
  return { ...completed, epoch, previousCommit: commit, rolledBackFrom, ...updates };
}
