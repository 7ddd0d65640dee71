import { resumeStream } from "../delivery/stream/resume.ts";
import { hasAppEvents, isAppStream } from "../delivery/stream/reported-apps.ts";
import { reportAllAppsRemoved } from "../reports/apps/app-removal.ts";
import { toAppStreamRule } from "../reports/apps/app-records.ts";
import { wantsBehindEvents } from "../reports/events/behind-events.ts";
import { wantsBundleEvents } from "../reports/events/bundle-events.ts";
import type { CoreState } from "../state/core-state.ts";
import type { CommitGraph } from "../state/commit-graph.ts";
import { createCommitGraph } from "../state/create-commit-graph.ts";
import { reportFailureGone, reportBundleGone } from "../reports/events/failure-gone.ts";
import { applyStreamRule } from "../reports/events/report-event.ts";
import { setFinalRule, orphanStream } from "../reports/commits/orphan.ts";
import { withdrawWaitingMessages } from "../delivery/stream/queue.ts";
import { shouldFollowSubject, isAboutRollouts, isFollowedSubject } from "../delivery/stream/followed-subjects.ts";
import { listStreamsByName } from "../delivery/stream/state.ts";
import { isAlertCleanupStream, isCleanupStream } from "../delivery/stream/cleanup-identity.ts";
import {
  behindSubject,
  bundlePrefix,
  gitRepoSubject,
  isClusterStream,
  pollingSubject,
  untargetedPrefix,
} from "../reports/events/event-identity.ts";
import { type StreamIdentity, type StreamState, getStreamGitRepoName } from "../delivery/stream/stream.ts";
import { getDestinationTraits } from "../destination/traits.ts";
import { getHelmOpName } from "../fleet/helm-op.ts";
import type { GitRepoRecord, GitRepoReference } from "../fleet/record.ts";
import { parseRepositoryKey } from "../git/parse-repository.ts";
import { listGitRepoStreams } from "../state/git-repo-streams.ts";
import { wantsGitRepoEvents, reportGitRepoRemoved } from "../reports/events/git-repo-events.ts";
import { createGroupFinder } from "../state/group-finder.ts";
import { isGroupingRule, isGroupStream } from "../group/repository-group.ts";
import { hasMovedToOtherShard } from "../shards/handover.ts";
import { wantsPollingEvents } from "../reports/events/polling-events.ts";
import { getRuleAuthor, isMutedFor, type Rule } from "../notification/rule.ts";
import { getNotificationKey } from "../state/notification-set.ts";
import { resolveGitRepoRules } from "./notifications.ts";
import { isRuleForStream, findDeletedGitRepoRule } from "../state/rule-for-deleted-git-repo.ts";
import type { OrphanReason } from "../delivery/stream/orphan-state.ts";
import { setOrphanRule } from "../delivery/stream/attachment.ts";
import { splitHistoriesByStage } from "./stage-histories.ts";
import { addAppNames } from "../state/app-names.ts";
import { closeUntargetedStream } from "../reports/apps/untargeted-events.ts";
import { hasPaged } from "../delivery/stream/alerted-receivers.ts";
import { isPager } from "../destination/receiver.ts";
import { findResolveRule } from "../state/previous-rule.ts";
import { restoreCleanupRule } from "./previous-receivers.ts";

/**
 * Orphans the streams whose GitRepo or rule is gone or muted, and closes their pending marks. A changed GitRepo costs O(streams
 * of its repository), a changed Notification O(streams).
 */
export function orphanStreams(state: CoreState, now: number): void {
  const { delivery, checksAllForOrphans, toCheckForOrphans } = state;
  if (!checksAllForOrphans && toCheckForOrphans.length === 0) return;
  const gitRepos = addSiblings(state, toCheckForOrphans.splice(0));
  state.checksAllForOrphans = false;
  state.isReportDue = true;
  const streams = () => (checksAllForOrphans ? delivery.streams.values() : listGitRepoStreams(delivery, gitRepos));
  const findGitRepos = createGitRepoFinder(state);
  // Rollout streams go first: `reportGitRepoRemoved` may open a stream for `GitRepoRemoved`, which the second loop must orphan
  // too.
  for (const stream of streams())
    if (stream.identity.subject === "") checkStream(state, { stream, gitRepos: findGitRepos(stream) }, now);
  for (const stream of streams())
    if (stream.identity.subject !== "") checkStream(state, { stream, gitRepos: findGitRepos(stream) }, now);
}

