import { type DeliveryInput, dueMs as deliveryDueMs, handOut, take as takeDelivery } from "./delivery/step.ts";
import { isOfCluster, tellClusters, touchClusters } from "./news/cluster-news.ts";
import type { Note } from "./delivery/stream/effect.ts";
import { isRefused } from "./delivery/storage/reported-failure.ts";
import { commentRows } from "./delivery/sending/comment-rows.ts";
import { closingWaits, sweepOrphans } from "./delivery/deciding/orphan.ts";
import { unpark } from "./delivery/sending/unpark.ts";
import type { CommentRow } from "./message/comment-row.ts";
import type { Message } from "./message/message.ts";
import type { InquiryAnswer } from "./history/history.ts";
import type { Inquiry } from "./history/inquiry.ts";
import { parseRepository, repositoryKey, repositoryKeyOf } from "./history/parse-repository.ts";
import { limits } from "./limits.ts";
import { isSelectedAlike } from "./notification/match.ts";
import type { CommitNode, PullRequest, Repository } from "./history/relation.ts";
import type { GitRepoView } from "./fleet/inventory.ts";
import type { FleetChange, RecordChange } from "./fleet/record.ts";
import { isSameRecord } from "./fleet/same-record.ts";
import { handoverDueMs, isInAnotherShard } from "./shards/handover.ts";
import { type OthersDocuments, arrive, askForArrivals, forgetGitRepo, leave, takeOver } from "./shards/take-over.ts";
import type { CoreEffect } from "./state/core-effect.ts";
import { passPoll } from "./rollout/track.ts";
import type { CoreState } from "./state/core-state.ts";
import { takeOpenBundles } from "./news/bundle-news.ts";
import { decideTouched } from "./decide-touched.ts";
import {
  type NotificationChange,
  changeNotification,
  reportDueMs,
  reportNotifications,
  warnOfAbandoned,
} from "./notifications.ts";
import { orphanStreams } from "./orphan-streams.ts";

/** Everything that the core can be told. */
export type CoreInput =
  | DeliveryInput
  | { readonly kind: "fleet"; readonly change: FleetChange }
  | { readonly kind: "notification"; readonly change: NotificationChange }
  /** All lists were read once, and the Deliveries are loaded: from now on what is not there is gone. `seesHelmOps`: false where they cannot be read here. */
  | { readonly kind: "synced"; readonly seesHelmOps?: boolean }
  | { readonly kind: "answered"; readonly inquiry: Inquiry; readonly answer: InquiryAnswer; readonly askedMs: number }
  | { readonly kind: "pushed"; readonly repository: Repository; readonly commits: readonly CommitNode[] }
  | { readonly kind: "installed" }
  /** `now` is so far ahead of the date, which was set back. */
  | { readonly kind: "clock"; readonly aheadMs: number }
  | { readonly kind: "takenOver"; readonly gitRepoUids: readonly string[]; readonly others: OthersDocuments };

/** What can change a Notification's status: a poll's change of a GitRepo cannot. */
const reportedInputs: ReadonlySet<CoreInput["kind"]> = new Set<CoreInput["kind"]>(["synced", "notification", "sent"]);

/**
 * Takes a batch of inputs and returns what is to be done now (the contract is on the effects' types). Observe → decide → act → learn: the
 * inputs move the inventory, touched GitRepos are judged, their streams considered, and what is due is handed out.
 *
 * Mutates the state that it owns. Nothing is decided before "synced": a half-read world looks like a deleted one.
 */
