import { resumeStream } from "../../delivery/stream/resume.ts";
import type { Message } from "../../message/message.ts";
import { evaluateRuleFilter } from "../../message/rule-filter.ts";
import { predictReceived, assumeReceived, clearPositions } from "../../delivery/stream/received.ts";
import { type Rule, withOrderEvery } from "../../notification/rule.ts";
import { type DeliveryEffect, createUnsentNote } from "../../delivery/stream/effect.ts";
import { getDeliveryGroupKey } from "../../delivery/stream/delivery.ts";
import { addToQueue } from "../../delivery/stream/enqueue.ts";
import { endWithoutReport } from "../commits/running-unreported.ts";
import { type DeliveryState, closeStream, openStream, markUnsaved } from "../../delivery/stream/state.ts";
import { type StreamIdentity, type StreamState, toStreamKey } from "../../delivery/stream/stream.ts";
import { type ReceiverPosition, getFinalPosition, listPossiblePositions } from "../../delivery/stream/receiver-position.ts";
import { withdrawStaleMessages } from "../../delivery/stream/withdraw.ts";
import { attachGitRepo, attachRule } from "../../delivery/stream/attachment.ts";
import { setHostPages } from "../../message/links/commit-urls.ts";
import type { Stage } from "../../verdict/stage.ts";
import { type JoinCriteria, joinSharedAlert, leaveSharedAlert } from "../../delivery/sending/joined-updates.ts";
import { setSharedAlert } from "../../delivery/stream/siblings.ts";
import { getEventJoinMode } from "../../notification/presets/joins.ts";
import { parseRepositoryKey } from "../../git/parse-repository.ts";
import type { HeadMessage } from "../../delivery/sending/joining.ts";

/**
 * A report that is not about a rollout: about a cluster, one bundle on one cluster, or a GitRepo itself and its polls. There may
 * be 50,000 subjects, so a stream exists only while needed. It is **opened** by the first message, and **kept** while the last
 * reported state is not normal (`isNormal`: deployed, online). It is **closed** once the normal state is reported, or is reached
 * and the rule does not subscribe to it.
 */
interface SubjectUpdate {
  readonly identity: StreamIdentity;
  readonly rule: Rule;
  /** The current state; null if it is uncertain, and then nothing changes. */
  readonly message: Message | null;
  /** True for the normal state, which a receiver assumes without any message. */
  readonly isNormal: boolean;
  /**
   * Set for an event that a preset joins with those of other clusters or GitRepos. For example, 30 clusters that go offline
   * together have 30 streams, but one **shared alert** at the receiver.
   */
  readonly joinCriteria?: JoinCriteria | undefined;
}

/** The stages of a GitRepo on all of a rule's targets. An event about the GitRepo itself affects each of them. */
export type StageLookup = (rule: Rule) => readonly Stage[];

/** Each GitRepo detects a problem with its repository only at its next poll. */
const pollsMaxMs = 3_600_000;

/** The criteria for joining the events of GitRepos that have the same repository and the same `fact`. */
export function buildJoinCriteria(
  { repo }: { readonly repo: string },
  { fact, sinceMs }: { fact: string; sinceMs: number },
): JoinCriteria {
  return { facts: [parseRepositoryKey(repo), fact], sinceMs, windowMs: pollsMaxMs };
}

/** An update whose state is certain. */
interface CertainUpdate extends Pick<SubjectUpdate, "identity" | "rule"> {
  readonly message: Message;
}

/** `isOpen`: the stream still has a message to send or a state to keep. */
interface ReportResult {
  readonly isOpen: boolean;
  readonly effects: DeliveryEffect[];
}

