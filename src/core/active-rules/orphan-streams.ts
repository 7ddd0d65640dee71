import { resume } from "../delivery/stream/resume.ts";
import { asksForApps, isAppStream } from "../delivery/stream/told-apps.ts";
import { endApps } from "../reports/apps/app-removal.ts";
import { appStreamRule } from "../reports/apps/app-records.ts";
import { asksForBehind } from "../reports/events/behind-news.ts";
import { asksForBundles } from "../reports/events/bundle-news.ts";
import type { CoreState } from "../state/core-state.ts";
import type { Knowledge } from "../state/knowledge.ts";
import { knowledgeOf } from "../state/knowledge-of.ts";
import { reportFailureGone, reportBundleGone } from "../reports/events/failure-gone.ts";
import { takeRule } from "../reports/events/news.ts";
import { setFinalRule, orphan } from "../reports/commits/orphan.ts";
import { withdrawWaiting } from "../delivery/stream/queue.ts";
import { asksToFollow, isAboutRollouts, isFollowed } from "../delivery/stream/followed.ts";
import { streamsNamed } from "../delivery/stream/state.ts";
import { isAlertCleanup, isCleanup } from "../delivery/stream/cleanup-identity.ts";
import {
  behindSubject,
  bundlePrefix,
  gitRepoSubject,
  isOfCluster,
  pollingSubject,
  untargetedPrefix,
} from "../reports/events/news-identity.ts";
import { type StreamIdentity, type StreamState, gitRepoNameOf } from "../delivery/stream/stream.ts";
import { traitsOf } from "../destination/traits.ts";
import { helmOpNameOf } from "../fleet/helm-op.ts";
import type { GitRepoRecord, GitRepoReference } from "../fleet/record.ts";
import { repositoryKeyOf } from "../git/parse-repository.ts";
import { streamsOf } from "../state/streams-of.ts";
import { asksForGitRepos, reportRemoved } from "../reports/events/git-repo-news.ts";
import { groupsIn } from "../state/groups-in.ts";
import { isGrouping, isOfGroup } from "../group/repository-group.ts";
import { hasMoved } from "../shards/handover.ts";
import { asksForPolling } from "../reports/events/polling-news.ts";
import { authorOf, isMutedFor, type Rule } from "../notification/rule.ts";
import { keyOf } from "../state/notification-set.ts";
import { rulesOf } from "./notifications.ts";
import { isRuleOf, ruleForDeletedGitRepo } from "../state/rule-for-deleted-git-repo.ts";
import type { Orphaned } from "../delivery/stream/orphanhood.ts";
import { finishByRule } from "../delivery/stream/attachment.ts";
import { withStageHistories } from "./stage-histories.ts";
import { withAppNames } from "../state/app-names.ts";
import { endUntargeted } from "../reports/apps/untargeted-news.ts";
import { hasPaged } from "../delivery/stream/alerted.ts";
import { isPager } from "../destination/receiver.ts";
import { ruleForEnd } from "../state/former-rule.ts";
import { renewFormerRule } from "./former-receivers.ts";

/**
 * Orphans the streams whose GitRepo or rule is gone or muted, and closes their pending marks. A changed GitRepo costs O(streams
 * of its repository), a changed Notification O(streams).
 */
export function orphanStreams(state: CoreState, now: number): void {
  const { delivery, checksAllForOrphans, toCheckForOrphans } = state;
  if (!checksAllForOrphans && toCheckForOrphans.length === 0) return;
  const gitRepos = withSiblings(state, toCheckForOrphans.splice(0));
  state.checksAllForOrphans = false;
  state.isReportDue = true;
  const streams = () => (checksAllForOrphans ? delivery.streams.values() : streamsOf(delivery, gitRepos));
  const gitReposOf = gitReposOfStreams(state);
  // Rollout streams go first: `reportRemoved` may open a stream for `GitRepoRemoved`, which the second loop must orphan too.
  for (const stream of streams()) if (stream.identity.subject === "") check(state, { stream, gitRepos: gitReposOf(stream) }, now);
  for (const stream of streams()) if (stream.identity.subject !== "") check(state, { stream, gitRepos: gitReposOf(stream) }, now);
}