export function step(state: CoreState, inputs: readonly CoreInput[], now: number): CoreEffect[] {
  const effects: CoreEffect[] = [];
  for (const input of inputs) effects.push(...take(state, input, now));
  if (inputs.some((it) => reportedInputs.has(it.kind))) state.isReportDue = true;
  if (inputs.some((it) => it.kind === "notification")) state.reportAtMs = Math.min(state.reportAtMs, now + limits.reportSoonMs);
  if (!state.isSynced) return effects;
  for (const uid of state.wakes.due(now)) state.toJudge.add(uid);
  effects.push(...askForArrivals(state, now));
  effects.push(...decideTouched(state, now));
  if (state.isStructureChanged) {
    state.isStructureChanged = false;
    state.isReportDue = true;
    orphanStreams(state, now);
  }
  effects.push(...tellClusters(state, now));
  effects.push(...sweepOrphans(state.delivery, (it) => isInAnotherShard(state.handover, it), now));
  effects.push(...handOut(state.delivery, now));
  for (const inquiry of state.history.takeDue(now)) effects.push({ kind: "ask", inquiry });
  if (effects.some((it) => it.kind === "note" && isReported(it.note))) state.isReportDue = true;
  effects.push(...warnOfAbandoned(state, effects), ...reportNotifications(state, now));
  return effects;
}

/** When `step` has something to do though nothing happens (milliseconds): 0 where it left something for the next one, Infinity where never. */
export function dueMs(state: CoreState): number {
  if (!state.isSynced) return Infinity;
  if (state.toJudge.size > 0) return 0;
  return Math.min(
    state.wakes.soonestMs,
    state.clusterWatch.dueMs,
    deliveryDueMs(state.delivery),
    state.history.nextDueMs(),
    reportDueMs(state),
    handoverDueMs(state.handover),
  );
}

/** The rows of a pull request's comment, for the destination that is about to write it; null: history does not tell yet, and is asked. */
export function rowsFor(
  state: CoreState,
  { stream, message, pullRequest }: { stream: string; message: Message; pullRequest: PullRequest },
  now: number,
): readonly CommentRow[] | null {
  const known = state.delivery.streams.get(stream);
  if (known === undefined) return [];
  const repository = parseRepository(message.gitRepo.repo);
  return commentRows(state.delivery, { stream: known, message, mergeCommit: pullRequest.mergeCommit }, (base, head) =>
    state.history.relation({ repository, base, head }, now),
  );
}

function take(state: CoreState, input: CoreInput, now: number): CoreEffect[] {
  switch (input.kind) {
    case "fleet":
      takeFleetChange(state, input.change);
      return [];
    case "notification":
      changeNotification(state, input.change, now);
      return [];
    case "synced":
      state.isSynced = true;
      state.seesHelmOps &&= input.seesHelmOps ?? true;
      state.clusterWatch.syncedMs = now;
      touchClusters(state);
      state.isStructureChanged = true;
      return [];
    case "sent":
      touchAfter(state, input);
      return takeDelivery(state.delivery, input, now);
    case "saveConflicted":
      return takeConflict(state, input, now);
    case "answered":
      if (state.history.answer(input, now)) touchRepository(state, input.inquiry.repository);
      return [];
    case "pushed":
      // An App hears of every repository that it is installed on. A GitRepo that names this one later asks GitHub instead.
      if (!state.gitReposOf.has(repositoryKey(input.repository))) return [];
      state.history.learn(input.repository, input.commits);
      touchRepository(state, input.repository);
      return [];
    case "installed":
      state.history.retryHopeless(now);
      unpark(state.delivery, (stream) => stream.destinationType !== "webhook", now);
      return [];
    case "clock":
      // It was set back just now: who was offline by the false date may not be.
      if (input.aheadMs > state.clusterWatch.aheadMs) touchClusters(state);
      state.clusterWatch.aheadMs = input.aheadMs;
      return [];
    case "takenOver":
      return takeOver(state, input, now);
    default:
      return takeDelivery(state.delivery, input, now);
  }
}

/** What another process has stored may be of a GitRepo or a rule that is gone since, or of a bundle or cluster that nobody here has told of. */
function takeConflict(state: CoreState, input: Extract<CoreInput, { kind: "saveConflicted" }>, now: number): CoreEffect[] {
  state.isStructureChanged = true;
  const effects = takeDelivery(state.delivery, input, now);
  takeOpenBundles(state);
  touchClusters(state);
  return effects;
}

