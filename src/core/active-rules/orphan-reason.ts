import { hasAppEvents, isAppStream } from "../delivery/stream/reported-apps.ts";
import { wantsBehindEvents } from "../reports/events/behind-events.ts";
import { wantsBundleEvents } from "../reports/events/bundle-events.ts";
import type { CoreState } from "../state/core-state.ts";
import { shouldFollowSubject, isFollowedSubject } from "../delivery/stream/followed-subjects.ts";
import { isCleanupStream } from "../delivery/stream/cleanup-identity.ts";
import { behindSubject, gitRepoSubject, pollingSubject, untargetedPrefix } from "../reports/events/event-identity.ts";
import type { StreamIdentity, StreamState } from "../delivery/stream/stream.ts";
import { getDestinationTraits } from "../destination/traits.ts";
import type { GitRepoRecord, GitRepoReference } from "../fleet/record.ts";
import { parseRepositoryKey } from "../git/parse-repository.ts";
import { wantsGitRepoEvents } from "../reports/events/git-repo-events.ts";
import { isGroupingRule, isGroupStream } from "../group/repository-group.ts";
import { hasMovedToOtherShard } from "../shards/handover.ts";
import { wantsPollingEvents } from "../reports/events/polling-events.ts";
import { isMutedFor, type Rule } from "../notification/rule.ts";
import { resolveGitRepoRules } from "./notifications.ts";
import { isRuleForStream } from "../state/rule-for-deleted-git-repo.ts";
import type { OrphanReason } from "../delivery/stream/orphan-state.ts";
import { splitHistoriesByStage } from "./stage-histories.ts";
import { addAppNames } from "../state/app-names.ts";

/**
 * Why the stream is an orphan (its GitRepo or rule is gone or muted); null if it is not. `gitRepos` has the stream's GitRepo,
 * or, with `group: repository`, the GitRepos that are reported together. It is empty if this shard has none of them.
 */
export function findOrphanReason(state: CoreState, stream: StreamState, gitRepos: readonly GitRepoRecord[]): OrphanReason | null {
  const { identity } = stream;
  if (gitRepos.length === 0 && isGroupStream(identity) && mayMembersExistElsewhere(state, stream)) return "unreported";
  if (gitRepos.length === 0 && hasMovedToOtherShard(state.handover, stream)) return "moved";
  // A cleanup stream only closes what another stream has left behind, so no current rule belongs to it.
  if (isCleanupStream(identity)) return "unreported";
  if (gitRepos.length === 0) return "removed";
  const attached = gitRepos.flatMap((gitRepo) => {
    const rule = findStreamRule(state, stream, gitRepo);
    return rule === undefined ? [] : [{ rule, gitRepo }];
  });
  if (attached.length === 0) return isInvalid(state, identity, gitRepos) ? "muted" : "unreported";
  if (!attached.every(({ rule, gitRepo }) => isMutedFor(rule, gitRepo))) return null;
  // A GitRepo's suspension does not mute a rule with `isFinal`, so such a rule is muted by its Notification.
  return attached.every(({ rule, gitRepo }) => gitRepo.suspended && !rule.isFinal) ? "suspended" : "muted";
}

/** The GitRepo's current rule for the stream, muted or not. */
function findStreamRule(state: CoreState, { identity, destinationType }: StreamState, gitRepo: GitRepoRecord): Rule | undefined {
  const configured = resolveGitRepoRules(state, gitRepo);
  const isHistory = getDestinationTraits(destinationType).keepsRollouts === true;
  const view = isHistory ? state.inventory.view(gitRepo.uid) : null;
  const rules = view === null ? configured : splitHistoriesByStage(state, addAppNames(state, view), configured);
  return rules.find(
    (it) =>
      isRuleForStream(it, identity) &&
      isGroupingRule(it) === isGroupStream(identity) &&
      subscribesToSubject(it, identity.subject),
  );
}

/** True if the members of an empty group may still exist: on another branch, in another repository, or in another shard. */
function mayMembersExistElsewhere(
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

/** True if the rule reports the subject of a stream. Every rule has a stream for rollouts, whose subject is "". */
export function subscribesToSubject(rule: Rule, subject: string): boolean {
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
    state.notifications.resolution.levels.hasInvalid(identity, gitRepos) ||
    hasStreamTarget(state, identity, gitRepos) === "unreadable"
  );
}

/** Whether a Notification still has the stream's target; "unreadable" if an invalid Notification may have it. */
export function hasStreamTarget({ notifications }: CoreState, identity: StreamIdentity, gitRepos: readonly GitRepoRecord[]) {
  return identity.target === "" || notifications.resolution.levels.hasTarget(identity, gitRepos);
}
