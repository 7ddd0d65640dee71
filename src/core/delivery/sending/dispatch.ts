import type { Rule } from "../../notification/rule.ts";
import type { DeliveryEffect, Send } from "../stream/effect.ts";
import type { EndpointAddress } from "../stream/endpoint.ts";
import { recordIntent, isIntentStored } from "../storage/intent.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { isWebhook } from "../../destination/kinds.ts";
import { hasOtherWording, isShownForWholeGitRepo } from "../stream/received.ts";
import { listPossiblePositions } from "../stream/receiver-position.ts";
import { numberHead, clearHeadId, clearUnanswered } from "../stream/queue.ts";
import { isUnsettledEvent } from "../stream/event-meaning.ts";
import { type DeliveryState, markUnsaved, markUnsavedWithoutUrgency } from "../stream/state.ts";
import { markHeadQueued, markHeadStoring, markHeadStored, markHeadSending, deferHeadUntil } from "../stream/queue-head.ts";
import { type StreamState, isSendingDisabled } from "../stream/stream.ts";
import { hasOnlyUnchanged, getHeadAddress } from "./next-address.ts";
import { deferForSettlingStages } from "./settling-stages.ts";
import { SideLanes } from "./side-lanes.ts";
import { assignWebhookId } from "../stream/webhook-id.ts";
import { setBoardUrl } from "../../message/links/board-link.ts";
import { joinMessages } from "../../message/chat/joined-message.ts";
import { getMessageCause } from "../stream/siblings.ts";
import { decideSharedUpdateAction } from "./joined-updates.ts";
import { shouldWaitForSiblings } from "./expected-siblings.ts";
import { type HeadMessage, type SendAction, getJoinMode, collectJoinedMessages, computeRouteKey } from "./joining.ts";
import { decideAlertAction } from "./alert-resolves.ts";
import { delegateToSibling } from "./send-result.ts";

// Runs at the end of each step, and moves the first message of each queue (its **head**) towards its receiver. For example, one
// dispatch records the intent of a new message, the next finds the intent stored and returns the send. A **side lane** is a
// separate endpoint for "No changes" messages. **Siblings** are streams whose messages have the same cause, and may be joined.

/**
 * Advances the first message of every due stream (see `HeadPhase`). Returns the due sends in the order of `getSendRank`, as many
 * as each endpoint can take. An endpoint that keeps failing gets one request at a time. In that case the stream and repository
 * with the fewest failures go first, because the error may be specific to one message or one repository.
 */
export function dispatchMessages(state: DeliveryState, now: number): DeliveryEffect[] {
  const { endpoints } = state;
  const due: DueMessage[] = [];
  const delegated: StreamState[] = [];
  const sideLanes = new SideLanes(state, now);
  for (const stream of state.active.takeDue(now, (it) => getSideLane(state, it))) {
    const rule = getSendingRule(state, stream);
    if (rule === null || stream.queue.length === 0) {
      skipStream(state, stream);
      continue;
    }
    const address = getHeadAddress(stream, rule);
    if (stream.head.phase === "queued" && getDestinationTraits(rule.config.type).keepsRow)
      deferForSettlingStages(state, { stream, rule });
    if (address.isSideLane !== true || sideLanes.admit(stream, address)) advanceHead(state, stream, now);
    if (coordinateWithSiblings(state, stream, now) === "delegated") {
      delegated.push(stream);
      continue;
    }
    scheduleNextVisit(state, stream, address);
    const [message] = stream.queue;
    if (message === undefined || stream.head.phase !== "stored" || getPauseEndMs(stream) > now) continue;
    if (endpoints.getAvailableMs(address) > now) continue;
    // null means that the endpoint is not being probed. Failures then do not affect the order.
    const failures = endpoints.countFailures(address);
    due.push({ stream, rule, message, address, failures: failures === null ? 0 : failures + stream.head.failures });
  }
  due.sort((a, b) => a.failures - b.failures || getSendRank(a) - getSendRank(b) || a.stream.triedSinceMs - b.stream.triedSinceMs);
  // An earlier request of this dispatch may already include the message, as part of a joined message.
  const maySend = (it: DueMessage) => !state.inFlight.has(it.stream.key) && endpoints.getAvailableMs(it.address) <= now;
  const sends = due.flatMap((it) => (maySend(it) ? createSend(state, it, now) : []));
  // Further updates of these apps may have waited for the delegated resolves. This comes last, because a pending evaluation
  // blocks all streams of the GitRepo.
  for (const { gitRepoUid } of delegated) if (gitRepoUid !== "") state.toEvaluate.add(gitRepoUid);
  return sends;
}

