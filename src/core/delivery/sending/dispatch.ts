import type { Rule } from "../../notification/rule.ts";
import type { DeliveryEffect, Send } from "../stream/effect.ts";
import type { Address } from "../stream/endpoint.ts";
import { intend, isIntentStored } from "../storage/intent.ts";
import { traitsOf } from "../../destination/traits.ts";
import { isWebhook } from "../../destination/kinds.ts";
import { hasOtherWording } from "../stream/received.ts";
import { possiblePositions } from "../stream/receiver-position.ts";
import { numberFront, renewFront, forgetUnanswered } from "../stream/queue.ts";
import { meansUnsettled } from "../stream/event-meaning.ts";
import { type DeliveryState, markUnsaved, markUnsavedWithoutUrgency } from "../stream/state.ts";
import { becomeQueued, becomeStoring, becomeStored, becomeSending, deferUntil } from "../stream/front.ts";
import { type StreamState, isSilenced } from "../stream/stream.ts";
import { hasOnlyUnchanged, nextAddress } from "./next-address.ts";
import { awaitSettlingStages } from "./settling-stages.ts";
import { SideLanes } from "./side-lanes.ts";
import { withWebhookId } from "../stream/webhook-id.ts";
import { withBoardOf } from "../../message/links/board-link.ts";
import { joinedMessage } from "../../message/chat/joined-message.ts";
import { causeOf } from "../stream/siblings.ts";
import { turnOfNews } from "./joined-news.ts";
import { awaitsSiblings } from "./expected-siblings.ts";
import { type Part, type Turn, joinsFor, partsWith, routeOf } from "./joining.ts";
import { turnOfAlert } from "./alert-ends.ts";
import { leaveToSibling } from "./learn.ts";

/**
 * Advances the first message of every due stream (see `FrontPhase`). Returns the due sends by `urgency`, as many as each endpoint
 * can take. An endpoint that keeps failing gets one request at a time. The stream and repository with the fewest failures go
 * first then, because the fault may be in one message or one repository.
 */
export function dispatch(state: DeliveryState, now: number): DeliveryEffect[] {
  const { endpoints } = state;
  const due: Due[] = [];
  const left: StreamState[] = [];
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
    if (heedSiblings(state, stream, now) === "left") {
      left.push(stream);
      continue;
    }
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
  // An earlier request of this pass may have taken the message along.
  const mayGo = (it: Due) => !state.inFlight.has(it.stream.key) && endpoints.roomFromMs(it.address) <= now;
  const sends = due.flatMap((it) => (mayGo(it) ? send(state, it, now) : []));
  // Further news of these apps may have waited for their ends. This comes last, because it stops all streams of their GitRepos.
  for (const { gitRepoUid } of left) if (gitRepoUid !== "") state.toJudge.add(gitRepoUid);
  return sends;
}

/** A message that waits for siblings looks again this often. All look at the same moments, so that one step serves them. */
const siblingsPollMs = 1_000;

/** Lets a stored message wait for its siblings, or leaves the end of an alert to them. */
function heedSiblings(state: DeliveryState, stream: StreamState, now: number): "kept" | "left" {
  if ((causeOf(stream.queue[0]) ?? stream.rule?.pager) === undefined || pausedUntilMs(stream) > now) return "kept";
  const part = storedIn(state, stream);
  if (part === undefined) return "kept";
  const turn = turnOf(state, part, now);
  if (turn === "leave") leaveToSibling(state, part, now);
  if (turn === "wait") deferUntil(stream, now - (now % siblingsPollMs) + siblingsPollMs);
  return turn === "leave" ? "left" : "kept";
}

function turnOf(state: DeliveryState, part: Part, now: number): Turn {
  const ofAlert = turnOfAlert(state, part, now);
  if (ofAlert !== "send" || causeOf(part.message) === undefined) return ofAlert;
  const isOnItsWay = (it: StreamState) => it.queue.length > 0 && !isSilenced(it) && (isUnstored(it) || isToBeJudged(state, it));
  if (part.message.sharedNews !== undefined) return turnOfNews(state, { ...part, isOnItsWay }, now);
  return awaitsSiblings(state, { stream: part.stream, isOnItsWay }, now) ? "wait" : "send";
}

function isUnstored({ front: { phase } }: StreamState): boolean {
  return phase === "queued" || phase === "storing";
}

/** The stream's first message, if only a pause may keep it from being sent. */
function storedIn(state: DeliveryState, stream: StreamState): Part | undefined {
  const [rule, message] = [ruleToSendBy(state, stream), stream.queue[0]];
  if (rule === null || message === undefined || stream.front.phase !== "stored") return undefined;
  return hasOutdatedId({ stream, rule, message }) ? undefined : { stream, rule, message };
}

/** A changed template or destination changes the body. The message then needs a new id, which must be stored first. */
function hasOutdatedId({ stream, rule, message }: Part): boolean {
  return traitsOf(rule.config.type).repeatsMessage && withWebhookId(message, stream.key, rule).id !== message.id;
}

/** A message that may be sent now, unless the messages before it use up its endpoint's capacity. */
interface Due extends Part {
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

function send(state: DeliveryState, due: Due, now: number): DeliveryEffect[] {
  const { stream, rule, message, address } = due;
  const { front } = stream;
  if (hasOutdatedId(due)) {
    renewFront(stream, message);
    advance(state, stream, now);
    return [];
  }
  state.endpoints.begin(address);
  if (joinsFor(due) !== undefined) return [{ kind: "send", send: sendJoined(state, due, now) }];
  beginFlight(state, due, now);
  // The destination chooses the write budget by `isUnchanged`, so the flag is dropped if a real change waits behind the message.
  const { isUnchanged: _, ...urgent } = message;
  const linked = withBoardOf(rule, hasOnlyUnchanged(stream) ? message : urgent);
  const keepsPending = front.verify && hasOtherWording(stream);
  const sent = { stream: stream.key, rule, message: linked, verify: front.verify, keepsPending };
  return [{ kind: "send", send: { ...sent, ...leftAtReceiver(stream, rule) } }];
}

function beginFlight(state: DeliveryState, { stream, address }: Pick<Due, "stream" | "address">, now: number): void {
  state.inFlight.set(stream.key, address);
  forgetUnanswered(stream);
  becomeSending(stream, now);
}

function sendJoined(state: DeliveryState, due: Due, now: number): Send {
  const found = partsWith(state, due, (it) => storedIn(state, it));
  const whole = { ...(found[0] ?? due), message: joinedMessage(found.map((it) => it.message)) };
  // A template that reads the number of apps could send the whole elsewhere than its parts.
  const [{ stream, rule, message }, all] = routeOf(whole) === routeOf(due) ? [whole, found] : [due, [due]];
  for (const part of all) beginFlight(state, { ...part, address: due.address }, now);
  const parts = all.map((it) => ({ stream: it.stream.key, rule: it.rule, message: it.message }));
  state.takenAlong.set(
    stream.key,
    parts.slice(1).map((it) => it.stream),
  );
  return {
    stream: stream.key,
    rule,
    message: withBoardOf(rule, message),
    verify: stream.front.verify,
    ...(parts.length > 1 && { parts }),
  };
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