/** Adds the other GitRepos of the same repositories, which may have lost a context. */
function withSiblings(state: CoreState, gitRepos: readonly GitRepoReference[]): readonly GitRepoReference[] {
  const repositories = new Set(gitRepos.map(({ repo }) => repositoryKeyOf(repo)));
  return [...gitRepos, ...[...repositories].flatMap((it) => state.gitRepos.of(it))];
}

/** Returns a function that finds a stream's GitRepo, or the members of its group. Each repository is grouped once. */
function gitReposOfStreams(state: CoreState): (stream: StreamState) => readonly GitRepoRecord[] {
  const groupOf = groupsIn(state);
  const known = new Map<string, ReadonlyMap<string, readonly GitRepoRecord[]>>();
  return (stream) => {
    const { gitRepoNamespace, gitRepoName } = stream.identity;
    if (!isOfGroup(stream.identity)) return [state.inventory.gitRepo(gitRepoNamespace, gitRepoName)].filter((it) => it !== null);
    const repository = repositoryKeyOf(stream.repo);
    const groups =
      known.get(repository) ?? Map.groupBy(state.gitRepos.of(repository), (it) => `${it.namespace}/${groupOf(it).name}`);
    known.set(repository, groups);
    return groups.get(gitRepoNameOf(stream)) ?? [];
  };
}

/** Orphans the stream if it has lost its GitRepo or its rule, and resumes it if a deleted GitRepo is back. */
function check(
  state: CoreState,
  { stream, gitRepos }: { stream: StreamState; gitRepos: readonly GitRepoRecord[] },
  now: number,
): void {
  if (isAlertCleanup(stream.identity)) return renewFormerRule(state, stream);
  if (isOfCluster(stream.identity) || state.handover.arrivals.has(stream.gitRepoUid)) return;
  if (!state.seesHelmOps && helmOpNameOf(stream.identity.gitRepoName) !== null) return;
  const reason = orphanedFor(state, stream, gitRepos);
  if (reason === null) return resumeIfRecreated(state, stream, now);
  if (reason === "removed") reportDeletion(state, stream, now);
  const leftFor = reason === "unreported" ? endUnreported(state, { stream, gitRepos }, now) : reason;
  orphan(state.delivery, { stream, reason: leftFor, knowledge: knowledgeIn(state, stream, now) }, now);
}

/**
 * Queues the last messages of a stream that has lost its rule. Any receiver gets them if only the target is gone, and a pager
 * always. Returns "vacant" if the stream must send its whole queue, because a pager waits for a resolve.
 */
function endUnreported(
  state: CoreState,
  { stream, gitRepos }: { stream: StreamState; gitRepos: readonly GitRepoRecord[] },
  now: number,
): Orphaned {
  const pager = pagerToResolve(state, stream);
  const rule = pager ?? ruleOfLostTarget(state, stream, gitRepos);
  const reason = pager === null ? "unreported" : "vacant";
  reportFailureGone(state.delivery, { stream, rule, isStillDeployed: true }, now);
  endApps(state.delivery, { stream, rule, reason }, now);
  endUntargeted(state.delivery, { stream, rule, isResolved: false }, now);
  return reason;
}

/** The rule of the pager that has an alert of the stream's apps open; null if there is none, or it is suspended. */
function pagerToResolve(state: CoreState, stream: StreamState): Rule | null {
  const { identity } = stream;
  const isAboutApps = isAppStream(identity) || identity.subject.startsWith(untargetedPrefix);
  const rule = isAboutApps && hasPaged(stream) ? ruleForEnd(state, stream) : undefined;
  return rule !== undefined && isPager(rule.config) && !rule.suspended ? rule : null;
}