/** Passes a subject's current state to its stream. */
export function reportEvent(state: DeliveryState, update: SubjectUpdate, now: number): ReportResult {
  const { identity, isNormal } = update;
  const joinCriteria = getEventJoinMode(update.rule) && update.joinCriteria;
  // Streams whose events are joined rely on each other's messages, so none of those messages is withdrawn.
  const rule = joinCriteria === undefined ? update.rule : withOrderEvery(update.rule);
  const existing = state.streams.get(toStreamKey(identity));
  if (existing !== undefined) applyStreamRule(state, { stream: existing, rule }, now);
  if (update.message === null) return { isOpen: existing !== undefined, effects: [] };
  const bare = setHostPages(rule, update.message);
  if (existing === undefined) return queueEvent(state, { identity, rule, message: bare, isNormal, joinCriteria }, now);
  const endsFailure = isNormal && (existing.sharedAlert !== undefined || predictReceived(existing, rule).hasOpenFailure);
  const message: Message = { ...bare, ...(endsFailure && { endsFailure }) };
  if (existing.gitRepoUid !== message.gitRepo.uid) resetForNewGitRepo(existing, message);
  // A joined problem is reported once, however many commits arrive meanwhile, so only its event is compared.
  const isAlreadyReported =
    joinCriteria === undefined ? isReported(existing, { rule, message }) : getLastReported(existing)?.event === message.event;
  return isAlreadyReported
    ? settleStream(state, { stream: existing, rule, isNormal }, now)
    : queueEvent(state, { identity, rule, message, isNormal, joinCriteria }, now);
}

/** Queues a message that is not yet reported, if the rule accepts it. */
function queueEvent(state: DeliveryState, update: SubjectUpdate & CertainUpdate, now: number): ReportResult {
  const { identity, rule, message, isNormal, joinCriteria } = update;
  const existing = state.streams.get(toStreamKey(identity));
  const endsSharedAlert = isNormal && existing?.sharedAlert !== undefined;
  // A changed filter must not leave an alert open.
  const result = evaluateRuleFilter(endsSharedAlert ? { ...rule, when: null } : rule, message);
  if (result.kind !== "yes") {
    const errorNotes = result.kind === "error" ? recordFilterError(state, { identity, rule, message, error: result.error }) : [];
    if (existing === undefined) return { isOpen: false, effects: errorNotes };
    if (endsSharedAlert) setSharedAlert(existing, undefined);
    // The recovery is not sent, but it is recorded, so that the same problem is reported again if it returns.
    if (isNormal && endWithoutReport(existing, rule, message.event)) markUnsaved(state, existing, { isUrgent: false, now });
    const { isOpen, effects } = settleStream(state, { stream: existing, rule, isNormal }, now);
    return { isOpen, effects: [...errorNotes, ...effects] };
  }
  const stream = existing ?? openEventStream(state, { identity, rule, message }, now);
  const sharedUpdate = updateSharedEvent(state, { stream, rule, message }, { isNormal, joinCriteria });
  const { kind, superseded, overflowed } = addToQueue(stream, rule, { ...message, ...(sharedUpdate && { sharedUpdate }) });
  if (kind === "enqueued") markUnsaved(state, stream, { isUrgent: false, now });
  state.active.add(stream);
  return {
    isOpen: true,
    effects: createUnsentNote(overflowed > 0 ? "fellOff" : "superseded", stream.key, superseded + overflowed),
  };
}

/** A problem joins the alert that it shares with other streams, and a recovery leaves it. undefined if nothing is shared. */
function updateSharedEvent(
  state: DeliveryState,
  update: HeadMessage,
  { isNormal, joinCriteria }: Pick<SubjectUpdate, "isNormal" | "joinCriteria">,
) {
  if (!isNormal) return joinCriteria && joinSharedAlert(state, update, joinCriteria);
  const mayShareAlert = joinCriteria !== undefined || update.stream.sharedAlert !== undefined;
  return mayShareAlert ? leaveSharedAlert(update) : undefined;
}

/**
 * Like `reportEvent`. But if the rule subscribes only to the recovery, the problem is recorded, so that its recovery is reported.
 */
export function reportOrRecordEvent(state: DeliveryState, update: SubjectUpdate, now: number): DeliveryEffect[] {
  const { identity, rule, message, isNormal } = update;
  if (state.streams.has(toStreamKey(identity))) return reportEvent(state, update, now).effects;
  if (message === null || isNormal) return [];
  if (evaluateRuleFilter(rule, message).kind !== "no") return reportEvent(state, update, now).effects;
  recordUnsentEvent(state, { identity, rule, message }, now);
  return [];
}

