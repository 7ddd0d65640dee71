import { type Address, Endpoints } from "./endpoint.ts";
import {
  type Delivery,
  type DeliveryGroup,
  acknowledgementFlushMs,
  hasSpace,
  newDelivery,
  deliveryGroup,
  unhurriedFlushMs,
} from "./delivery.ts";
import { postponeGivingUp, becomeQueued } from "./front.ts";
import { type StreamIdentity, type StreamState, gitRepoNameOf, isUnhurried, newStream, streamKey } from "./stream.ts";
import { StreamIndex } from "./stream-index.ts";
import { Wakes } from "./wakes.ts";
import { ActiveStreams } from "./active-streams.ts";
import { repositoryKeyOf } from "../../git/parse-repository.ts";
import { onChange, stopListening } from "./change.ts";
import { otherRequestMs } from "./thread.ts";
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
  /** The streams by their GitRepo's "namespace/name", or by the repository of their group (`aboutOf`). */
  readonly streamsAbout: StreamIndex;
  /** The streams by the key of their repository. */
  readonly streamsIn: StreamIndex;
  readonly siblings: SiblingIndex;
  /** The orphans that have changed since `sweepOrphans` ran, and the time when each of the others can be forgotten. */
  readonly orphans: { readonly changed: Set<StreamState>; readonly ends: Wakes<StreamState> };
  /** The Delivery that holds each stream, by the stream's key. */
  readonly deliveryOf: Map<string, Delivery>;
  /** The Deliveries of each group, by `deliveryGroup`. */
  readonly groups: Map<string, Delivery[]>;
  /** The Deliveries with changes that are not known to be stored. Every step checks each for a due write. */
  readonly unwritten: Set<Delivery>;
  /** The number of Deliveries that were ever made or loaded. */
  deliveriesMade: number;
  readonly endpoints: Endpoints;
  /** The address of each message in flight, by stream key. The stream may be gone or have a new address when the answer comes. */
  readonly inFlight: Map<string, Address>;
  /** For a request in flight that carries several messages: the keys of the further streams, by the key of the first. */
  readonly takenAlong: Map<string, readonly string[]>;
  /**
   * The streams that `dispatch` serves. It removes those that have no message or that wait for a write. A stream is added when it
   * gets a message, and when its Delivery is saved.
   */
  readonly active: ActiveStreams;
  /**
   * Uids of the GitRepos that changed and were not judged since. Their streams send nothing, because a message or a rule may be
   * outdated. A GitRepo that was just judged and waits for `judgePauseMs` is not in this set.
   */
  readonly toJudge: Set<string>;
  /**
   * The first `when` error of core/reports/events per destination and namespace, since the last change of a Notification. It is
   * kept here because the event may have no stream, and may never be evaluated again.
   */
  readonly undecided: Map<string, Pick<StreamState, "identity" | "rule" | "conditionError">>;
  /** True during shutdown: acknowledgements are then written without delay. */
  isEnding: boolean;
}

export function newDeliveryState(shard: string): DeliveryState {
  const endpoints = new Endpoints();
  return {
    shard,
    streams: new Map(),
    streamsAbout: new StreamIndex(),
    streamsIn: new StreamIndex(),
    siblings: new SiblingIndex(),
    orphans: { changed: new Set(), ends: new Wakes() },
    deliveryOf: new Map(),
    groups: new Map(),
    unwritten: new Set(),
    deliveriesMade: 0,
    endpoints,
    inFlight: new Map(),
    takenAlong: new Map(),
    active: new ActiveStreams(endpoints),
    toJudge: new Set(),
    undecided: new Map(),
    isEnding: false,
  };
}

/** Returns the stream with this identity, and creates it if needed. */
export function openStream(state: DeliveryState, identity: StreamIdentity): StreamState {
  const known = state.streams.get(streamKey(identity));
  if (known !== undefined) return known;
  const stream = newStream(identity);
  addStream(state, stream, deliveryWithSpace(state, identity));
  return stream;
}

export function addStream(state: DeliveryState, stream: StreamState, delivery: Delivery): void {
  state.streams.set(stream.key, stream);
  state.streamsAbout.add(aboutOf(gitRepoNameOf(stream)), stream);
  state.streamsIn.add(repositoryKeyOf(stream.repo), stream);
  recheckOrphan(state, stream);
  state.siblings.noteChange(stream);
  followChanges(state, stream);
  state.deliveryOf.set(stream.key, delivery);
  delivery.streams.set(stream.key, stream);
  if (stream.queue.length > 0) state.active.add(stream);
}

/** Wakes the stream and updates the indexes after each change of the stream, so that no caller can forget to do so. */
function followChanges(state: DeliveryState, stream: StreamState): void {
  let { repo } = stream;
  onChange(stream, () => {
    state.active.wake(stream);
    state.siblings.noteChange(stream);
    recheckOrphan(state, stream);
    if (stream.repo === repo) return;
    state.streamsIn.delete(repositoryKeyOf(repo), stream);
    repo = stream.repo;
    state.streamsIn.add(repositoryKeyOf(repo), stream);
  });
}