/** Adds the other GitRepos of the same repositories, which may have lost a context. */
function addSiblings(state: CoreState, gitRepos: readonly GitRepoReference[]): readonly GitRepoReference[] {
  const repositories = new Set(gitRepos.map(({ repo }) => parseRepositoryKey(repo)));
  return [...gitRepos, ...[...repositories].flatMap((it) => state.gitRepos.findByRepository(it))];
}

/** Returns a function that finds a stream's GitRepo, or the members of its group. Each repository is grouped once. */
function createGitRepoFinder(state: CoreState): (stream: StreamState) => readonly GitRepoRecord[] {
  const getGroup = createGroupFinder(state);
  const cache = new Map<string, ReadonlyMap<string, readonly GitRepoRecord[]>>();
  return (stream) => {
    const { gitRepoNamespace, gitRepoName } = stream.identity;
    if (!isGroupStream(stream.identity))
      return [state.inventory.gitRepo(gitRepoNamespace, gitRepoName)].filter((it) => it !== null);
    const repository = parseRepositoryKey(stream.repo);
    const groups =
      cache.get(repository) ??
      Map.groupBy(state.gitRepos.findByRepository(repository), (it) => `${it.namespace}/${getGroup(it).name}`);
    cache.set(repository, groups);
    return groups.get(getStreamGitRepoName(stream)) ?? [];
  };
}

/** Orphans the stream if it has lost its GitRepo or its rule, and resumes it if a deleted GitRepo is back. */
function checkStream(
  state: CoreState,
  { stream, gitRepos }: { stream: StreamState; gitRepos: readonly GitRepoRecord[] },
  now: number,
): void {
  if (isAlertCleanupStream(stream.identity)) return restoreCleanupRule(state, stream);
  if (isClusterStream(stream.identity) || state.handover.arrivals.has(stream.gitRepoUid)) return;
  if (!state.canReadHelmOps && getHelmOpName(stream.identity.gitRepoName) !== null) return;
  const reason = findOrphanReason(state, stream, gitRepos);
  if (reason === null) return resumeIfRecreated(state, stream, now);
  if (reason === "removed") reportDeletion(state, stream, now);
  const finalReason = reason === "unreported" ? endUnreported(state, { stream, gitRepos }, now) : reason;
  orphanStream(state.delivery, { stream, reason: finalReason, graph: getStreamCommitGraph(state, stream, now) }, now);
}

/**
 * Queues the last messages of a stream that has lost its rule. A pager always gets them; other receivers only if nothing but the
 * target was removed. Returns "vacant" if the stream must send its whole queue, because a pager waits for a resolve.
 */
function endUnreported(
  state: CoreState,
  { stream, gitRepos }: { stream: StreamState; gitRepos: readonly GitRepoRecord[] },
  now: number,
): OrphanReason {
  const pager = findPagerToResolve(state, stream);
  const rule = pager ?? findLostTargetRule(state, stream, gitRepos);
  const reason = pager === null ? "unreported" : "vacant";
  reportFailureGone(state.delivery, { stream, rule, isStillDeployed: true }, now);
  reportAllAppsRemoved(state.delivery, { stream, rule, reason }, now);
  closeUntargetedStream(state.delivery, { stream, rule, isResolved: false }, now);
  return reason;
}

/** The rule of the pager that has an open alert for the stream's apps; null if there is none, or it is suspended. */
function findPagerToResolve(state: CoreState, stream: StreamState): Rule | null {
  const { identity } = stream;
  const isAboutApps = isAppStream(identity) || identity.subject.startsWith(untargetedPrefix);
  const rule = isAboutApps && hasPaged(stream) ? findResolveRule(state, stream) : undefined;
  return rule !== undefined && isPager(rule.config) && !rule.suspended ? rule : null;
}

/**
 * Queues the last messages of a stream whose GitRepo was deleted. Call it before `orphanStream`, which overwrites `orphanedFor`.
 */
