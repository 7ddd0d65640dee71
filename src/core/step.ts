import { afterSend } from "./reports/after-send.ts";
import { judgeWithMore, takeDueWakes } from "./reconcile/await-more.ts";
import { type DeliveryInput, dueMs as deliveryDueMs, dueEffects, take as takeDelivery } from "./delivery/step.ts";
import { takeWorkloadAnswer } from "./reconcile/explain-judgements.ts";
import { isOfCluster } from "./reports/events/news-identity.ts";
import { checkClusters, noteClusterChange } from "./reconcile/check-clusters.ts";
import { touchClusters } from "./state/cluster-watch.ts";
import { isReported } from "./active-rules/notification-report.ts";
import { commentRows } from "./reports/comments/comment-rows.ts";
import { sweepOrphans } from "./reports/commits/orphan.ts";
import { unpark } from "./delivery/sending/unpark.ts";
import type { CommentRow } from "./message/comment/comment-row.ts";
import type { Message } from "./message/message.ts";
import type { InquiryAnswer } from "./git/inquiry-answer.ts";
import type { Inquiry } from "./git/inquiry.ts";
import { forgetAppNames, siblingsOf } from "./state/app-names.ts";
import { isSelectedAlike } from "./notification/resolving/match.ts";
import type { CommitNode, PullRequest, Repository } from "./git/relation.ts";
import type { FleetChange, GitRepoRecord, RecordChange } from "./fleet/record.ts";
import { isSameRecord } from "./fleet/same-record.ts";
import { handoverDueMs, isInAnotherShard } from "./shards/handover.ts";
import { type OthersDocuments, arrive, askForArrivals, forgetGitRepo, leave, takeOver } from "./shards/take-over.ts";
import type { CoreEffect } from "./state/core-effect.ts";
import { awaitsCheckin, routineCheckinOf } from "./verdict/tracking/routine-checkin.ts";
import { noteIdlePoll } from "./verdict/tracking/track.ts";
import { type CoreState, recheckRules, reportSoon } from "./state/core-state.ts";
import { takeOpenBundles } from "./reports/events/bundle-news.ts";
import type { WatchedSpan } from "./gate/observation.ts";
import { takeWatched } from "./reports/gates.ts";
import { decideTouched } from "./reconcile/decide-touched.ts";
import {
  type NotificationChange,
  applyChanges,
  changeNotification,
  completeNotifications,
  noteWorkspace,
} from "./active-rules/change-notifications.ts";
import {
  noteDelivered,
  reportDueMs,
  reportNotifications,
  warnOfAbandoned,
  warnOfOtherWriters,
} from "./active-rules/notifications.ts";
import { noteAnswer } from "./active-rules/stuck-reports.ts";
import { takePush, touchGitRepos, touchRepository } from "./reconcile/wake-git-readers.ts";
import { orphanStreams } from "./active-rules/orphan-streams.ts";
import { isHostKind } from "./destination/kinds.ts";
import type { WorkloadAnswer, WorkloadRead } from "./workloads/workload-reads.ts";
import { keepLastLabels } from "./state/rule-for-deleted-git-repo.ts";
import { endFormerAlerts, noteAlerts } from "./active-rules/former-receivers.ts";
import { checkSecrets, takeSecretAnswers } from "./active-rules/preflight/preflight.ts";
import type { SecretAnswers } from "./state/secret-checks.ts";