/** Schedules the stream for the next `sweepOrphans`, if it is an orphan. */
export function recheckOrphan({ orphans }: DeliveryState, stream: StreamState): void {
  if (stream.orphanedFor !== "") orphans.changed.add(stream);
}

/** The key in `streamsAbout`. It drops the "@branch" of a group's name, so that all groups of a repository share a key. */
function aboutOf(name: string): string {
  return name.replace(/@.*/s, "");
}

/** The streams of the GitRepo "namespace/name", or of all groups of "namespace/repository". */
export function streamsNamed(state: DeliveryState, name: string): StreamState[] {
  return state.streamsAbout.of(aboutOf(name));
}

/** Adds a stored stream. If a request may have been in flight, the stream waits for it to end before it sends again. */
export function addRestored(
  state: DeliveryState,
  { stream, delivery }: { stream: StreamState; delivery: Delivery },
  now: number,
): void {
  if (stream.front.verify) becomeQueued(stream, now + otherRequestMs(stream));
  postponeGivingUp(stream, now);
  addStream(state, stream, delivery);
}

/** Takes over a stream that another shard stored. It replaces this shard's copy. */
export function receiveStream(state: DeliveryState, stream: StreamState, now: number): void {
  const own = state.streams.get(stream.key);
  if (own !== undefined) closeStream(state, own, now);
  addRestored(state, { stream, delivery: deliveryWithSpace(state, stream.identity) }, now);
  markUnsaved(state, stream, { isUrgent: true, now });
}

/** Forgets a stream; its Delivery is written without it. */
export function closeStream(state: DeliveryState, stream: StreamState, now: number): void {
  const delivery = state.deliveryOf.get(stream.key);
  state.streams.delete(stream.key);
  stopListening(stream);
  state.streamsAbout.delete(aboutOf(gitRepoNameOf(stream)), stream);
  state.streamsIn.delete(repositoryKeyOf(stream.repo), stream);
  state.siblings.delete(stream);
  state.orphans.changed.delete(stream);
  state.orphans.ends.delete(stream);
  state.deliveryOf.delete(stream.key);
  state.active.delete(stream);
  delivery?.streams.delete(stream.key);
  if (delivery !== undefined) markDirty(state, delivery, { isUrgent: false, now });
}

/** When a change must be written. A change that is not urgent goes with the next write, after `flushMs` at the latest. */
interface Urgency {
  readonly isUrgent: boolean;
  readonly flushMs?: number;
  readonly now: number;
}

export function markUnsaved(state: DeliveryState, stream: StreamState, urgency: Urgency): void {
  const delivery = state.deliveryOf.get(stream.key);
  if (delivery !== undefined) markDirty(state, delivery, urgency);
}

/**
 * Schedules a write for a step of a rollout, without urgency. A history's step can wait until the next intent is written
 * (`isUnhurried`). If the process dies before that, the next process sends the message again.
 */
export function markUnsavedWithoutUrgency(state: DeliveryState, stream: StreamState, now: number): void {
  markUnsaved(state, stream, { isUrgent: false, flushMs: flushMsOf(stream), now });
}

/** How long a step of a rollout may usually stay unsaved. */
export function flushMsOf(stream: StreamState): number {
  return isUnhurried(stream) ? unhurriedFlushMs : acknowledgementFlushMs;
}

export function markDirty(
  state: DeliveryState,
  delivery: Delivery,
  { isUrgent, flushMs = acknowledgementFlushMs, now }: Urgency,
): void {
  if (now + flushMs < delivery.dirtySinceMs + delivery.flushMs) {
    delivery.dirtySinceMs = now;
    delivery.flushMs = flushMs;
  }
  delivery.isUrgent ||= isUrgent;
  state.unwritten.add(delivery);
}

/** A new Delivery at the end of its group. */
export function addDelivery(state: DeliveryState, group: DeliveryGroup): Delivery {
  const deliveries = state.groups.get(deliveryGroup(group)) ?? [];
  return putDelivery(state, newDelivery(group, 1 + Math.max(0, ...deliveries.map((it) => it.part))));
}

export function putDelivery(state: DeliveryState, made: Omit<Delivery, "place">): Delivery {
  const delivery = { ...made, place: state.deliveriesMade++ };
  const key = deliveryGroup(delivery);
  state.groups.set(key, [...(state.groups.get(key) ?? []), delivery]);
  return delivery;
}

export function removeDelivery(state: DeliveryState, delivery: Delivery): void {
  const key = deliveryGroup(delivery);
  const rest = (state.groups.get(key) ?? []).filter((it) => it !== delivery);
  if (rest.length === 0) state.groups.delete(key);
  else state.groups.set(key, rest);
}

/** Finds or creates a Delivery with space for a new stream. */
function deliveryWithSpace(state: DeliveryState, { notification, destination, gitRepoNamespace }: StreamIdentity): Delivery {
  const group = { notification, destination, namespace: gitRepoNamespace, shard: state.shard };
  const deliveries = state.groups.get(deliveryGroup(group)) ?? [];
  // A Delivery's bytes are known after its first write: until then its streams are counted.
  return deliveries.find((it) => hasSpace(it) && it.streams.size < streamsInDeliveryMax) ?? addDelivery(state, group);
}
