import { hash } from "node:crypto";
import { limits } from "../../limits.ts";
import type { NotificationIdentity } from "../../notification/rule.ts";
import type { StreamState } from "./stream.ts";

/**
 * One Delivery in memory, told in prose:
 *
 * A part is **clean**, or **dirty** since some moment. It is dirty in a hurry where a stream waits for its intent to be stored, else an
 * acknowledgement waits for a quiet moment. One write is out at a time (`saving`); what changes meanwhile makes the part dirty again. A failed
 * write is tried again with backoff, and nothing that depends on it is sent meanwhile.
 */
export interface Part {
  readonly namespace: string;
  readonly name: string;
  readonly notification: NotificationIdentity;
  readonly destination: string;
  readonly shard: string;
  readonly part: number;
  readonly streams: Map<string, StreamState>;
  dirtySinceMs: number;
  isUrgent: boolean;
  /** What the write that is out says of each stream, null where none is out. */
  saving: ReadonlyMap<string, StreamState["stored"]> | null;
  notBeforeMs: number;
  /** Writes that failed in a row, and why the last one did; 0 and "" after one that succeeded. */
  failures: number;
  refusal: string;
  /** Bytes of its streams' texts when they were last made: a full part takes no new streams. */
  bytes: number;
  /** Digests of what we know or may have stored ourselves: a conflict with that is no other process's word. */
  ours: readonly string[];
  /** The part that took streams from this one: it must be stored before this one is written without them. */
  after: Part | null;
}

/** A part takes new streams up to here; what its streams grow by later has the rest of `limits.deliveryBytesMax`. */
const fillBytes = limits.deliveryBytesMax / 2;

/** Names the content of a document's streams. */
export function digest(streams: readonly string[]): string {
  return hash("sha256", streams.join("\n"), "base64url");
}

/** What the streams of one group of parts have in common. */
export interface PartGroup {
  readonly notification: NotificationIdentity;
  readonly destination: string;
  readonly namespace: string;
  readonly shard: string;
}

/** Streams of one Notification × destination × GitRepo namespace × shard lie together. */
export function partGroup({ notification, destination, namespace, shard }: PartGroup): string {
  return [notification.kind, notification.namespace, notification.name, destination, namespace, shard].join("/");
}

export function newPart(group: PartGroup, part: number): Part {
  const { notification, destination, namespace, shard } = group;
  const shortHash = hash("sha256", partGroup(group), "hex").slice(0, 8);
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
    saving: null,
    notBeforeMs: 0,
    failures: 0,
    refusal: "",
    bytes: 0,
    ours: [],
    after: null,
  };
}

/** Moves the younger half of an overfull part's streams to a new part, which is stored first: a crash in between leaves two copies, never none. */
export function split(part: Part, to: Part, now: number): void {
  const keys = [...part.streams.keys()];
  for (const key of keys.slice(Math.ceil(keys.length / 2))) {
    const stream = part.streams.get(key);
    part.streams.delete(key);
    if (stream !== undefined) to.streams.set(key, stream);
  }
  part.after = to;
  markDirty(to, { isUrgent: true }, now);
  markDirty(part, { isUrgent: true }, now);
}

/** True where a part does not fit into one Delivery. A stream alone always does (`limits.queuedBytesMax`). */
export function isOverfull(part: Part): boolean {
  return part.bytes > limits.deliveryBytesMax && part.streams.size > 1;
}

export function hasSpace(part: Part): boolean {
  return part.bytes < fillBytes;
}

export function markDirty(part: Part, { isUrgent }: { isUrgent: boolean }, now: number): void {
  part.dirtySinceMs = Math.min(part.dirtySinceMs, now);
  part.isUrgent ||= isUrgent;
}

/** When the part may be written; Infinity where it is clean or a write is out. `isEnding`: at once. */
export function saveDueMs(part: Part, { isEnding }: { isEnding: boolean }): number {
  if (part.saving !== null || part.dirtySinceMs === Infinity || part.after !== null) return Infinity;
  const quietMs = part.isUrgent || isEnding ? 0 : limits.acknowledgementFlushMs;
  return Math.max(part.dirtySinceMs + quietMs, part.notBeforeMs);
}

/** True where something that was decided or learnt is not known to be stored. */
export function isUnwritten(part: Part): boolean {
  return part.dirtySinceMs !== Infinity || part.saving !== null;
}