function reportDeletion(state: CoreState, stream: StreamState, now: number): void {
  const pager = findPagerToResolve(state, stream);
  const isUnwanted = wasUnreported(stream) && pager === null;
  const shouldReport = stream.orphanedFor !== "removed" && !isUnwanted;
  if (isUnwanted) withdrawWaitingMessages(stream);
  const rule = stream.rule?.isPrevious === true && pager !== null ? pager : (findDeletedGitRepoRule(state, stream) ?? pager);
  setFinalRule(rule && isAppStream(stream.identity) ? toAppStreamRule(rule) : rule, stream);
  if (!isUnwanted) reportAllAppsRemoved(state.delivery, { stream, rule, reason: "removed" }, now);
  if (shouldReport) closeUntargetedStream(state.delivery, { stream, rule, isResolved: false }, now);
  if (shouldReport) reportGitRepoRemoved(state, stream, now);
  if (shouldReport && rule !== null && stream.identity.subject.startsWith(bundlePrefix))
    reportBundleGone(state.delivery, { stream, rule }, now);
  reportFailureGone(state.delivery, { stream, rule: stream.rule, isDeleted: true }, now);
}

/**
 * Resumes an orphan whose GitRepo exists again, so that its pending marks and messages are kept until the GitRepo is evaluated.
 */
function resumeIfRecreated(state: CoreState, stream: StreamState, now: number): void {
  if (stream.identity.subject === gitRepoSubject && stream.orphanedFor !== "") {
    const rule = findDeletedGitRepoRule(state, stream);
    if (rule !== null) applyStreamRule(state.delivery, { stream, rule }, now);
  } else if (stream.orphanedFor === "removed") resumeStream(state.delivery, stream, now);
}

/**
 * Orphans the stream of a target that the GitRepo's last cluster has left, until a cluster returns, however late. With `order:
 * every` the queue is still sent. Other streams stop sending, like muted ones.
 */
export function orphanEmptyTarget(state: CoreState, emptyTarget: EmptyTarget, now: number): void {
  const { rule, gitRepo } = emptyTarget;
  for (const stream of listStreamsByName(state.delivery, `${gitRepo.namespace}/${gitRepo.name}`)) {
    if (
      !isRuleForStream(rule, stream.identity) ||
      !isAboutRollouts(stream.identity) ||
      !subscribesToSubject(rule, stream.identity.subject)
    )
      continue;
    if (isFollowedSubject(stream.identity.subject) && !state.repositoryPolicy({ ...gitRepo, repo: stream.repo })) continue;
    // Only marks, comment rows and histories could wrongly show "removed". Other streams must still send their queue.
    const { marksCommits, keepsRow, keepsRollouts = false } = getDestinationTraits(rule.config.type);
    const reason = (marksCommits || keepsRow || keepsRollouts) && wasRepartitioned(stream, emptyTarget) ? "unreported" : "vacant";
    // After a restart only this line gives the stream a rule for the rest of its queue.
    if (rule.order === "every") setOrphanRule(stream, rule);
    reportFailureGone(state.delivery, { stream, rule, isStillDeployed: reason === "unreported" }, now);
    reportAllAppsRemoved(state.delivery, { stream, rule, reason }, now);
    orphanStream(state.delivery, { stream, reason, graph: getStreamCommitGraph(state, stream, now) }, now);
  }
}

interface EmptyTarget {
  readonly rule: Rule;
  readonly gitRepo: GitRepoRecord;
  /** See `RolloutMemory.hasLostObjects`. */
  readonly hasLostObjects: boolean;
}

/**
 * True if the unnamed target is empty because its clusters moved to new targets. Nothing was removed from a cluster then, so the
 * stream ends as if its target had been deleted from the Notification. After a restart the previous targets are unknown. Lost
 * objects then show that a cluster has really left.
 */
function wasRepartitioned({ orphanedFor, rule: previous }: StreamState, { rule, hasLostObjects }: EmptyTarget): boolean {
  if (rule.target !== "" || orphanedFor === "vacant") return false;
  return orphanedFor === "unreported" || (previous === null ? !hasLostObjects : previous.targets.key !== rule.targets.key);
}

/**
 * The rule for the last message of a target that was removed from its Notification; null if more than the target was removed.
 * After a restart the target's own rule is unknown, so the unnamed target's rule is used.
 */
function findLostTargetRule(state: CoreState, { identity, rule }: StreamState, gitRepos: readonly GitRepoRecord[]): Rule | null {
  if (hasTarget(state, identity, gitRepos) !== false) return null;
  const unnamed = gitRepos
    .flatMap((it) => resolveGitRepoRules(state, it))
    .find((it) => isRuleForStream(it, { ...identity, target: "" }));
  const candidate = unnamed ?? rule;
  const spec = candidate && state.notifications.known.get(getNotificationKey(getRuleAuthor(candidate)))?.notification?.spec;
  return !spec || spec.suspend === true ? null : (rule ?? candidate);
}