/** Records an error of `when`. One for each destination and namespace is enough to show the user the problem. */
export function recordFilterError(
  state: DeliveryState,
  { identity, rule, message, error }: CertainUpdate & { error: string },
): DeliveryEffect[] {
  const key = getDeliveryGroupKey({ ...identity, namespace: identity.gitRepoNamespace, shard: state.shard });
  if (state.undecided.has(key)) return [];
  state.undecided.set(key, { identity, rule, conditionError: error });
  return [{ kind: "note", note: { kind: "undecided", stream: toStreamKey(identity), message, rule, reason: error } }];
}

/** Records an abnormal state without sending it, so that its recovery is reported. */
export function recordUnsentEvent(state: DeliveryState, { identity, rule, message }: CertainUpdate, now: number): void {
  const stream = openEventStream(state, { identity, rule, message }, now);
  assumeReceived(stream, message);
  markUnsaved(state, stream, { isUrgent: false, now });
}

function openEventStream(state: DeliveryState, { identity, rule, message }: CertainUpdate, now: number): StreamState {
  const stream = openStream(state, identity);
  attachGitRepo(stream, message.gitRepo);
  applyStreamRule(state, { stream, rule }, now);
  return stream;
}

/** Gives the stream its current rule, and resumes it if it was an orphan. */
export function applyStreamRule(state: DeliveryState, { stream, rule }: { stream: StreamState; rule: Rule }, now: number): void {
  attachRule(stream, rule);
  resumeStream(state, stream, now);
}

/** Clears the receiver's positions (what it may have received). They are about a deleted GitRepo of the same name. */
function resetForNewGitRepo(stream: StreamState, { gitRepo }: Message): void {
  attachGitRepo(stream, gitRepo);
  clearPositions(stream);
}

/**
 * True if the receiver has this event, or will get it from messages that cannot be withdrawn. Without an acknowledgement it may
 * have nothing: a message that is being stored or sent may not arrive, and would be lost if it left the queue.
 */
function isReported(stream: StreamState, { rule, message }: { rule: Rule; message: Message }): boolean {
  const isSameEvent = (it: Pick<ReceiverPosition, "event" | "commit">) =>
    it.event === message.event && it.commit === message.commit;
  const last = stream.queue.at(-1);
  const isQueued = last !== undefined && last.gitRepo.uid === message.gitRepo.uid && isSameEvent(getFinalPosition(last));
  // The whole queue is sent, so only the last message counts: the last queued one, or else the last one that may have arrived.
  if (rule.order === "every") {
    if (last !== undefined) return isQueued;
    return stream.acknowledged !== null && listPossiblePositions(stream).slice(-1).every(isSameEvent);
  }
  // Under `latest`, true makes `settleStream` withdraw the queue. An equal queued message must stay: the acknowledged position
  // may belong to a previous GitRepo of that name.
  if (isQueued) return false;
  return stream.acknowledged !== null && listPossiblePositions(stream).every(isSameEvent);
}

/** Withdraws messages that are no longer true, and closes the stream if nothing is left to send or to keep. */
function settleStream(
  state: DeliveryState,
  { stream, rule, isNormal }: { stream: StreamState; rule: Rule; isNormal: boolean },
  now: number,
): ReportResult {
  const effects = withdrawStaleMessages(state, { stream, rule }, now);
  const isOpen = stream.queue.length > 0 || !isNormal;
  if (!isOpen) closeStream(state, stream, now);
  return { isOpen, effects };
}

/** The last event that the receiver has, may have, or is about to get; null if there is none. */
export function getLastReported(stream: StreamState): ReceiverPosition | null {
  const last = stream.queue.at(-1);
  return last === undefined ? (listPossiblePositions(stream).at(-1) ?? null) : getFinalPosition(last);
}