export type CoreInput =
  | DeliveryInput
  | { readonly kind: "fleet"; readonly change: FleetChange }
  | { readonly kind: "notification"; readonly change: NotificationChange }
  /** All lists and Deliveries were read: from now on a missing object is deleted. `seesHelmOps`: HelmOps can be read here. */
  | { readonly kind: "synced"; readonly seesHelmOps?: boolean }
  | { readonly kind: "answered"; readonly inquiry: Inquiry; readonly answer: InquiryAnswer; readonly askedMs: number }
  | { readonly kind: "pushed"; readonly repository: Repository; readonly commits: readonly CommitNode[] }
  | { readonly kind: "workloadsRead"; readonly read: WorkloadRead; readonly answer: WorkloadAnswer }
  | { readonly kind: "secretsChecked"; readonly answers: SecretAnswers }
  | { readonly kind: "installed" }
  | { readonly kind: "watched"; readonly span: WatchedSpan }
  /** The system clock was set back, and `now` is this far ahead of it. */
  | { readonly kind: "clock"; readonly aheadMs: number }
  | { readonly kind: "takenOver"; readonly gitRepoUids: readonly string[]; readonly others: OthersDocuments };

/** Inputs that can change a Notification's status. A poll of a GitRepo cannot. */
const reportedInputs: ReadonlySet<CoreInput["kind"]> = new Set<CoreInput["kind"]>(["synced", "sent", "answered"]);

/**
 * Takes a batch of inputs and returns the effects to perform now (their types state the contract). Observe → decide → act →
 * learn: inputs update the inventory, touched GitRepos are judged, their streams are considered, and due effects are returned.
 *
 * Mutates the state that it owns. Nothing is decided before "synced": a half-read world looks like a deleted one.
 */
export function step(state: CoreState, inputs: readonly CoreInput[], now: number): CoreEffect[] {
  const effects: CoreEffect[] = [];
  for (const input of inputs) effects.push(...take(state, input, now));
  if (inputs.some((it) => reportedInputs.has(it.kind))) state.isReportDue = true;
  if (inputs.some((it) => it.kind === "notification")) reportSoon(state, now);
  // The process is stopping, and the next one cannot know the send times of streams that are deleted by then.
  if (inputs.some((it) => it.kind === "flush")) reportSoon(state, now, 0);
  if (!state.isSynced) return effects;
  if (state.notifications.edited.size > 0) applyChanges(state, now);
  takeDueWakes(state, now);
  effects.push(...askForArrivals(state, now));
  // Each verdict may begin or end a wait.
  if (state.toJudge.size > 0) state.isReportDue = true;
  effects.push(...decideTouched(state, now));
  orphanStreams(state, now);
  effects.push(...checkClusters(state, now));
  effects.push(...sweepOrphans(state.delivery, (it) => isInAnotherShard(state.handover, it), now));
  effects.push(...dueEffects(state.delivery, now));
  endFormerAlerts(state, effects, now);
  for (const inquiry of state.knownGit.takeDue(now)) effects.push({ kind: "ask", inquiry });
  for (const read of state.workloads?.takeDue() ?? []) effects.push({ kind: "readWorkloads", read });
  if (effects.some((it) => it.kind === "note" && isReported(it.note))) state.isReportDue = true;
  effects.push(...warnOfAbandoned(state, effects), ...warnOfOtherWriters(state, effects), ...reportNotifications(state, now));
  effects.push(...checkSecrets(state, effects, now));
  return effects;
}

/** The time (milliseconds) at which `step` must run even without input: 0 if work is left over, Infinity if never. */
export function dueMs(state: CoreState): number {
  if (!state.isSynced) return Infinity;
  if (state.toJudge.size > 0) return 0;
  return Math.min(
    state.wakes.soonestMs,
    state.clusterWatch.dueMs,
    deliveryDueMs(state.delivery),
    state.knownGit.nextDueMs(),
    reportDueMs(state),
    state.preflight?.secrets.dueMs ?? Infinity,
    handoverDueMs(state.handover),
  );
}

/** The rows of a pull request's comment, for the destination that writes it. This runs between steps and changes nothing. */
export function rowsFor(
  state: CoreState,
  { stream, message, pullRequest }: { stream: string; message: Message; pullRequest: PullRequest },
): readonly CommentRow[] {
  const known = state.delivery.streams.get(stream);
  return known === undefined ? [] : commentRows(state.delivery, { stream: known, message, pullRequest });
}

