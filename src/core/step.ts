import { recordSendResult } from "./reports/record-send.ts";
import { debounceEvaluation, processDueWakes } from "./reconcile/debounce.ts";
import { type DeliveryInput, getDeliveryDueMs, collectDueEffects, applyDeliveryInput } from "./delivery/step.ts";
import { handleWorkloadResult } from "./reconcile/explain-workloads.ts";
import { isClusterStream } from "./reports/events/event-identity.ts";
import { checkClusters, recordClusterChange } from "./reconcile/check-clusters.ts";
import { scheduleClusterCheck } from "./state/cluster-watch.ts";
import { affectsNotificationStatus } from "./active-rules/notification-report.ts";
import { buildCommentRows } from "./reports/comments/comment-rows.ts";
import { sweepOrphans } from "./reports/commits/orphan.ts";
import { unparkStreams } from "./delivery/sending/unpark.ts";
import type { CommentRow } from "./message/comment/comment-row.ts";
import type { Message } from "./message/message.ts";
import type { GitQueryResult } from "./git/query-result.ts";
import type { GitQuery } from "./git/query.ts";
import { invalidateAppNames, findSiblingGitRepos } from "./state/app-names.ts";
import { hasSameRuleInputs } from "./notification/resolving/match.ts";
import type { CommitNode, PullRequest, Repository } from "./git/relation.ts";
import type { FleetChange, GitRepoRecord, RecordChange } from "./fleet/record.ts";
import { isSameRecord } from "./fleet/same-record.ts";
import { getHandoverDueMs, isInAnotherShard } from "./shards/handover.ts";
import {
  type OtherShardDocuments,
  recordShardArrival,
  requestTakeOvers,
  dropFromHandover,
  recordShardDeparture,
  takeOver,
} from "./shards/take-over.ts";
import type { CoreEffect } from "./state/core-effect.ts";
import { isAwaitingCheckin, detectRoutineCheckin } from "./verdict/tracking/routine-checkin.ts";
import { recordIdlePoll } from "./verdict/tracking/track.ts";
import { type CoreState, recheckRules, scheduleStatusReport } from "./state/core-state.ts";
import { adoptOpenBundleStreams } from "./reports/events/bundle-events.ts";
import type { WatchedInterval } from "./gate/observation.ts";
import { recordWatchProgress } from "./reports/gates.ts";
import { decideQueued } from "./reconcile/decide-queued.ts";
import {
  type NotificationChange,
  applyNotificationChanges,
  recordNotificationChange,
  completeNotifications,
  recordWorkspace,
} from "./active-rules/change-notifications.ts";
import {
  recordLastSent,
  getReportDueMs,
  reportNotifications,
  buildAbandonedWarnings,
  buildOtherWriterWarnings,
} from "./active-rules/notifications.ts";
import { recordGitError } from "./active-rules/stuck-reports.ts";
import { handlePush, requeueGitRepos, requeueRepository } from "./reconcile/wake-git-readers.ts";
import { orphanStreams } from "./active-rules/orphan-streams.ts";
import { isHostKind } from "./destination/kinds.ts";
import type { WorkloadResult, WorkloadRead } from "./workloads/workload-reads.ts";
import { keepLastLabels } from "./state/rule-for-deleted-git-repo.ts";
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
const reportedInputs: ReadonlySet<CoreInput["kind"]> = new Set<CoreInput["kind"]>(["synced", "sent", "answered"]);

/**
 * Applies a batch of inputs and returns the effects to perform now (their types state the contract). Inputs update the inventory,
 * the affected GitRepos are evaluated, their streams are updated, and the due effects are returned.
 *
 * Mutates the state that it owns. Nothing is decided before "synced", because objects that are not listed yet would look deleted.
 */
