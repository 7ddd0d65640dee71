import { type EndpointAddress, Endpoints } from "./endpoint.ts";
import {
  type Delivery,
  type DeliveryGroup,
  acknowledgementFlushMs,
  hasSpaceForStream,
  newDelivery,
  getDeliveryGroupKey,
  lazyFlushMs,
} from "./delivery.ts";
import { postponeGivingUp, markHeadQueued } from "./queue-head.ts";
import { type StreamIdentity, type StreamState, getStreamGitRepoName, canFlushLazily, newStream, toStreamKey } from "./stream.ts";
import { StreamIndex } from "./stream-index.ts";
import { WakeTimers } from "./wake-timers.ts";
import { ActiveStreams } from "./active-streams.ts";
import { parseRepositoryKey } from "../../git/parse-repository.ts";
import { addStreamListener, removeStreamListener } from "./change.ts";
import { getOtherProcessWaitMs } from "./thread.ts";
import { SiblingIndex } from "./sibling-index.ts";

/**
 * The most streams in one Delivery. A message waits for the write of its whole Delivery, and larger Deliveries are slower (p50
 * from change to request: 27.5 ms with 90 streams, 17.2 ms with 20). A burst still needs only one write for 20 messages.
 */
const streamsInDeliveryMax = 20;

/** The whole state of core/delivery. Only `step` and the functions that it calls mutate it. */
export interface DeliveryState {
  readonly shard: string;
  readonly streams: Map<string, StreamState>;
  /** The streams by their GitRepo's "namespace/name", or by the repository of their group (`toIndexKey`). */
  readonly streamsByGitRepo: StreamIndex;
  /** The streams by the key of their repository. */
  readonly streamsByRepository: StreamIndex;
  readonly siblings: SiblingIndex;
  /** The orphans that have changed since `sweepOrphans` ran, and the time when each of the others can be deleted. */
  readonly orphans: { readonly changed: Set<StreamState>; readonly ends: WakeTimers<StreamState> };
  /** The Delivery that holds each stream, by the stream's key. */
  readonly deliveryByStream: Map<string, Delivery>;
  /** The Deliveries of each group, by `getDeliveryGroupKey`. */
  readonly groups: Map<string, Delivery[]>;
  /** The Deliveries with changes that are not known to be stored. Every step checks each for a due write. */
  readonly unwritten: Set<Delivery>;
  /** The number of Deliveries that were ever created or loaded. */
  deliveriesCreated: number;
  readonly endpoints: Endpoints;
  /**
   * The address of each message in flight, by stream key. The stream may be gone or have a new address when the response arrives.
   */
  readonly inFlight: Map<string, EndpointAddress>;
  /** For a joined request in flight: the keys of the other streams, by the key of the first. */
  readonly joinedInFlight: Map<string, readonly string[]>;
  /**
   * The streams that `dispatchMessages` visits. It removes those that have no message or that wait for a write. A stream is added
   * when it gets a message, and when its Delivery is saved.
   */
  readonly active: ActiveStreams;
  /**
   * Uids of the GitRepos that changed and have not been evaluated since. Their streams send nothing, because a message or a rule
   * may be outdated. A GitRepo that was just evaluated and waits for `evaluationPauseMs` is not in this set.
   */
  readonly toEvaluate: Set<string>;
  /**
   * The first `when` error of core/reports/events per destination and namespace, since the last change of a Notification. It is
   * kept here because the event may have no stream, and may never be evaluated again.
   */
  readonly undecided: Map<string, Pick<StreamState, "identity" | "rule" | "conditionError">>;
  /** During shutdown, acknowledgements are written without delay. */
  isShuttingDown: boolean;
}

export function newDeliveryState(shard: string): DeliveryState {
  const endpoints = new Endpoints();
  return {
    shard,
    streams: new Map(),
    streamsByGitRepo: new StreamIndex(),
    streamsByRepository: new StreamIndex(),
    siblings: new SiblingIndex(),
    orphans: { changed: new Set(), ends: new WakeTimers() },
    deliveryByStream: new Map(),
    groups: new Map(),
    unwritten: new Set(),
    deliveriesCreated: 0,
    endpoints,
    inFlight: new Map(),
    joinedInFlight: new Map(),
    active: new ActiveStreams(endpoints),
    toEvaluate: new Set(),
    undecided: new Map(),
    isShuttingDown: false,
  };
}

/** Returns the stream with this identity, and creates it if needed. */
export function openStream(state: DeliveryState, identity: StreamIdentity): StreamState {
  const existing = state.streams.get(toStreamKey(identity));
  if (existing !== undefined) return existing;
  const stream = newStream(identity);
  addStream(state, stream, findOrAddDelivery(state, identity));
  return stream;
}

export function addStream(state: DeliveryState, stream: StreamState, delivery: Delivery): void {
  state.streams.set(stream.key, stream);
  state.streamsByGitRepo.add(toIndexKey(getStreamGitRepoName(stream)), stream);
  state.streamsByRepository.add(parseRepositoryKey(stream.repo), stream);
  recheckOrphan(state, stream);
  state.siblings.markChanged(stream);
  watchStreamChanges(state, stream);
  state.deliveryByStream.set(stream.key, delivery);
  delivery.streams.set(stream.key, stream);
  if (stream.queue.length > 0) state.active.add(stream);
}

/** Wakes the stream and updates the indexes after each change of the stream, so that no caller can forget to do so. */
function watchStreamChanges(state: DeliveryState, stream: StreamState): void {
  let { repo } = stream;
  addStreamListener(stream, () => {
    state.active.wake(stream);
    state.siblings.markChanged(stream);
    recheckOrphan(state, stream);
    if (stream.repo === repo) return;
    state.streamsByRepository.delete(parseRepositoryKey(repo), stream);
    repo = stream.repo;
    state.streamsByRepository.add(parseRepositoryKey(repo), stream);
  });
}