/** Queues the last messages of a stream whose GitRepo was deleted. Call it before `orphan`, which overwrites `orphanedFor`. */
function reportDeletion(state: CoreState, stream: StreamState, now: number): void {
  const pager = pagerToResolve(state, stream);
  const isUnwanted = hadNoListener(stream) && pager === null;
  const isNews = stream.orphanedFor !== "removed" && !isUnwanted;
  if (isUnwanted) withdrawWaiting(stream);
  const rule = stream.rule?.isFormer === true && pager !== null ? pager : (ruleForDeletedGitRepo(state, stream) ?? pager);
  setFinalRule(rule && isAppStream(stream.identity) ? appStreamRule(rule) : rule, stream);
  if (!isUnwanted) endApps(state.delivery, { stream, rule, reason: "removed" }, now);
  if (isNews) endUntargeted(state.delivery, { stream, rule, isResolved: false }, now);
  if (isNews) reportRemoved(state, stream, now);
  if (isNews && rule !== null && stream.identity.subject.startsWith(bundlePrefix))
    reportBundleGone(state.delivery, { stream, rule }, now);
  reportFailureGone(state.delivery, { stream, rule: stream.rule, isDeleted: true }, now);
}

/** Resumes an orphan whose GitRepo exists again, so that its pending marks and messages are kept until the GitRepo is judged. */
function resumeIfRecreated(state: CoreState, stream: StreamState, now: number): void {
  if (stream.identity.subject === gitRepoSubject && stream.orphanedFor !== "") {
    const rule = ruleForDeletedGitRepo(state, stream);
    if (rule !== null) takeRule(state.delivery, { stream, rule }, now);
  } else if (stream.orphanedFor === "removed") resume(state.delivery, stream, now);
}

/**
 * Orphans the stream of a target that the GitRepo's last cluster has left, until a cluster comes back, however late. With `order:
 * every` the queue is still sent. Other streams go silent, like muted ones.
 */
export function orphanEmptyTarget(state: CoreState, vacancy: Vacancy, now: number): void {
  const { rule, gitRepo } = vacancy;
  for (const stream of streamsNamed(state.delivery, `${gitRepo.namespace}/${gitRepo.name}`)) {
    if (!isRuleOf(rule, stream.identity) || !isAboutRollouts(stream.identity) || !asksAbout(rule, stream.identity.subject))
      continue;
    if (isFollowed(stream.identity.subject) && !state.repositoryPolicy({ ...gitRepo, repo: stream.repo })) continue;
    // Only marks, comment rows and histories could wrongly show "removed". Other streams must still send their queue.
    const { marksCommits, keepsRow, keepsRollouts = false } = traitsOf(rule.config.type);
    const reason = (marksCommits || keepsRow || keepsRollouts) && wasDivided(stream, vacancy) ? "unreported" : "vacant";
    // After a restart only this line gives the stream a rule for the rest of its queue.
    if (rule.order === "every") finishByRule(stream, rule);
    reportFailureGone(state.delivery, { stream, rule, isStillDeployed: reason === "unreported" }, now);
    endApps(state.delivery, { stream, rule, reason }, now);
    orphan(state.delivery, { stream, reason, knowledge: knowledgeIn(state, stream, now) }, now);
  }
}

interface Vacancy {
  readonly rule: Rule;
  readonly gitRepo: GitRepoRecord;
  /** See `RolloutMemory.hasLostObjects`. */
  readonly hasLostObjects: boolean;
}

/**
 * True if the unnamed target is empty because new targets took its clusters. Nothing was removed from a cluster then, so the
 * stream ends as if its target had been deleted from the Notification. After a restart the former targets are unknown. Lost
 * objects then show that a cluster has really left.
 */
function wasDivided({ orphanedFor, rule: former }: StreamState, { rule, hasLostObjects }: Vacancy): boolean {
  if (rule.target !== "" || orphanedFor === "vacant") return false;
  return orphanedFor === "unreported" || (former === null ? !hasLostObjects : former.targets.key !== rule.targets.key);
}