function take(state: CoreState, input: CoreInput, now: number): CoreEffect[] {
  switch (input.kind) {
    case "fleet":
      takeFleetChange(state, input.change, now);
      return [];
    case "notification":
      changeNotification(state, input.change, now);
      return [];
    case "synced":
      state.isSynced = true;
      state.seesHelmOps &&= input.seesHelmOps ?? true;
      state.clusterWatch.syncedMs = now;
      completeNotifications(state, now);
      return [];
    case "sent":
      return takeSent(state, input, now);
    case "saveConflicted":
      return takeConflict(state, input, now);
    case "answered":
      noteAnswer(state, input);
      if (state.knownGit.answer(input, now)) touchRepository(state, input.inquiry);
      return [];
    case "workloadsRead":
      return takeWorkloadAnswer(state, input, now);
    case "secretsChecked":
      takeSecretAnswers(state, input.answers, now);
      return [];
    case "pushed":
      takePush(state, input);
      return [];
    case "installed":
      state.knownGit.retryFailed(now);
      unpark(state.delivery, (stream) => isHostKind(stream.destinationType), now);
      return [];
    case "clock":
      // The clock was just set back: a cluster that seemed offline by the wrong date may be online.
      if (input.aheadMs > state.clusterWatch.aheadMs) touchClusters(state);
      state.clusterWatch.aheadMs = input.aheadMs;
      return [];
    case "watched":
      return takeWatched(state, input.span);
    case "takenOver":
      return takeArrivals(state, input, now);
    default:
      return takeDelivery(state.delivery, input, now);
  }
}

function takeSent(state: CoreState, input: Extract<CoreInput, { kind: "sent" }>, now: number): CoreEffect[] {
  touchAfter(state, input);
  const effects = takeDelivery(state.delivery, input, now);
  noteDelivered(state, effects, now);
  afterSend(state.delivery, effects, now);
  noteAlerts(state, effects, now);
  return effects;
}

/**
 * Merges another process's write, and checks all streams again. That process may have stored streams whose GitRepo or rule is
 * gone, or whose bundle or cluster was never reported here.
 */
function takeConflict(state: CoreState, input: Extract<CoreInput, { kind: "saveConflicted" }>, now: number): CoreEffect[] {
  state.checksAllForOrphans = true;
  const effects = takeDelivery(state.delivery, input, now);
  takeOpenBundles(state);
  touchClusters(state);
  return effects;
}

function takeArrivals(state: CoreState, input: Extract<CoreInput, { kind: "takenOver" }>, now: number): CoreEffect[] {
  const awaited = input.gitRepoUids.filter((uid) => state.handover.arrivals.has(uid));
  const effects = takeOver(state, input, now);
  for (const uid of awaited) if (!state.handover.arrivals.has(uid)) takeElsewhere(state, uid, null);
  return effects;
}

/** Records a GitRepo of another shard; `after` is null once it has left. This shard's GitRepos may gain or lose a context. */
function takeElsewhere(state: CoreState, uid: string, after: GitRepoRecord | null): void {
  const before = state.gitReposElsewhere.replace(uid, after);
  // A Notification may have got its first GitRepo, or lost its last.
  if (!hasSameRules(before, after)) state.isReportDue = true;
  recheckSiblings(state, before, after);
}

function takeFleetChange(state: CoreState, change: FleetChange, now: number): void {
  if (change.kind === "put" && (change.record.kind === "GitRepo" || change.record.kind === "Cluster"))
    noteWorkspace(state, change.record.namespace);
  if (change.kind === "elsewhere") {
    noteWorkspace(state, change.gitRepo.namespace);
    takeElsewhere(state, change.gitRepo.uid, change.gitRepo);
    leave(state, change.gitRepo);
    return takeRecordChange(state, { kind: "remove", recordKind: "GitRepo", uid: change.gitRepo.uid }, now);
  }
  if (change.kind === "remove" && change.recordKind === "GitRepo") {
    forgetGitRepo(state, change.uid);
    takeElsewhere(state, change.uid, null);
  }
  return takeRecordChange(state, change, now);
}

