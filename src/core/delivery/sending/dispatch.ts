import type { Message } from "../../message/message.ts";
import type { Rule } from "../../notification/rule.ts";
import type { DeliveryEffect, Send } from "../stream/effect.ts";
import type { Address } from "../stream/endpoint.ts";
import { intend, isIntentStored } from "../storage/intent.ts";
import { traitsOf } from "../../destination/traits.ts";
import { isWebhook } from "../../destination/kinds.ts";
import { possiblePositions } from "../stream/receiver-position.ts";
import { numberFront, renewFront, forgetUnanswered } from "../stream/queue.ts";
import { meansUnsettled } from "../stream/event-meaning.ts";
import { type DeliveryState, markUnsaved, markUnsavedWithoutUrgency } from "../stream/state.ts";
import { becomeQueued, becomeStoring, becomeStored, becomeSending } from "../stream/front.ts";
import { type StreamState, isMuted } from "../stream/stream.ts";
import { hasOnlyUnchanged, nextAddress } from "./next-address.ts";
import { awaitSettlingStages } from "./settling-stages.ts";
import { SideLanes } from "./side-lanes.ts";
import { withWebhookId } from "../stream/webhook-id.ts";
import { withBoardOf } from "../../message/links/board-link.ts";

/**
 * Advances the first message of every due stream (see `FrontPhase`). Returns the due sends by `urgency`, as many as each endpoint
 * can take. An endpoint that keeps failing gets one request at a time. The stream and repository with the fewest failures go
 * first then, because the fault may be in one message or one repository.
 */
export function dispatch(state: DeliveryState, now: number): DeliveryEffect[] {
  const { endpoints } = state;
  const due: Due[] = [];
  const sideLanes = new SideLanes(state, now);
  for (const stream of state.active.takeDue(now, (it) => sideLaneOf(state, it))) {
    const rule = ruleToSendBy(state, stream);
    if (rule === null || stream.queue.length === 0) {
      passOver(state, stream);
      continue;
    }
    const address = nextAddress(stream, rule);
    if (stream.front.phase === "queued" && traitsOf(rule.config.type).keepsRow) awaitSettlingStages(state, { stream, rule });
    if (address.isSideLane !== true || sideLanes.admit(stream, address)) advance(state, stream, now);
    const { phase } = stream.front;
    // A stream that waits for a write is added again after it. A side lane keeps its streams, to count them in every pass.
    if (phase === "storing" && address.isSideLane !== true) state.active.delete(stream);
    else state.active.sleep(stream, pausedUntilMs(stream), phase === "stored" ? address : undefined);
    const [message] = stream.queue;
    if (message === undefined || phase !== "stored" || pausedUntilMs(stream) > now) continue;
    if (endpoints.roomFromMs(address) > now) continue;
    const failures = endpoints.failuresOf(address);
    due.push({ stream, rule, message, address, failures: failures === null ? 0 : failures + stream.front.failures });
  }
  due.sort((a, b) => a.failures - b.failures || urgency(a) - urgency(b) || a.stream.triedSinceMs - b.stream.triedSinceMs);
  return due.flatMap((it) => (endpoints.roomFromMs(it.address) > now ? [] : send(state, it, now)));
}

/** A message that may be sent now, unless the messages before it use up its endpoint's capacity. */
interface Due {
  readonly stream: StreamState;
  readonly rule: Rule;
  readonly message: Message;
  readonly address: Address;
  readonly failures: number;
}

/** The next time when `dispatch` has work without a new input; Infinity if never. */
export function dispatchDueMs(state: DeliveryState): number {
  let next = state.active.soonestMs;
  for (const stream of state.active.awake) {
    const rule = ruleToSendBy(state, stream);
    if (rule === null) continue;
    const roomFromMs = stream.front.phase === "stored" ? state.endpoints.roomFromMs(nextAddress(stream, rule)) : 0;
    next = Math.min(next, Math.max(pausedUntilMs(stream), roomFromMs));
  }
  return next;
}

/** The end of the stream's own pause; Infinity if it waits for something other than time. */
function pausedUntilMs({ front: { phase, notBeforeMs, deferredUntilMs } }: StreamState): number {
  if (phase === "stored") return Math.max(notBeforeMs, deferredUntilMs);
  if (phase === "parked") return notBeforeMs;
  return phase === "queued" && deferredUntilMs > 0 ? deferredUntilMs : Infinity;
}