export function step(state: CoreState, inputs: readonly CoreInput[], now: number): CoreEffect[] {
  const effects: CoreEffect[] = [];
  for (const input of inputs) effects.push(...handleInput(state, input, now));
  if (inputs.some((it) => reportedInputs.has(it.kind))) state.isReportDue = true;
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
  { stream, message, pullRequest }: { stream: string; message: Message; pullRequest: PullRequest },
): readonly CommentRow[] {
  const known = state.delivery.streams.get(stream);
  return known === undefined ? [] : buildCommentRows(state.delivery, { stream: known, message, pullRequest });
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

/** Records a GitRepo of another shard; `after` is null once it has left. This shard's GitRepos may gain or lose a context. */
function updateOtherShardGitRepo(state: CoreState, uid: string, after: GitRepoRecord | null): void {
  const before = state.gitReposElsewhere.replace(uid, after);
  // A Notification may have got its first GitRepo, or lost its last.
  if (!hasSameRules(before, after)) state.isReportDue = true;
  recheckSiblings(state, before, after);
}

function handleFleetChange(state: CoreState, change: FleetChange, now: number): void {
  if (change.kind === "put" && (change.record.kind === "GitRepo" || change.record.kind === "Cluster"))
    recordWorkspace(state, change.record.namespace);
  if (change.kind === "elsewhere") {
    recordWorkspace(state, change.gitRepo.namespace);
    updateOtherShardGitRepo(state, change.gitRepo.uid, change.gitRepo);
    recordShardDeparture(state, change.gitRepo);
    return handleRecordChange(state, { kind: "remove", recordKind: "GitRepo", uid: change.gitRepo.uid }, now);
  }
  if (change.kind === "remove" && change.recordKind === "GitRepo") {
    dropFromHandover(state, change.uid);
    updateOtherShardGitRepo(state, change.uid, null);
  }
  return handleRecordChange(state, change, now);
}

function handleRecordChange(state: CoreState, change: RecordChange, now: number): void {
  const kind = change.kind === "put" ? change.record.kind : change.recordKind;
  const checkedIn = detectRoutineCheckin(change, state.inventory);
  const before = state.inventory.getRecord(change);
  if (kind === "Cluster") recordClusterChange(state, { before, change, isRoutine: checkedIn !== null }, now);
  state.losses.record(change, now);
  for (const uid of state.inventory.apply(change)) {
    state.stageResolvers.applyChange(uid, { before, change });
    if (kind === "GitRepo") handleGitRepoChange(state, uid, now);
    else if (kind === "Bundle" || kind === "BundleDeployment") debounceEvaluation(state, { uid, before, change }, now);
    else if (checkedIn === null || isAwaitingCheckin(state.memories.get(uid), checkedIn)) state.toEvaluate.add(uid);
  }
  if (kind === "ClusterGroup") scheduleClusterCheck(state);
  // A target may have got its first cluster, or lost its last.
  if (kind === "ClusterGroup" || (kind === "Cluster" && checkedIn === null)) state.isReportDue = true;
  // The inventory has no GitRepo for a cluster that has lost all its bundles.
  if (kind === "Cluster" && change.kind === "remove")
    for (const [uid, { absences }] of state.memories) if (absences.untargeted.length > 0) state.toEvaluate.add(uid);
}

/** Handles a GitRepo that was created, changed or deleted. */
function handleGitRepoChange(state: CoreState, uid: string, now: number): void {
  const after = state.inventory.view(uid)?.gitRepo ?? null;
  const before = state.gitRepos.replace(uid, after);
  if (isIdlePoll(state, before, after)) return;
  state.toEvaluate.add(uid);
  if (before === null && after !== null) recordShardArrival(state, after, now);
  if (before !== null && after === null) keepLastLabels(state, before);
  recheckSiblings(state, before, after);
}

function recheckSiblings(state: CoreState, before: GitRepoRecord | null, after: GitRepoRecord | null): void {
  if (!state.isSynced || hasSameRules(before, after)) return;
  invalidateAppNames(state, before, after);
  // Another receiver may now report an app of an offline cluster.
  scheduleClusterCheck(state);
  for (const gitRepo of [before, after].filter((it) => it !== null)) {
    recheckRules(state, gitRepo);
    requeueGitRepos(state, findSiblingGitRepos(state, gitRepo));
  }
}

/** True if the GitRepo was only polled again and shows nothing new. */
function isIdlePoll({ memories }: CoreState, before: GitRepoRecord | null, after: GitRepoRecord | null): boolean {
  if (before === null || after === null) return false;
  const memory = memories.get(after.uid);
  return (
    memory !== undefined &&
    isSameRecord({ ...before, lastPollingMs: after.lastPollingMs }, after) &&
    recordIdlePoll(memory, after)
  );
}

/**
 * True if no stream gains or loses its rule or GitRepo. Rules depend on a GitRepo's name, labels and repository, and groups on
 * its branch or revision. A poll changes none of these.
 */
function hasSameRules(before: GitRepoRecord | null, after: GitRepoRecord | null): boolean {
  if (before === null || after === null) return before === after;
  return before.suspended === after.suspended && hasSameRuleInputs(before, after);
}

/** Schedules a new verdict on the subject of a failed message, because the message may no longer be true at its retry. */
function requeueAfterSend(state: CoreState, { stream: key, outcome }: Extract<CoreInput, { kind: "sent" }>): void {
  const stream = state.delivery.streams.get(key);
  if (stream === undefined) return;
  // Only a check of the clusters closes the stream of one that is back.
  if (isClusterStream(stream.identity)) scheduleClusterCheck(state);
  else if (outcome.kind !== "delivered") state.toEvaluate.add(stream.gitRepoUid);
}