function takeFleetChange(state: CoreState, change: FleetChange): void {
  if (change.kind === "elsewhere") {
    leave(state, change.gitRepo);
    return takeRecordChange(state, { kind: "remove", recordKind: "GitRepo", uid: change.gitRepo.uid });
  }
  if (change.kind === "remove" && change.recordKind === "GitRepo") forgetGitRepo(state, change.uid);
  return takeRecordChange(state, change);
}

function takeRecordChange(state: CoreState, change: RecordChange): void {
  const { kind, uid } = change.kind === "put" ? change.record : { kind: change.recordKind, uid: change.uid };
  const before = kind === "GitRepo" ? state.inventory.view(uid) : null;
  const touched = state.inventory.apply(change);
  const after = kind === "GitRepo" ? state.inventory.view(uid) : null;
  if (isIdlePoll(state, before, after)) return;
  for (const it of touched) state.toJudge.add(it);
  if (before === null && after !== null) arrive(state, after.gitRepo);
  if (!feedsTheSame(before, after)) changeStructure(state, [before, after]);
  if (kind === "Cluster" || kind === "ClusterGroup") touchClusters(state);
}

/** It was polled once more, and shows what is known already. */
function isIdlePoll({ memories }: CoreState, before: GitRepoView | null, after: GitRepoView | null): boolean {
  if (before === null || after === null) return false;
  const memory = memories.get(after.gitRepo.uid);
  const { lastPollingMs } = after.gitRepo;
  return (
    memory !== undefined && isSameRecord({ ...before.gitRepo, lastPollingMs }, after.gitRepo) && passPoll(memory, after.gitRepo)
  );
}

/** Others of the repository may get, or lose, what this one wrote. */
function changeStructure(state: CoreState, views: readonly (GitRepoView | null)[]): void {
  state.isStructureChanged = true;
  state.notifications.contextOwners = null;
  if (!state.isSynced) return;
  for (const view of views) {
    const repository = view === null ? null : parseRepository(view.gitRepo.repo);
    if (repository !== null) touchRepository(state, repository);
  }
}

/**
 * True where no stream gains or loses what feeds it: rules depend on a GitRepo's name, labels and repository, groups on what it follows there, and
 * nothing on what a poll changes.
 */
function feedsTheSame(before: GitRepoView | null, after: GitRepoView | null): boolean {
  if (before === null || after === null) return before === after;
  const [one, other] = [before.gitRepo, after.gitRepo];
  return one.suspended === other.suspended && isSelectedAlike(one, other);
}

/** What is taken back waits no longer, and fails no longer; what waits for a write fails with it; and a condition that cannot be told has no other sign. */
function isReported(note: Note): boolean {
  if (note.kind === "saved" || note.kind === "saveFailed" || note.kind === "saveConflicted") return isRefused(note);
  return note.kind === "superseded" || note.kind === "undecided";
}

/** What failed is looked at anew before it is tried again: it may no longer be so. */
function touchAfter(state: CoreState, { stream: key, outcome }: Extract<CoreInput, { kind: "sent" }>): void {
  const stream = state.delivery.streams.get(key);
  if (stream === undefined || outcome.kind === "delivered") return;
  if (isOfCluster(stream.identity)) touchClusters(state);
  else state.toJudge.add(stream.gitRepoUid);
}

/** Of a GitRepo that is gone, what it left pending may wait for an answer about its history as well. */
function touchRepository(state: CoreState, repository: Repository): void {
  const key = repositoryKey(repository);
  if ([...state.delivery.orphans].some((it) => closingWaits(it) && repositoryKeyOf(it.repo) === key))
    state.isStructureChanged = true;
  for (const uid of state.gitReposOf.get(key) ?? []) {
    state.toJudge.add(uid);
    const group = state.repositoryGroups.groupUidOf(uid);
    if (group !== null) state.toJudge.add(group);
  }
}
