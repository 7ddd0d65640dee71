import { recordSendResult } from "./reports/record-send.ts";
import { processDueWakes } from "./reconcile/debounce.ts";
import { type DeliveryInput, getDeliveryDueMs, collectDueEffects, applyDeliveryInput } from "./delivery/step.ts";
import { handleWorkloadResult } from "./reconcile/explain-workloads.ts";
import { isClusterStream } from "./reports/events/event-identity.ts";
import { checkClusters } from "./reconcile/check-clusters.ts";
import { scheduleClusterCheck } from "./state/cluster-watch.ts";
import { affectsNotificationStatus } from "./active-rules/notification-report.ts";
import { buildCommentRows } from "./reports/comments/comment-rows.ts";
import { sweepOrphans } from "./reports/commits/orphan.ts";
import { unparkStreams } from "./delivery/sending/unpark.ts";
import type { CommentRow } from "./message/comment/comment-row.ts";
import type { Message } from "./message/message.ts";
import type { GitQueryResult } from "./git/query-result.ts";
import type { GitQuery } from "./git/query.ts";
import type { CommitNode, PullRequest, Repository } from "./git/relation.ts";
import type { FleetChange } from "./fleet/record.ts";
import { getHandoverDueMs, isInAnotherShard } from "./shards/handover.ts";
import { type OtherShardDocuments, requestTakeOvers, takeOver } from "./shards/take-over.ts";
import type { CoreEffect } from "./state/core-effect.ts";
import { type CoreState, scheduleStatusReport } from "./state/core-state.ts";
import { adoptOpenBundleStreams } from "./reports/events/bundle-events.ts";
import type { WatchedInterval } from "./gate/observation.ts";
import { recordWatchProgress } from "./reports/gates.ts";
import { handleFleetChange, updateOtherShardGitRepo } from "./reconcile/fleet-changes.ts";
import { decideQueued } from "./reconcile/decide-queued.ts";
import {
  type NotificationChange,
  applyNotificationChanges,
  recordNotificationChange,
  completeNotifications,
} from "./active-rules/change-notifications.ts";
import {
  recordLastSent,
  getReportDueMs,
  reportNotifications,
  buildAbandonedWarnings,
  buildOtherWriterWarnings,
} from "./active-rules/notifications.ts";
import { recordGitError } from "./active-rules/stuck-reports.ts";
import { handlePush, requeueRepository } from "./reconcile/wake-git-readers.ts";
import { orphanStreams } from "./active-rules/orphan-streams.ts";
import { isHostKind } from "./destination/kinds.ts";
import type { WorkloadResult, WorkloadRead } from "./workloads/workload-reads.ts";
import { resolvePreviousAlerts, recordAlertedReceivers } from "./active-rules/previous-receivers.ts";
import { scheduleSecretChecks, applySecretResults } from "./active-rules/preflight/preflight.ts";
import type { SecretResults } from "./state/secret-checks.ts";

export type CoreInput =
  | DeliveryInput
  | { readonly kind: "fleet"; readonly change: FleetChange }
  | { readonly kind: "notification"; readonly change: NotificationChange }
  /** All lists and Deliveries were read: from now on a missing object is deleted. `seesHelmOps`: HelmOps can be read here. */
  | { readonly kind: "synced"; readonly seesHelmOps?: boolean }
  | { readonly kind: "answered"; readonly query: GitQuery; readonly answer: GitQueryResult; readonly requestedMs: number }
  | { readonly kind: "pushed"; readonly repository: Repository; readonly commits: readonly CommitNode[] }
  | { readonly kind: "workloadsRead"; readonly read: WorkloadRead; readonly answer: WorkloadResult }
  | { readonly kind: "secretsChecked"; readonly answers: SecretResults }
  | { readonly kind: "installed" }
  | { readonly kind: "watched"; readonly span: WatchedInterval }
  /** The system clock was set back, and `now` is this far ahead of it. */
  | { readonly kind: "clock"; readonly aheadMs: number }
  | { readonly kind: "takenOver"; readonly gitRepoUids: readonly string[]; readonly others: OtherShardDocuments };

/** Inputs that can change a Notification's status. A poll of a GitRepo cannot. */
const inputsAffectingStatus: ReadonlySet<CoreInput["kind"]> = new Set<CoreInput["kind"]>(["synced", "sent", "answered"]);

/**
 * Applies a batch of inputs and returns the effects to perform now (their types state the contract). Inputs update the inventory,
 * the affected GitRepos are evaluated, their streams are updated, and the due effects are returned.
 *
 * Mutates the state that it owns. Nothing is decided before "synced", because objects that are not listed yet would look deleted.
 */