function hasTarget({ notifications }: CoreState, identity: StreamIdentity, gitRepos: readonly GitRepoRecord[]) {
  return identity.target === "" || notifications.resolution.levels.hasTarget(identity, gitRepos);
}

/** The cached git history of the repository that the stream last reported on. */
function getStreamCommitGraph(state: CoreState, { repo, rule, identity }: StreamState, now: number): CommitGraph {
  return createCommitGraph(state, { repo, branch: "", namespace: identity.gitRepoNamespace, rule }, now);
}

/** Why the stream is an orphan; null if it is not. `gitRepos` has the stream's GitRepo, or the members of its group. */
function findOrphanReason(state: CoreState, stream: StreamState, gitRepos: readonly GitRepoRecord[]): OrphanReason | null {
  const { identity } = stream;
  if (gitRepos.length === 0 && isGroupStream(identity) && haveMembersLeft(state, stream)) return "unreported";
  if (gitRepos.length === 0 && hasMovedToOtherShard(state.handover, stream)) return "moved";
  if (isCleanupStream(identity)) return "unreported";
  if (gitRepos.length === 0) return "removed";
  const isStreamRule = (it: Rule) =>
    isRuleForStream(it, identity) && isGroupingRule(it) === isGroupStream(identity) && subscribesToSubject(it, identity.subject);
  const attached = gitRepos.flatMap((gitRepo) => {
    const configured = resolveGitRepoRules(state, gitRepo);
    const view = getDestinationTraits(stream.destinationType).keepsRollouts === true ? state.inventory.view(gitRepo.uid) : null;
    const rule = (view === null ? configured : splitHistoriesByStage(state, addAppNames(state, view), configured)).find(
      isStreamRule,
    );
    return rule === undefined ? [] : [{ rule, gitRepo }];
  });
  if (attached.length === 0) return isInvalid(state, identity, gitRepos) ? "muted" : "unreported";
  if (!attached.every(({ rule, gitRepo }) => isMutedFor(rule, gitRepo))) return null;
  return attached.every(({ rule, gitRepo }) => gitRepo.suspended && !rule.isFinal) ? "suspended" : "muted";
}

/** True if the members of an empty group may still exist: on another branch, in another repository, or in another shard. */
function haveMembersLeft(
  { gitRepos, inventory, handover }: CoreState,
  { identity, repo, memberUids, shownBy }: StreamState,
): boolean {
  const repository = parseRepositoryKey(repo);
  const isSibling = (it: Omit<GitRepoReference, "name">) =>
    it.namespace === identity.gitRepoNamespace && parseRepositoryKey(it.repo) === repository;
  // After a restart, the members are recorded only in `shownBy`.
  if ([...memberUids, ...shownBy.uids].some((uid) => inventory.view(uid) !== null)) return true;
  return gitRepos.findByRepository(repository).some(isSibling) || [...handover.elsewhere.values()].some(isSibling);
}

/**
 * True if no rule selected the GitRepo any more, or the GitRepo itself was suspended: its removal is then not reported. If only
 * the Notification is suspended, the message waits instead.
 */
function wasUnreported(stream: StreamState): boolean {
  return stream.orphanedFor === "unreported" || stream.orphanedFor === "suspended";
}

function subscribesToSubject(rule: Rule, subject: string): boolean {
  if (subject === "") return true;
  if (isFollowedSubject(subject)) return shouldFollowSubject(rule, subject);
  if (isAppStream({ subject }) || subject.startsWith(untargetedPrefix)) return hasAppEvents(rule);
  if (subject === behindSubject) return wantsBehindEvents(rule);
  if (subject === pollingSubject) return wantsPollingEvents(rule);
  return subject === gitRepoSubject ? wantsGitRepoEvents(rule) : wantsBundleEvents(rule);
}

/** An invalid Notification will probably be fixed soon, so its streams are kept until then. */
function isInvalid(state: CoreState, identity: StreamIdentity, gitRepos: readonly GitRepoRecord[]): boolean {
  return (
    state.notifications.resolution.levels.hasInvalid(identity, gitRepos) || hasTarget(state, identity, gitRepos) === "unreadable"
  );
}