function scheduleNextVisit({ active }: DeliveryState, stream: StreamState, address: EndpointAddress): void {
  const { phase } = stream.head;
  // `handleSaveResult` adds the stream again after the write. A side lane keeps its streams, because `SideLanes.admit` counts
  // them in every dispatch.
  if (phase === "storing" && address.isSideLane !== true) active.delete(stream);
  // Only a stored message also waits until its endpoint can take a request.
  else active.sleep(stream, getPauseEndMs(stream), phase === "stored" ? address : undefined);
}

/**
 * The polling interval of a message that waits for siblings. All such messages poll at the same instants, so that one step
 * handles them all.
 */
const siblingsPollMs = 1_000;

/** Delays a stored message until its siblings are ready, or delegates the resolve of an alert to them. */
function coordinateWithSiblings(state: DeliveryState, stream: StreamState, now: number): "kept" | "delegated" {
  const mayHaveSiblings = getMessageCause(stream.queue[0]) !== undefined || stream.rule?.pager !== undefined;
  if (!mayHaveSiblings || getPauseEndMs(stream) > now) return "kept";
  const pending = getStoredHead(state, stream);
  if (pending === undefined) return "kept";
  const action = decideSendAction(state, pending, now);
  if (action === "leave") delegateToSibling(state, pending, now);
  if (action === "wait") deferHeadUntil(stream, now - (now % siblingsPollMs) + siblingsPollMs);
  return action === "leave" ? "delegated" : "kept";
}

function decideSendAction(state: DeliveryState, pending: HeadMessage, now: number): SendAction {
  const alertAction = decideAlertAction(state, pending, now);
  if (alertAction !== "send" || getMessageCause(pending.message) === undefined) return alertAction;
  const isAlmostReady = (it: StreamState) =>
    it.queue.length > 0 && !isSendingDisabled(it) && (isUnstored(it) || needsEvaluation(state, it));
  if (pending.message.sharedUpdate !== undefined) return decideSharedUpdateAction(state, { ...pending, isAlmostReady }, now);
  return shouldWaitForSiblings(state, { stream: pending.stream, isAlmostReady }, now) ? "wait" : "send";
}

function isUnstored({ head: { phase } }: StreamState): boolean {
  return phase === "queued" || phase === "storing";
}

/** Returns the stream's first message if it is stored, and nothing but a pause can prevent sending it. */
function getStoredHead(state: DeliveryState, stream: StreamState): HeadMessage | undefined {
  const rule = getSendingRule(state, stream);
  const [message] = stream.queue;
  if (rule === null || message === undefined || stream.head.phase !== "stored") return undefined;
  return hasOutdatedId({ stream, rule, message }) ? undefined : { stream, rule, message };
}

/** A changed template or destination changes the body. The message then needs a new id, which must be stored first. */
function hasOutdatedId({ stream, rule, message }: HeadMessage): boolean {
  return getDestinationTraits(rule.config.type).repeatsMessage && assignWebhookId(message, stream.key, rule).id !== message.id;
}

/** A message that may be sent now, unless the messages before it use up its endpoint's capacity. */
interface DueMessage extends HeadMessage {
  readonly address: EndpointAddress;
  readonly failures: number;
}

/** The next time when `dispatchMessages` has work without a new input; Infinity if never. */
export function getDispatchDueMs(state: DeliveryState): number {
  let next = state.active.soonestMs;
  for (const stream of state.active.awake) {
    const rule = getSendingRule(state, stream);
    if (rule === null) continue;
    const availableMs = stream.head.phase === "stored" ? state.endpoints.getAvailableMs(getHeadAddress(stream, rule)) : 0;
    next = Math.min(next, Math.max(getPauseEndMs(stream), availableMs));
  }
  return next;
}

/** The end of the stream's pause, apart from its endpoint's pause; Infinity if it waits for something other than time. */
function getPauseEndMs({ head: { phase, notBeforeMs, deferredUntilMs } }: StreamState): number {
  if (phase === "stored") return Math.max(notBeforeMs, deferredUntilMs);
  if (phase === "parked") return notBeforeMs;
  return phase === "queued" && deferredUntilMs > 0 ? deferredUntilMs : Infinity;
}

/**
 * Handles a stream that cannot send now. It may sleep only if the reason is in the stream's own state, because only a change of
 * that state wakes it.
 */
function skipStream({ active }: DeliveryState, stream: StreamState): void {
  if (stream.queue.length === 0) active.delete(stream);
  else if (stream.rule === null || stream.head.phase === "sending" || isSendingDisabled(stream)) active.sleep(stream, Infinity);
  else active.wake(stream);
}

/** The side lane (side-lanes.ts) of a stream that may send and has only "No changes" queued; otherwise null. */
function getSideLane(state: DeliveryState, stream: StreamState): EndpointAddress | null {
  const rule = stream.queue.length > 0 && hasOnlyUnchanged(stream) ? getSendingRule(state, stream) : null;
  const address = rule && getHeadAddress(stream, rule);
  return address?.isSideLane === true ? address : null;
}