/** Handles a stream that cannot send now. It may sleep only if the reason lies in the stream, whose next change wakes it. */
function passOver({ active }: DeliveryState, stream: StreamState): void {
  if (stream.queue.length === 0) active.delete(stream);
  else if (stream.rule === null || stream.front.phase === "sending" || isSilenced(stream)) active.sleep(stream, Infinity);
  else active.wake(stream);
}

function sideLaneOf(state: DeliveryState, stream: StreamState): Address | null {
  const rule = stream.queue.length > 0 && hasOnlyUnchanged(stream) ? ruleToSendBy(state, stream) : null;
  const address = rule && nextAddress(stream, rule);
  return address?.isSideLane === true ? address : null;
}

/** The rule by which the stream sends; null if it has no rule yet or may not send now. Such a stream stores no intent either. */
function ruleToSendBy(state: DeliveryState, stream: StreamState): Rule | null {
  return isSilenced(stream) || isToBeJudged(state, stream) || state.inFlight.has(stream.key) ? null : stream.rule;
}

/** True if one of the stream's GitRepos has changed and was not judged since. */
function isToBeJudged({ toJudge }: DeliveryState, { gitRepoUid, memberUids }: StreamState): boolean {
  return toJudge.has(gitRepoUid) || memberUids.some((it) => toJudge.has(it));
}

/**
 * True if the stream must not send because it is moved, muted or suspended. A muted or suspended stream still closes its pending
 * marks (reports/commits/orphan.ts).
 */
function isSilenced(stream: StreamState): boolean {
  const { marksCommits, keepsRow } = traitsOf(stream.destinationType);
  const isClosing = keepsRow && stream.orphanedFor === "vacant" && stream.queue[0]?.event === "GitRepoRemoved";
  const isMutedNow = (isMuted(stream) && !isClosing) || stream.rule?.suspended === true;
  return stream.orphanedFor === "moved" || (isMutedNow && !marksCommits);
}

/** Moves the stream's first message towards the phase "stored", as far as is possible now. */
function advance(state: DeliveryState, stream: StreamState, now: number): void {
  const [message] = stream.queue;
  if (message === undefined) return;
  if (stream.front.phase === "parked" && stream.front.notBeforeMs <= now) becomeQueued(stream, now);
  if (stream.front.phase === "queued") {
    const placed = numberFront(stream, message);
    intend(stream, placed);
    becomeStoring(stream, now);
    const isStored = isIntentStored(stream, placed);
    if (isStored) becomeStored(stream);
    if (isStored) markUnsavedWithoutUrgency(state, stream, now);
    else markUnsaved(state, stream, { isUrgent: true, now });
  } else if (stream.front.phase === "storing" && isIntentStored(stream, message)) becomeStored(stream);
}

function send(state: DeliveryState, { stream, rule, message, address }: Due, now: number): DeliveryEffect[] {
  const { front } = stream;
  // A changed template or destination changes the body. The message then needs a new id, which must be stored first.
  if (traitsOf(rule.config.type).repeatsMessage && withWebhookId(message, stream.key, rule).id !== message.id) {
    renewFront(stream, message);
    advance(state, stream, now);
    return [];
  }
  state.endpoints.begin(address);
  state.inFlight.set(stream.key, address);
  forgetUnanswered(stream);
  becomeSending(stream, now);
  // The destination chooses the write budget by `isUnchanged`, so the flag is dropped if a real change waits behind the message.
  const { isUnchanged: _, ...urgent } = message;
  const linked = withBoardOf(rule, hasOnlyUnchanged(stream) ? message : urgent);
  const sent = { stream: stream.key, rule, message: linked, verify: front.verify };
  return [{ kind: "send", send: { ...sent, ...leftAtReceiver(stream, rule) } }];
}

/** The thread or the pending commits that a webhook's earlier messages left, and that the next message continues or closes. */
function leftAtReceiver(stream: StreamState, { config }: Rule): Pick<Send, "thread" | "pendingCommits"> {
  if (!isWebhook(config) || config.perCommit !== true) return stream.thread === null ? {} : { thread: stream.thread };
  return { pendingCommits: possiblePositions(stream).flatMap((it) => (meansUnsettled(it.event) ? [it.commit] : [])) };
}

/** A lower value is sent first. Changes and failures go before "No changes". Within both groups, outcomes go before progress. */
function urgency({ stream, message }: Due): number {
  return (hasOnlyUnchanged(stream) ? 2 : 0) + (meansUnsettled(message.event) ? 1 : 0);
}
