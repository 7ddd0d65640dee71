import { resumeStream } from "../delivery/stream/resume.ts";
import { reportAllAppsRemoved } from "../reports/apps/app-removal.ts";
import type { CoreState } from "../state/core-state.ts";
import type { CommitGraph } from "../state/commit-graph.ts";
import { createCommitGraph } from "../state/create-commit-graph.ts";
import { reportFailureGone } from "../reports/events/failure-gone.ts";
import { applyStreamRule } from "../reports/events/report-event.ts";
import { orphanStream } from "../reports/commits/orphan.ts";
import { isAboutRollouts, isFollowedSubject } from "../delivery/stream/followed-subjects.ts";
import { listStreamsByName } from "../delivery/stream/state.ts";
import { isAlertCleanupStream } from "../delivery/stream/cleanup-identity.ts";
import { gitRepoSubject, isClusterStream } from "../reports/events/event-identity.ts";
import { type StreamState, getStreamGitRepoName } from "../delivery/stream/stream.ts";
import { getDestinationTraits } from "../destination/traits.ts";
import { getHelmOpName } from "../fleet/helm-op.ts";
import type { GitRepoRecord, GitRepoReference } from "../fleet/record.ts";
import { parseRepositoryKey } from "../git/parse-repository.ts";
import { listGitRepoStreams } from "../state/git-repo-streams.ts";
import { createGroupFinder } from "../state/group-finder.ts";
import { isGroupStream } from "../group/repository-group.ts";
import type { Rule } from "../notification/rule.ts";
import { isRuleForStream, findDeletedGitRepoRule } from "../state/rule-for-deleted-git-repo.ts";
import { setOrphanRule } from "../delivery/stream/attachment.ts";
import { restoreCleanupRule } from "./previous-receivers.ts";
import { endDeletedStream, endUnreportedStream } from "./last-messages.ts";
import { findOrphanReason, subscribesToSubject } from "./orphan-reason.ts";

/**
 * Orphans the streams whose GitRepo or rule is gone or muted: they get no more verdicts, and their pending marks are closed, for
 * example with "No longer reported". A changed GitRepo costs O(streams of its repository), a changed Notification O(streams).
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
  // A cluster's stream has no GitRepo. A GitRepo that has come from another shard is checked once it is taken over.
  if (isClusterStream(stream.identity) || state.handover.arrivals.has(stream.gitRepoUid)) return;
  // A HelmOp that cannot be read is not known to be deleted.
  if (!state.canReadHelmOps && getHelmOpName(stream.identity.gitRepoName) !== null) return;
  const reason = findOrphanReason(state, stream, gitRepos);
  if (reason === null) return resumeIfRecreated(state, stream, now);
  if (reason === "removed") endDeletedStream(state, stream, now);
  const finalReason = reason === "unreported" ? endUnreportedStream(state, { stream, gitRepos }, now) : reason;
  orphanStream(state.delivery, { stream, reason: finalReason, graph: getStreamCommitGraph(state, stream, now) }, now);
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
    const { identity } = stream;
    if (!isRuleForStream(rule, identity) || !isAboutRollouts(identity) || !subscribesToSubject(rule, identity.subject)) continue;
    // The stream of a preview or a source is skipped if the namespace has no grant for the stream's repository.
    if (isFollowedSubject(identity.subject) && !state.repositoryPolicy({ ...gitRepo, repo: stream.repo })) continue;
    // A "vacant" stream reports that the GitRepo has left the target. Marks, comment rows and histories would wrongly show that
    // if the clusters have only moved to new targets. Other streams stay "vacant", because they must still send their queue.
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
 * stream ends as if its target had been deleted from the Notification. After a restart the previous targets are unknown
 * (`previous` is null). The clusters then count as moved unless one of the GitRepo's objects has vanished.
 */
function wasRepartitioned({ orphanedFor, rule: previous }: StreamState, { rule, hasLostObjects }: EmptyTarget): boolean {
  if (rule.target !== "" || orphanedFor === "vacant") return false;
  // A stream that is already "vacant" or "unreported" keeps that reason.
  if (orphanedFor === "unreported") return true;
  return previous === null ? !hasLostObjects : previous.targets.key !== rule.targets.key;
}

/** The cached git history of the repository that the stream last reported on. */
function getStreamCommitGraph(state: CoreState, { repo, rule, identity }: StreamState, now: number): CommitGraph {
  return createCommitGraph(state, { repo, branch: "", namespace: identity.gitRepoNamespace, rule }, now);
}