/**
 * The rule for the last message of a target that was taken out of its Notification; null if more than the target is gone. After a
 * restart the target's own rule is unknown, and the unnamed target's rule takes its place.
 */
function ruleOfLostTarget(state: CoreState, { identity, rule }: StreamState, gitRepos: readonly GitRepoRecord[]): Rule | null {
  if (hasTarget(state, identity, gitRepos) !== false) return null;
  const unnamed = gitRepos.flatMap((it) => rulesOf(state, it)).find((it) => isRuleOf(it, { ...identity, target: "" }));
  const known = unnamed ?? rule;
  const spec = known && state.notifications.known.get(keyOf(authorOf(known)))?.notification?.spec;
  return !spec || spec.suspend === true ? null : (rule ?? known);
}

function hasTarget({ notifications }: CoreState, identity: StreamIdentity, gitRepos: readonly GitRepoRecord[]) {
  return identity.target === "" || notifications.resolution.levels.hasTarget(identity, gitRepos);
}

/** The known git history of the repository that the stream last reported on. */
function knowledgeIn(state: CoreState, { repo, rule, identity }: StreamState, now: number): Knowledge {
  return knowledgeOf(state, { repo, branch: "", namespace: identity.gitRepoNamespace, rule }, now);
}

/** Why the stream is an orphan; null if it is not. `gitRepos` has the stream's GitRepo, or the members of its group. */
function orphanedFor(state: CoreState, stream: StreamState, gitRepos: readonly GitRepoRecord[]): Orphaned | null {
  const { identity } = stream;
  if (gitRepos.length === 0 && isOfGroup(identity) && haveMembersLeft(state, stream)) return "unreported";
  if (gitRepos.length === 0 && hasMoved(state.handover, stream)) return "moved";
  if (isCleanup(identity)) return "unreported";
  if (gitRepos.length === 0) return "removed";
  const isStreamRule = (it: Rule) =>
    isRuleOf(it, identity) && isGrouping(it) === isOfGroup(identity) && asksAbout(it, identity.subject);
  const attached = gitRepos.flatMap((gitRepo) => {
    const written = rulesOf(state, gitRepo);
    const view = traitsOf(stream.destinationType).keepsRollouts === true ? state.inventory.view(gitRepo.uid) : null;
    const rule = (view === null ? written : withStageHistories(state, withAppNames(state, view), written)).find(isStreamRule);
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
  const repository = repositoryKeyOf(repo);
  const isSibling = (it: Omit<GitRepoReference, "name">) =>
    it.namespace === identity.gitRepoNamespace && repositoryKeyOf(it.repo) === repository;
  // After a restart only `shownBy` knows any member.
  if ([...memberUids, ...shownBy.uids].some((uid) => inventory.view(uid) !== null)) return true;
  return gitRepos.of(repository).some(isSibling) || [...handover.elsewhere.values()].some(isSibling);
}

/**
 * True if no rule selected the GitRepo any more, or the GitRepo itself was suspended: its removal is then not reported. If only
 * the Notification is suspended, the message waits instead.
 */
function hadNoListener(stream: StreamState): boolean {
  return stream.orphanedFor === "unreported" || stream.orphanedFor === "suspended";
}

function asksAbout(rule: Rule, subject: string): boolean {
  if (subject === "") return true;
  if (isFollowed(subject)) return asksToFollow(rule, subject);
  if (isAppStream({ subject }) || subject.startsWith(untargetedPrefix)) return asksForApps(rule);
  if (subject === behindSubject) return asksForBehind(rule);
  if (subject === pollingSubject) return asksForPolling(rule);
  return subject === gitRepoSubject ? asksForGitRepos(rule) : asksForBundles(rule);
}

/** An invalid Notification will probably be fixed soon, so its streams are kept until then. */
function isInvalid(state: CoreState, identity: StreamIdentity, gitRepos: readonly GitRepoRecord[]): boolean {
  return (
    state.notifications.resolution.levels.hasInvalid(identity, gitRepos) || hasTarget(state, identity, gitRepos) === "unreadable"
  );
}
