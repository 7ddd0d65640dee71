import { isPager, isSameReceiver } from "../../destination/receiver.ts";
import type { Message } from "../../message/message.ts";
import { type AlertedReceiver, forgetAlerted, isEnd, noteAlerted, receiverKey } from "../stream/alerted.ts";
import { isAlertCleanup, isCleanup } from "../stream/cleanup-identity.ts";
import { causeOf, keysOf, siblingNames } from "../stream/siblings.ts";
import { type DeliveryState, markUnsaved, streamsNamed } from "../stream/state.ts";
import { type StreamState, gitRepoNameOf, isMuted, streamKey } from "../stream/stream.ts";
import { isAppStream } from "../stream/told-apps.ts";
import { type Part, type Turn, joinsFor } from "./joining.ts";

// Decides which stream resolves an alert, for apps and clusters alike. A stream **holds** an alert while it has the alert open,
// or has a message with its key. Each holder but the last leaves the resolve to another one, its **heir**.

type Ending = Pick<Part, "stream" | "message">;

/** How long the resolve of an app that may have moved waits for another stream to take over its alert. */
const takeOverMs = 60_000;

/** What becomes of a stored message that opens or ends an alert. An heir must have stored its share, or a crash loses the resolve. */
export function turnOfAlert(state: DeliveryState, part: Part, now: number): Turn {
  const { stream, message } = part;
  const isResolve = message.appNews === undefined ? message.endsFailure === true : message.rollout.failure === null;
  if (!isResolve) return awaitsCopy(state, part) ? "wait" : "send";
  const cause = causeOf(message);
  // A chat gets a message about each cluster and each app, but about a repository only one.
  const isOnlyLast = joinsFor(part) !== "message" || (message.sharedNews !== undefined && message.cluster === undefined);
  if (cause === undefined || !isOnlyLast || isCleanup(stream.identity)) return "send";
  if (hasOpen(stream, cause)) return isStored(stream) ? "leave" : "wait";
  if (now < message.createdMs + takeOverMs && mayBeTakenOver(state, part)) return "wait";
  if (findHeir(state, part, isStored) !== undefined) return "leave";
  // A muted stream may be about to resume.
  return findHolder(state, part, (it) => maySend(it) || state.toJudge.has(it.gitRepoUid)) === undefined ? "send" : "wait";
}

/** Another holder of the alert that will send its own end later. One whose end is in flight has already served its receivers. */
export function findHeir(
  state: DeliveryState,
  ending: Ending,
  matches: (holder: StreamState) => boolean = () => true,
): StreamState | undefined {
  return findHolder(state, ending, (it) => maySend(it) && !(state.inFlight.has(it.key) && isEnd(it.queue[0])) && matches(it));
}

/** The heir may never have paged the receivers that this stream has. Call this before the end leaves the queue. */
export function leaveReceivers(state: DeliveryState, { stream, message }: Ending, now: number): void {
  if (!isEnd(message) || hasOpen(stream, causeOf(message))) return;
  const heir = findHeir(state, { stream, message }, isStored);
  if (heir !== undefined) passOnReceivers(state, { receivers: stream.alerted ?? [], heir }, now);
  if (!isEnd(stream.queue[1])) forgetAlerted(stream);
}

export function passOnReceivers(
  state: DeliveryState,
  { receivers, heir }: { readonly receivers: readonly AlertedReceiver[]; readonly heir: StreamState },
  now: number,
): void {
  const known = new Set(heir.alerted?.map(receiverKey));
  for (const receiver of receivers.filter((it) => !known.has(receiverKey(it)))) {
    noteAlerted(heir, receiver);
    markUnsaved(state, heir, { isUrgent: true, now });
  }
}

/** The GitRepo's cleanup streams, and its streams of other targets or destinations, that send to the same pager. */
export function streamsAtPager(state: DeliveryState, { stream, rule }: Pick<Part, "stream" | "rule">): readonly StreamState[] {
  if (!isPager(rule.config)) return [];
  const ownKey = streamKey({ ...stream.identity, subject: "" });
  const isOfRule = ({ key, identity }: StreamState) => (key === ownKey || key.startsWith(`${ownKey}:`)) && !isCleanup(identity);
  const others = streamsNamed(state, gitRepoNameOf(stream)).filter((it) => !isOfRule(it) && maySend(it));
  // A stream may have another receiver by now, or no rule yet after a restart.
  const hasPagedThere = ({ alerted = [] }: StreamState) =>
    alerted.some((it) => JSON.stringify(it.pager) === JSON.stringify(rule.pager));
  return others.filter((it) => (it.rule !== null && isSameReceiver(it.rule.config, rule.config)) || hasPagedThere(it));
}

function findHolder(state: DeliveryState, { stream, message }: Ending, matches: (holder: StreamState) => boolean) {
  const cause = causeOf(message);
  // In a chat, the messages of one cause have different keys, and none ends another.
  const isOfAlert = (it: Message) => causeOf(it) === cause && keyOf(it) === keyOf(message);
  const holds = (it: StreamState) => mayEndAlert(it) && (hasOpen(it, cause) || it.queue.some(isOfAlert));
  return state.siblings.find(siblingNames.holding(cause ?? ""), (it) => it !== stream && holds(it) && matches(it));
}

function hasOpen({ sharedAlert }: StreamState, cause: string | undefined): boolean {
  return sharedAlert !== undefined && keysOf(sharedAlert).some((it) => it.cause === cause);
}

function keyOf({ appNews, sharedNews }: Message): string | undefined {
  return (appNews ?? sharedNews)?.alertKey;
}

function isStored({ stored, sequence }: StreamState): boolean {
  return stored.sequence >= sequence;
}

/** What a destination no longer reports must not keep the alert of the others open. */
function maySend(stream: StreamState): boolean {
  return !isMuted(stream) && stream.rule?.suspended !== true;
}

/** An app's stream ends its alert even when its GitRepo is deleted. Other streams then only send what they have queued. */
function mayEndAlert({ identity, orphanedFor, queue }: StreamState): boolean {
  return isAppStream(identity) || (!isCleanup(identity) && (orphanedFor !== "removed" || queue.length > 0));
}

/** True if the app may still fail at this pager, under another target or destination (reports/apps/moved-alerts.ts). */
function mayBeTakenOver(state: DeliveryState, part: Part): boolean {
  if (part.message.appNews?.mayHaveMoved !== true) return false;
  return part.rule.targets.targets.length > 1 || streamsAtPager(state, part).some((it) => it.orphanedFor === "");
}

/** An app's own alerts all have one key. So a new one pages only after a copy of the last resolve has arrived. */
function awaitsCopy(state: DeliveryState, part: Part): boolean {
  const { stream, message } = part;
  if (message.appNews === undefined || isCleanup(stream.identity)) return false;
  return streamsAtPager(state, part).some(
    (it) => isAlertCleanup(it.identity) && it.queue.some((end) => keyOf(end) === keyOf(message)),
  );
}