export function step(state: CoreState, inputs: readonly CoreInput[], now: number): CoreEffect[] {
  const effects: CoreEffect[] = [];
  for (const input of inputs) effects.push(...handleInput(state, input, now));
  if (inputs.some((it) => inputsAffectingStatus.has(it.kind))) state.isReportDue = true;
  if (inputs.some((it) => it.kind === "notification")) scheduleStatusReport(state, now);
  // The process is stopping, and the next one cannot recover the send times of streams that are deleted by then.
  if (inputs.some((it) => it.kind === "flush")) scheduleStatusReport(state, now, 0);
  if (!state.isSynced) return effects;
  if (state.notifications.edited.size > 0) applyNotificationChanges(state, now);
  processDueWakes(state, now);
  effects.push(...requestTakeOvers(state, now));
  // Each verdict may begin or end a wait.
  if (state.toEvaluate.size > 0) state.isReportDue = true;
  effects.push(...decideQueued(state, now));
  orphanStreams(state, now);
  effects.push(...checkClusters(state, now));
  effects.push(...sweepOrphans(state.delivery, (it) => isInAnotherShard(state.handover, it), now));
  effects.push(...collectDueEffects(state.delivery, now));
  resolvePreviousAlerts(state, effects, now);
  for (const query of state.gitCaches.takeDue(now)) effects.push({ kind: "ask", inquiry: query });
  for (const read of state.workloads?.takeDue() ?? []) effects.push({ kind: "readWorkloads", read });
  if (effects.some((it) => it.kind === "note" && affectsNotificationStatus(it.note))) state.isReportDue = true;
  effects.push(
    ...buildAbandonedWarnings(state, effects),
    ...buildOtherWriterWarnings(state, effects),
    ...reportNotifications(state, now),
  );
  effects.push(...scheduleSecretChecks(state, effects, now));
  return effects;
}

/** The time (milliseconds) at which `step` must run even without input: 0 if work is left over, Infinity if never. */
export function getNextStepMs(state: CoreState): number {
  if (!state.isSynced) return Infinity;
  if (state.toEvaluate.size > 0) return 0;
  return Math.min(
    state.wakes.soonestMs,
    state.clusterWatch.dueMs,
    getDeliveryDueMs(state.delivery),
    state.gitCaches.nextDueMs(),
    getReportDueMs(state),
    state.preflight?.secrets.dueMs ?? Infinity,
    getHandoverDueMs(state.handover),
  );
}

/** The rows of a pull request's comment, for the destination that writes it. This runs between steps and changes nothing. */
export function getCommentRows(
  state: CoreState,
  { stream: key, message, pullRequest }: { stream: string; message: Message; pullRequest: PullRequest },
): readonly CommentRow[] {
  const stream = state.delivery.streams.get(key);
  return stream === undefined ? [] : buildCommentRows(state.delivery, { stream, message, pullRequest });
}

function handleInput(state: CoreState, input: CoreInput, now: number): CoreEffect[] {
  switch (input.kind) {
    case "fleet":
      handleFleetChange(state, input.change, now);
      return [];
    case "notification":
      recordNotificationChange(state, input.change, now);
      return [];
    case "synced":
      state.isSynced = true;
      state.canReadHelmOps &&= input.seesHelmOps ?? true;
      state.clusterWatch.syncedMs = now;
      completeNotifications(state, now);
      return [];
    case "sent":
      return handleSent(state, input, now);
    case "saveConflicted":
      return handleConflict(state, input, now);
    case "answered":
      recordGitError(state, input);
      if (state.gitCaches.handleResult(input, now)) requeueRepository(state, input.query);
      return [];
    case "workloadsRead":
      return handleWorkloadResult(state, input, now);
    case "secretsChecked":
      applySecretResults(state, input.answers, now);
      return [];
    case "pushed":
      handlePush(state, input);
      return [];
    case "installed":
      state.gitCaches.retryFailed(now);
      unparkStreams(state.delivery, (stream) => isHostKind(stream.destinationType), now);
      return [];
    case "clock":
      // The clock was just set back: a cluster that seemed offline by the wrong date may be online.
      if (input.aheadMs > state.clusterWatch.aheadMs) scheduleClusterCheck(state);
      state.clusterWatch.aheadMs = input.aheadMs;
      return [];
    case "watched":
      return recordWatchProgress(state, input.span);
    case "takenOver":
      return handleTakeOver(state, input, now);
    default:
      return applyDeliveryInput(state.delivery, input, now);
  }
}

function handleSent(state: CoreState, input: Extract<CoreInput, { kind: "sent" }>, now: number): CoreEffect[] {
  requeueAfterSend(state, input);
  const effects = applyDeliveryInput(state.delivery, input, now);
  recordLastSent(state, effects, now);
  recordSendResult(state.delivery, effects, now);
  recordAlertedReceivers(state, effects, now);
  return effects;
}

/**
 * Merges another process's write, and checks all streams again. That process may have stored streams whose GitRepo or rule is
 * gone, or whose bundle or cluster was never reported here.
 */
function handleConflict(state: CoreState, input: Extract<CoreInput, { kind: "saveConflicted" }>, now: number): CoreEffect[] {
  state.checksAllForOrphans = true;
  const effects = applyDeliveryInput(state.delivery, input, now);
  adoptOpenBundleStreams(state);
  scheduleClusterCheck(state);
  return effects;
}

function handleTakeOver(state: CoreState, input: Extract<CoreInput, { kind: "takenOver" }>, now: number): CoreEffect[] {
  const awaited = input.gitRepoUids.filter((uid) => state.handover.arrivals.has(uid));
  const effects = takeOver(state, input, now);
  for (const uid of awaited) if (!state.handover.arrivals.has(uid)) updateOtherShardGitRepo(state, uid, null);
  return effects;
}

/** Schedules a new verdict on the subject of a failed message, because the message may no longer be true at its retry. */
function requeueAfterSend(state: CoreState, { stream: key, outcome }: Extract<CoreInput, { kind: "sent" }>): void {
  const stream = state.delivery.streams.get(key);
  if (stream === undefined) return;
  // The stream of a cluster that is online again is closed only by `checkClusters`.
  if (isClusterStream(stream.identity)) scheduleClusterCheck(state);
  else if (outcome.kind !== "delivered") state.toEvaluate.add(stream.gitRepoUid);
}
