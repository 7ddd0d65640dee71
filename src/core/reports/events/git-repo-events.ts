import type { CoreState } from "../../state/core-state.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { type StageLookup, reportEvent, applyStreamRule } from "./report-event.ts";
import { showsRollout } from "./failure-gone.ts";
import { buildGitRepoIdentity, gitRepoSubject } from "./event-identity.ts";
import { predictReceived } from "../../delivery/stream/received.ts";
import { type StreamState, toStreamKey } from "../../delivery/stream/stream.ts";
import { withdrawStaleMessages } from "../../delivery/stream/withdraw.ts";
import { listPossiblePositions } from "../../delivery/stream/receiver-position.ts";
import type { GitRepoRecord } from "../../fleet/record.ts";
import { mayAcceptEvent, setAcceptedStages } from "../../message/rule-filter.ts";
import { composeEventMessage } from "../../message/compose-event.ts";
import { getRuleAuthor, isCreatedSince, type Rule } from "../../notification/rule.ts";
import { getNotificationKey } from "../../state/notification-set.ts";
import { restoreGitRepoMemory } from "../../state/restored-memory.ts";
import { findDeletedGitRepoRule } from "../../state/rule-for-deleted-git-repo.ts";
import { addRemovedBundles } from "../changes/since-last-run.ts";
import { isHistoryRule } from "../../notification/resolving/context-conflicts.ts";

/** A GitRepo that is older than this when it is first seen is not reported as added. */
const addedMsMax = 86_400_000;

/**
 * Reports `GitRepoAdded` for a GitRepo that was created with or after the Notification. This is about the whole GitRepo, so only
 * the unnamed target's rule reports it. The stream stays open, or each restart would report it again.
 */
export function reportGitRepoAdded(
  state: CoreState,
  { rule, gitRepo, getStages }: { rule: Rule; gitRepo: GitRepoRecord; getStages: StageLookup },
  now: number,
): DeliveryEffect[] {
  if (rule.target !== "" || !wantsGitRepoEvents(rule)) return [];
  const identity = buildGitRepoIdentity(rule, gitRepo);
  const existing = state.delivery.streams.get(toStreamKey(identity));
  // A queued message is sent with the current rule, whether that subscribes to `GitRepoAdded` or `GitRepoRemoved`.
  if (existing !== undefined) applyStreamRule(state.delivery, { stream: existing, rule }, now);
  // The rule may have unsubscribed after the message was queued.
  if (!mayAcceptEvent(rule, { type: "GitRepoAdded" }))
    return existing?.queue.at(-1)?.event === "GitRepoAdded"
      ? withdrawStaleMessages(state.delivery, { stream: existing, rule }, now)
      : [];
  const isReportable = isCreatedSince(rule, gitRepo) && (now - gitRepo.creationMs <= addedMsMax || existing !== undefined);
  if (!isReportable) return [];
  const message = composeEventMessage(
    { event: "GitRepoAdded", target: "", gitRepo, key: null, startedMs: gitRepo.creationMs, failure: "" },
    now,
  );
  return reportEvent(
    state.delivery,
    { identity, rule, message: setAcceptedStages(rule, message, getStages(rule)), isNormal: false },
    now,
  ).effects;
}

/**
 * Reports `GitRepoRemoved` once, when the first stream loses its GitRepo, by the unnamed target's rule
 * (`findDeletedGitRepoRule`). The message waits while the Notification is suspended.
 */
export function reportGitRepoRemoved(state: CoreState, stream: StreamState, now: number): void {
  const { identity } = stream;
  if (identity.subject !== "" && identity.subject !== gitRepoSubject) return;
  const named = { namespace: identity.gitRepoNamespace, name: identity.gitRepoName };
  const rule = findRemovalRule(state, stream);
  if (rule === null || endsEditedMessage(state, stream, rule)) return;
  const stored = { uid: stream.gitRepoUid, ...named, repo: stream.repo };
  const last = restoreGitRepoMemory(state, stored);
  const gitRepo = { ...stored, branch: "", revision: "", app: stream.app, ...last?.followed };
  const existing = state.delivery.streams.get(toStreamKey(buildGitRepoIdentity(rule, gitRepo)));
  if (existing !== undefined && hasReportedRemoval(existing, gitRepo.uid)) return;
  const commit = last?.key?.commit ?? listPossiblePositions(predictReceived(stream, rule)).at(-1)?.commit ?? "";
  const key = { gitRepoUid: stream.gitRepoUid, commit, generation: 0, forceSyncGeneration: 0 };
  const bare = composeEventMessage({ event: "GitRepoRemoved", target: "", gitRepo, key, startedMs: 0, failure: "" }, now);
  // The message is about the whole GitRepo, and a stream records only the bundles of its target.
  const onlyTargetStream =
    rule.targets.targets.length === 1 && state.delivery.streams.get(toStreamKey({ ...identity, subject: "" }));
  const message = onlyTargetStream ? addRemovedBundles(bare, onlyTargetStream.journal) : bare;
  reportEvent(state.delivery, { identity: buildGitRepoIdentity(rule, gitRepo), rule, message, isNormal: false }, now);
}

/** The rule that reports the deletion of the stream's GitRepo; null if the destination gets no such report. */
function findRemovalRule(state: CoreState, stream: StreamState): Rule | null {
  const { identity } = stream;
  const rule =
    identity.target === ""
      ? stream.rule
      : findDeletedGitRepoRule(state, { ...stream, identity: { ...identity, target: "" }, rule: null });
  // A history gets the removal in the stream of each target (`reportFailureGone`).
  if (rule === null || isHistoryRule(rule) || !mayAcceptEvent(rule, { type: "GitRepoRemoved" })) return null;
  // A suspended Notification that was deleted can never be resumed.
  const isPermanentlySuspended = rule.suspended && !state.notifications.byKey.has(getNotificationKey(getRuleAuthor(rule)));
  return isPermanentlySuspended ? null : rule;
}

/**
 * True if a chat message shows the whole GitRepo as deploying. `reportFailureGone` edits that message, so no new one is needed.
 */
function endsEditedMessage({ delivery }: CoreState, { identity }: StreamState, rule: Rule): boolean {
  const unnamed = delivery.streams.get(toStreamKey({ ...identity, target: "", subject: "" }));
  return unnamed !== undefined && (showsRollout(unnamed, rule) || unnamed.queue.at(-1)?.endsRollout === "gitRepo");
}

/** True if the removal of the GitRepo with this uid is queued or delivered. */
function hasReportedRemoval({ gitRepoUid, queue, acknowledged }: StreamState, uid: string): boolean {
  return gitRepoUid === uid && (queue.at(-1) ?? acknowledged)?.event === "GitRepoRemoved";
}

export function wantsGitRepoEvents(rule: Rule): boolean {
  return mayAcceptEvent(rule, { type: "GitRepoAdded" }) || mayAcceptEvent(rule, { type: "GitRepoRemoved" });
}
