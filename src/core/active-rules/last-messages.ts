import { isAppStream } from "../delivery/stream/reported-apps.ts";
import { reportAllAppsRemoved } from "../reports/apps/app-removal.ts";
import { toAppStreamRule } from "../reports/apps/app-records.ts";
import type { CoreState } from "../state/core-state.ts";
import { reportFailureGone, reportBundleGone } from "../reports/events/failure-gone.ts";
import { setFinalRule } from "../reports/commits/orphan.ts";
import { withdrawWaitingMessages } from "../delivery/stream/queue.ts";
import { bundlePrefix, untargetedPrefix } from "../reports/events/event-identity.ts";
import type { StreamState } from "../delivery/stream/stream.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { reportGitRepoRemoved } from "../reports/events/git-repo-events.ts";
import { getRuleAuthor, type Rule } from "../notification/rule.ts";
import { getNotificationKey } from "../state/notification-set.ts";
import { resolveGitRepoRules } from "./notifications.ts";
import { isRuleForStream, findDeletedGitRepoRule } from "../state/rule-for-deleted-git-repo.ts";
import type { OrphanReason } from "../delivery/stream/orphan-state.ts";
import { closeUntargetedStream } from "../reports/apps/untargeted-events.ts";
import { hasPaged } from "../delivery/stream/alerted-receivers.ts";
import { isPager } from "../destination/receiver.ts";
import { findResolveRule } from "../state/previous-rule.ts";
import { hasStreamTarget } from "./orphan-reason.ts";

// Runs just before a stream becomes an orphan, which is a stream without a GitRepo or a rule. For example, a GitRepo is deleted
// while one of its apps has an open alert: no later verdict would resolve the alert, so the resolve is queued here.

/**
 * Queues the last messages of a stream that has lost its rule. A pager always gets them; other receivers only if nothing but the
 * target was removed. Returns "vacant" if the stream must send its whole queue, because a pager waits for a resolve.
 */
export function endUnreportedStream(
  state: CoreState,
  { stream, gitRepos }: { stream: StreamState; gitRepos: readonly GitRepoRecord[] },
  now: number,
): OrphanReason {
  const pager = findPagerToResolve(state, stream);
  const rule = pager ?? findRemovedTargetRule(state, stream, gitRepos);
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
export function endDeletedStream(state: CoreState, stream: StreamState, now: number): void {
  const pager = findPagerToResolve(state, stream);
  // A pager with an open alert gets its resolve even if the GitRepo was no longer reported.
  const isUnwanted = wasUnreported(stream) && pager === null;
  if (isUnwanted) withdrawWaitingMessages(stream);
  // A rule with `isPrevious` is no longer in effect, and only resolves the alerts that it has opened.
  const isResolvingAtPager = stream.rule?.isPrevious === true && pager !== null;
  const rule = isResolvingAtPager ? pager : (findDeletedGitRepoRule(state, stream) ?? pager);
  setFinalRule(rule && isAppStream(stream.identity) ? toAppStreamRule(rule) : rule, stream);
  if (!isUnwanted) reportDeletion(state, { stream, rule }, now);
  reportFailureGone(state.delivery, { stream, rule: stream.rule, isDeleted: true }, now);
}

/** Queues the removal events. A stream is checked repeatedly, so most of them are queued only at the first check. */
function reportDeletion(state: CoreState, { stream, rule }: { stream: StreamState; rule: Rule | null }, now: number): void {
  const wasEndedBefore = stream.orphanedFor === "removed";
  reportAllAppsRemoved(state.delivery, { stream, rule, reason: "removed" }, now);
  if (wasEndedBefore) return;
  closeUntargetedStream(state.delivery, { stream, rule, isResolved: false }, now);
  reportGitRepoRemoved(state, stream, now);
  if (rule !== null && stream.identity.subject.startsWith(bundlePrefix)) reportBundleGone(state.delivery, { stream, rule }, now);
}

/**
 * The rule for the last message of a target that was removed from its Notification; null if more than the target was removed.
 * After a restart the target's own rule is unknown, so the unnamed target's rule is used.
 */
function findRemovedTargetRule(
  state: CoreState,
  { identity, rule }: StreamState,
  gitRepos: readonly GitRepoRecord[],
): Rule | null {
  const isTargetKnownToBeGone = hasStreamTarget(state, identity, gitRepos) === false;
  if (!isTargetKnownToBeGone) return null;
  const unnamed = gitRepos
    .flatMap((it) => resolveGitRepoRules(state, it))
    .find((it) => isRuleForStream(it, { ...identity, target: "" }));
  const ruleOfDestination = unnamed ?? rule;
  if (ruleOfDestination === null) return null;
  const spec = state.notifications.byKey.get(getNotificationKey(getRuleAuthor(ruleOfDestination)))?.notification?.spec;
  const isNotificationInEffect = spec !== undefined && spec.suspend !== true;
  return isNotificationInEffect ? (rule ?? ruleOfDestination) : null;
}

/**
 * True if no rule selected the GitRepo any more, or the GitRepo itself was suspended: its removal is then not reported. If only
 * the Notification is suspended, the message waits instead.
 */
function wasUnreported(stream: StreamState): boolean {
  return stream.orphanedFor === "unreported" || stream.orphanedFor === "suspended";
}