/** Schedules the stream for the next `sweepOrphans`, if it is an orphan. */
export function recheckOrphan({ orphans }: DeliveryState, stream: StreamState): void {
  if (stream.orphanedFor !== "") orphans.changed.add(stream);
}

/** The key in `streamsByGitRepo`. It drops the "@branch" of a group's name, so that all groups of a repository share a key. */
function toIndexKey(name: string): string {
  return name.replace(/@.*/s, "");
}

/** The streams of the GitRepo "namespace/name", or of all groups of "namespace/repository". */
export function listStreamsByName(state: DeliveryState, name: string): StreamState[] {
  return state.streamsByGitRepo.list(toIndexKey(name));
}

/** Adds a stored stream. If a request may have been in flight, the stream waits for it to end before it sends again. */
export function addRestoredStream(
  state: DeliveryState,
  { stream, delivery }: { stream: StreamState; delivery: Delivery },
  now: number,
): void {
  if (stream.head.verify) markHeadQueued(stream, now + getOtherProcessWaitMs(stream));
  postponeGivingUp(stream, now);
  addStream(state, stream, delivery);
}

/** Takes over a stream that another shard stored. It replaces this shard's copy. */
export function takeOverStream(state: DeliveryState, stream: StreamState, now: number): void {
  const own = state.streams.get(stream.key);
  if (own !== undefined) closeStream(state, own, now);
  addRestoredStream(state, { stream, delivery: findOrAddDelivery(state, stream.identity) }, now);
  markUnsaved(state, stream, { isUrgent: true, now });
}

/** Removes a stream from the state; its Delivery is then written without it. */
export function closeStream(state: DeliveryState, stream: StreamState, now: number): void {
  const delivery = state.deliveryByStream.get(stream.key);
  state.streams.delete(stream.key);
  removeStreamListener(stream);
  state.streamsByGitRepo.delete(toIndexKey(getStreamGitRepoName(stream)), stream);
  state.streamsByRepository.delete(parseRepositoryKey(stream.repo), stream);
  state.siblings.delete(stream);
  state.orphans.changed.delete(stream);
  state.orphans.ends.delete(stream);
  state.deliveryByStream.delete(stream.key);
  state.active.delete(stream);
  delivery?.streams.delete(stream.key);
  if (delivery !== undefined) markDeliveryDirty(state, delivery, { isUrgent: false, now });
}

/** When a change must be written. A change that is not urgent is included in the next write, after `flushMs` at the latest. */
interface WriteUrgency {
  readonly isUrgent: boolean;
  readonly flushMs?: number;
  readonly now: number;
}

export function markUnsaved(state: DeliveryState, stream: StreamState, urgency: WriteUrgency): void {
  const delivery = state.deliveryByStream.get(stream.key);
  if (delivery !== undefined) markDeliveryDirty(state, delivery, urgency);
}

/**
 * Schedules a write for a step of a rollout, without urgency. A history's step can wait until the next intent is written
 * (`canFlushLazily`). If the process dies before that, the next process sends the message again.
 */
export function markUnsavedWithoutUrgency(state: DeliveryState, stream: StreamState, now: number): void {
  markUnsaved(state, stream, { isUrgent: false, flushMs: getStreamFlushMs(stream), now });
}

/** How long a step of a rollout may usually stay unsaved. */
export function getStreamFlushMs(stream: StreamState): number {
  return canFlushLazily(stream) ? lazyFlushMs : acknowledgementFlushMs;
}

export function markDeliveryDirty(
  state: DeliveryState,
  delivery: Delivery,
  { isUrgent, flushMs = acknowledgementFlushMs, now }: WriteUrgency,
): void {
  // Keep the change that is due first. A clean Delivery has `dirtySinceMs` Infinity, so any change comes before that.
  if (now + flushMs < delivery.dirtySinceMs + delivery.flushMs) {
    delivery.dirtySinceMs = now;
    delivery.flushMs = flushMs;
  }
  delivery.isUrgent ||= isUrgent;
  state.unwritten.add(delivery);
}

/** Creates a Delivery at the end of its group. */
export function addDelivery(state: DeliveryState, group: DeliveryGroup): Delivery {
  const deliveries = state.groups.get(getDeliveryGroupKey(group)) ?? [];
  return putDelivery(state, newDelivery(group, 1 + Math.max(0, ...deliveries.map((it) => it.part))));
}

export function putDelivery(state: DeliveryState, fields: Omit<Delivery, "order">): Delivery {
  const delivery = { ...fields, order: state.deliveriesCreated++ };
  const key = getDeliveryGroupKey(delivery);
  state.groups.set(key, [...(state.groups.get(key) ?? []), delivery]);
  return delivery;
}

export function removeDelivery(state: DeliveryState, delivery: Delivery): void {
  const key = getDeliveryGroupKey(delivery);
  const rest = (state.groups.get(key) ?? []).filter((it) => it !== delivery);
  if (rest.length === 0) state.groups.delete(key);
  else state.groups.set(key, rest);
}

function findOrAddDelivery(state: DeliveryState, { notification, destination, gitRepoNamespace }: StreamIdentity): Delivery {
  const group = { notification, destination, namespace: gitRepoNamespace, shard: state.shard };
  const deliveries = state.groups.get(getDeliveryGroupKey(group)) ?? [];
  // A Delivery's bytes are known after its first write: until then its streams are counted.
  return deliveries.find((it) => hasSpaceForStream(it) && it.streams.size < streamsInDeliveryMax) ?? addDelivery(state, group);
}