/** The rule by which the stream sends; null if it has no rule yet or may not send now. Such a stream stores no intent either. */
function getSendingRule(state: DeliveryState, stream: StreamState): Rule | null {
  return isSendingDisabled(stream) || needsEvaluation(state, stream) || state.inFlight.has(stream.key) ? null : stream.rule;
}

/** True if one of the stream's GitRepos has changed and has not been evaluated since. */
function needsEvaluation({ toEvaluate }: DeliveryState, { gitRepoUid, memberUids }: StreamState): boolean {
  return toEvaluate.has(gitRepoUid) || memberUids.some((it) => toEvaluate.has(it));
}

/** Moves the stream's first message towards the phase "stored", as far as is possible now. */
function advanceHead(state: DeliveryState, stream: StreamState, now: number): void {
  const [message] = stream.queue;
  if (message === undefined) return;
  if (stream.head.phase === "parked" && stream.head.notBeforeMs <= now) markHeadQueued(stream, now);
  if (stream.head.phase === "queued") {
    const numbered = numberHead(stream, message);
    recordIntent(stream, numbered);
    markHeadStoring(stream, now);
    if (isIntentStored(stream, numbered)) {
      markHeadStored(stream);
      markUnsavedWithoutUrgency(state, stream, now);
    } else markUnsaved(state, stream, { isUrgent: true, now });
  } else if (stream.head.phase === "storing" && isIntentStored(stream, message)) markHeadStored(stream);
}

function createSend(state: DeliveryState, due: DueMessage, now: number): DeliveryEffect[] {
  const { stream, rule, message, address } = due;
  const { head } = stream;
  if (hasOutdatedId(due)) {
    clearHeadId(stream, message);
    advanceHead(state, stream, now);
    return [];
  }
  state.endpoints.begin(address);
  if (getJoinMode(due) !== undefined) return [{ kind: "send", send: createJoinedSend(state, due, now) }];
  markInFlight(state, due, now);
  // The destination chooses the write budget by `isUnchanged`, so the flag is dropped if a real change waits behind the message.
  const { isUnchanged: _, ...withoutFlag } = message;
  const linked = setBoardUrl(rule, hasOnlyUnchanged(stream) ? message : withoutFlag);
  const keepsPending = head.verify && (hasOtherWording(stream) || isShownForWholeGitRepo(stream, message));
  const sent = { stream: stream.key, rule, message: linked, verify: head.verify, keepsPending };
  return [{ kind: "send", send: { ...sent, ...getReceiverContext(stream, rule) } }];
}

function markInFlight(state: DeliveryState, { stream, address }: Pick<DueMessage, "stream" | "address">, now: number): void {
  state.inFlight.set(stream.key, address);
  clearUnanswered(stream);
  markHeadSending(stream, now);
}

function createJoinedSend(state: DeliveryState, due: DueMessage, now: number): Send {
  const found = collectJoinedMessages(state, due, (it) => getStoredHead(state, it));
  // The request is sent for the first part's stream, and `joinedInFlight` passes its result on to the other parts.
  const joined = { ...(found[0] ?? due), message: joinMessages(found.map((it) => it.message)) };
  // A template that reads the number of apps could route the joined message differently from its parts.
  const keepsRoute = computeRouteKey(joined) === computeRouteKey(due);
  const { stream, rule, message } = keepsRoute ? joined : due;
  const members = keepsRoute ? found : [due];
  for (const member of members) markInFlight(state, { ...member, address: due.address }, now);
  const parts = members.map((it) => ({ stream: it.stream.key, rule: it.rule, message: it.message }));
  state.joinedInFlight.set(
    stream.key,
    parts.slice(1).map((it) => it.stream),
  );
  return {
    stream: stream.key,
    rule,
    message: setBoardUrl(rule, message),
    verify: stream.head.verify,
    ...(parts.length > 1 && { parts }),
  };
}

/**
 * Returns the thread or the pending commits that a webhook's earlier messages created at the receiver. The next message continues
 * or closes them.
 */
function getReceiverContext(stream: StreamState, { config }: Rule): Pick<Send, "thread" | "pendingCommits"> {
  if (!isWebhook(config) || config.perCommit !== true) return stream.thread === null ? {} : { thread: stream.thread };
  return { pendingCommits: listPossiblePositions(stream).flatMap((it) => (isUnsettledEvent(it.event) ? [it.commit] : [])) };
}

/** A lower value is sent first. Changes and failures go before "No changes". Within both groups, outcomes go before progress. */
function getSendRank({ stream, message }: DueMessage): number {
  return (hasOnlyUnchanged(stream) ? 2 : 0) + (isUnsettledEvent(message.event) ? 1 : 0);
}
