import { hash } from "node:crypto";
import type { NotificationIdentity } from "../../notification/rule.ts";
import type { StreamState } from "./stream.ts";

/**
 * The largest size of one Delivery's serialized streams. Escaped quotes make the object a fifth larger. Such a write takes about
 * 10 ms; etcd's own limit is 1.5 MB.
 */
export const deliveryBytesMax = 81_920;
/** An acknowledgement that is not included in another write is written after this delay. */
export const acknowledgementFlushMs = 1_000;
/** The longest delay of a write for commits that changed nothing, and for a history, which ignores a repeated message. */
export const lazyFlushMs = 3_600_000;

/**
 * One Delivery in memory.
 *
 * A Delivery is **clean** or **dirty**. Its write is urgent if a stream waits for its intent to be stored; an acknowledgement can
 * wait. Only one write is in flight (`saving`), and a change during the write makes the Delivery dirty again. A failed write is
 * retried with backoff, and the messages that depend on it wait.
 */
export interface Delivery extends DeliveryGroup {
  readonly name: string;
  /** The number of the Delivery within its group, from 1. The name ends with it. */
  readonly part: number;
  /** The order in which this process created or loaded its Deliveries. If two are due at once, the older is written first. */
  readonly order: number;
  readonly streams: Map<string, StreamState>;
  /** The time of the unsaved change that is due first; Infinity if the Delivery is clean. */
  dirtySinceMs: number;
  isUrgent: boolean;
  /** How long the change at `dirtySinceMs` may wait for a write. */
  flushMs: number;
  /** Each stream's `stored` value in the write in flight; null if no write is in flight. */
  saving: ReadonlyMap<string, StreamState["stored"]> | null;
  notBeforeMs: number;
  /** The number of writes that failed in a row, and the reason of the last failure; 0 and "" after a success. */
  failures: number;
  writeError: string;
  /** The size of its streams when they were last serialized. A full Delivery takes no new streams. */
  bytes: number;
  /** Digests of content that this process loaded or may have written. A conflict with such content has nothing to adopt. */
  ownDigests: readonly string[];
  /** The new Delivery of a split. It must be stored before this Delivery is written without the streams that moved. */
  waitsFor: Delivery | null;
}

/**
 * A Delivery takes new streams up to this size. The rest of `deliveryBytesMax` is kept free so that all of its streams can queue
 * a message at once: in a burst, a split would double the writes.
 */
const fillBytes = 32_768;
/**
 * Streams that are larger than this on average do not share a Delivery, because etcd stores the whole object at each write. A new
 * stream with a waiting message is smaller, so a burst still shares its writes.
 */
const sharedStreamBytesMax = 6_144;

export function digestStreams(streams: readonly string[]): string {
  return hash("sha256", streams.join("\n"), "base64url");
}

export interface DeliveryGroup {
  readonly notification: NotificationIdentity;
  readonly destination: string;
  readonly namespace: string;
  readonly shard: string;
}

/** The key of a group of Deliveries: one Notification × destination × GitRepo namespace × shard. */
export function getDeliveryGroupKey({ notification, destination, namespace, shard }: DeliveryGroup): string {
  return [notification.kind, notification.namespace, notification.name, destination, namespace, shard].join("/");
}

export function newDelivery(group: DeliveryGroup, part: number): Omit<Delivery, "order"> {
  const { notification, destination, namespace, shard } = group;
  const shortHash = hash("sha256", getDeliveryGroupKey(group), "hex").slice(0, 8);
  const readable = `${notification.name}-${destination}`
    .toLowerCase()
    .replaceAll(/[^a-z0-9-]/g, "-")
    .slice(0, 45)
    .replace(/^-+/, "");
  return {
    namespace,
    name: `${readable}-${shortHash}-${part}`,
    notification,
    destination,
    shard,
    part,
    streams: new Map(),
    dirtySinceMs: Infinity,
    isUrgent: false,
    flushMs: acknowledgementFlushMs,
    saving: null,
    notBeforeMs: 0,
    failures: 0,
    writeError: "",
    bytes: 0,
    ownDigests: [],
    waitsFor: null,
  };
}

/** Moves the newer half of the streams to `to`, which is stored first: a crash in between leaves two copies, never none. */
export function splitDelivery(delivery: Delivery, to: Delivery): void {
  for (const [key, stream] of [...delivery.streams].slice(Math.ceil(delivery.streams.size / 2))) {
    delivery.streams.delete(key);
    to.streams.set(key, stream);
  }
  delivery.waitsFor = to;
}

/** True if the Delivery must be split. A single stream always fits (`queuedBytesMax`). */
export function isDeliveryOverfull(delivery: Delivery): boolean {
  return (delivery.bytes > deliveryBytesMax || hasLargeStreams(delivery)) && delivery.streams.size > 1;
}

export function hasSpaceForStream(delivery: Delivery): boolean {
  return delivery.bytes < fillBytes && !hasLargeStreams(delivery);
}

function hasLargeStreams({ bytes, streams }: Delivery): boolean {
  return bytes > Math.max(streams.size, 1) * sharedStreamBytesMax;
}

/**
 * The time to write the Delivery; Infinity if it is clean or must wait for a write. `isShuttingDown` makes every write urgent.
 */
export function getSaveDueMs(delivery: Delivery, { isShuttingDown }: { isShuttingDown: boolean }): number {
  if (delivery.saving !== null || delivery.dirtySinceMs === Infinity || delivery.waitsFor !== null) return Infinity;
  const quietMs = delivery.isUrgent || isShuttingDown ? 0 : delivery.flushMs;
  return Math.max(delivery.dirtySinceMs + quietMs, delivery.notBeforeMs);
}