function takeRecordChange(state: CoreState, change: RecordChange, now: number): void {
  const kind = change.kind === "put" ? change.record.kind : change.recordKind;
  const checkedIn = routineCheckinOf(change, state.inventory);
  const before = state.inventory.recordOf(change);
  if (kind === "Cluster") noteClusterChange(state, { before, change, isRoutine: checkedIn !== null }, now);
  state.losses.note(change, now);
  for (const uid of state.inventory.apply(change)) {
    state.stagings.follow(uid, { before, change });
    if (kind === "GitRepo") takeGitRepo(state, uid, now);
    else if (kind === "Bundle" || kind === "BundleDeployment") judgeWithMore(state, { uid, before, change }, now);
    else if (checkedIn === null || awaitsCheckin(state.memories.get(uid), checkedIn)) state.toJudge.add(uid);
  }
  if (kind === "ClusterGroup") touchClusters(state);
  // A target may have got its first cluster, or lost its last.
  if (kind === "ClusterGroup" || (kind === "Cluster" && checkedIn === null)) state.isReportDue = true;
  // The inventory knows no GitRepo of a cluster that has lost all its bundles.
  if (kind === "Cluster" && change.kind === "remove")
    for (const [uid, { absences }] of state.memories) if (absences.untargeted.length > 0) state.toJudge.add(uid);
}

/** Follows a GitRepo that was created, changed or deleted. */
function takeGitRepo(state: CoreState, uid: string, now: number): void {
  const after = state.inventory.view(uid)?.gitRepo ?? null;
  const before = state.gitRepos.replace(uid, after);
  if (isIdlePoll(state, before, after)) return;
  state.toJudge.add(uid);
  if (before === null && after !== null) arrive(state, after, now);
  if (before !== null && after === null) keepLastLabels(state, before);
  recheckSiblings(state, before, after);
}

function recheckSiblings(state: CoreState, before: GitRepoRecord | null, after: GitRepoRecord | null): void {
  if (!state.isSynced || hasSameRules(before, after)) return;
  forgetAppNames(state, before, after);
  // Another receiver may now report an app of a silent cluster.
  touchClusters(state);
  for (const gitRepo of [before, after].filter((it) => it !== null)) {
    recheckRules(state, gitRepo);
    touchGitRepos(state, siblingsOf(state, gitRepo));
  }
}

/** True if the GitRepo was only polled again and shows nothing new. */
function isIdlePoll({ memories }: CoreState, before: GitRepoRecord | null, after: GitRepoRecord | null): boolean {
  if (before === null || after === null) return false;
  const memory = memories.get(after.uid);
  return (
    memory !== undefined && isSameRecord({ ...before, lastPollingMs: after.lastPollingMs }, after) && noteIdlePoll(memory, after)
  );
}

/**
 * True if no stream gains or loses its rule or GitRepo. Rules depend on a GitRepo's name, labels and repository, and groups on
 * its branch or revision. A poll changes none of these.
 */
function hasSameRules(before: GitRepoRecord | null, after: GitRepoRecord | null): boolean {
  if (before === null || after === null) return before === after;
  return before.suspended === after.suspended && isSelectedAlike(before, after);
}

/** Schedules a new verdict on the subject of a failed message, because the message may no longer be true at its retry. */
function touchAfter(state: CoreState, { stream: key, outcome }: Extract<CoreInput, { kind: "sent" }>): void {
  const stream = state.delivery.streams.get(key);
  if (stream === undefined) return;
  // Only a check of the clusters closes the stream of one that is back.
  if (isOfCluster(stream.identity)) touchClusters(state);
  else if (outcome.kind !== "delivered") state.toJudge.add(stream.gitRepoUid);
}
