import { limits } from "../../limits.ts";
import { computeBackoffMs } from "../stream/backoff.ts";
import type { DeliveryDocument } from "../stream/delivery-document.ts";
import { getStreamFailure } from "./reported-failure.ts";
import { type Delivery, digestStreams } from "../stream/delivery.ts";
import { type StreamState, hasPendingMessages, canFlushLazily } from "../stream/stream.ts";
import { snapshotIntents, storeStream } from "./stored-stream.ts";
import { raiseRevision, beginStreamWrite, confirmStreamWrite } from "../stream/saves.ts";

/** The number of recent writes whose digests a Delivery keeps. More than a few unknown outcomes in a row are rare. */
const ownWritesMax = 8;

/** Serializes the Delivery's streams in order, and updates their revisions and `delivery.bytes`. */
export function storeStreams(delivery: Delivery): readonly string[] {
  const texts = [...delivery.streams.values()].map((stream) => {
    // A moved stream keeps its revision, so that this copy never looks later than the other shard's copy.
    if (stream.orphanedFor !== "moved") raiseRevision(stream, stream.revision + 1);
    return storeStream(stream);
  });
  delivery.bytes = sumUtf8Bytes(texts);
  return texts;
}

export function sumUtf8Bytes(texts: readonly string[]): number {
  return texts.reduce((sum, text) => sum + Buffer.byteLength(text), 0);
}

/** Begins a write of the texts from `storeStreams`. Returns the document, and keeps its intents in `delivery.saving`. */
export function beginSave(delivery: Delivery, texts: readonly string[]): DeliveryDocument {
  const saving = new Map<string, StreamState["stored"]>();
  for (const [key, stream] of delivery.streams) {
    const snapshot = snapshotIntents(stream);
    saving.set(key, snapshot);
    beginStreamWrite(stream, snapshot);
  }
  delivery.saving = saving;
  delivery.dirtySinceMs = Infinity;
  delivery.isUrgent = false;
  delivery.ownDigests = [...delivery.ownDigests.slice(1 - ownWritesMax), digestStreams(texts)];
  const streams = [...delivery.streams.values()];
  const lastSentMs = Math.max(0, ...streams.map((it) => it.lastSentMs));
  const failures = streams.map(getStreamFailure).filter((it) => it !== "");
  return {
    namespace: delivery.namespace,
    name: delivery.name,
    spec: {
      notification: delivery.notification,
      destination: delivery.destination,
      shard: delivery.shard,
      part: delivery.part,
      streamCount: streams.length,
      // A stream whose write is not urgent does not count as pending, because its message will have arrived long before the next
      // write.
      pending: streams.filter((it) => hasPendingMessages(it) && !canFlushLazily(it)).length,
      failing: failures.length,
      abandoned: streams.reduce((sum, it) => sum + it.dropped, 0),
      lastSentTime: lastSentMs === 0 ? "" : new Date(lastSentMs).toISOString(),
      lastError: failures[0] ?? "",
      streams: texts,
    },
  };
}

/** Records a successful write. Its intents cover the streams' messages from now on. */
export function recordSaveSuccess(delivery: Delivery): void {
  for (const [key, stored] of delivery.saving ?? []) {
    const stream = delivery.streams.get(key);
    if (stream !== undefined) confirmStreamWrite(stream, stored);
  }
  delivery.saving = null;
  delivery.failures = 0;
  delivery.writeError = "";
  delivery.notBeforeMs = 0;
}

/** Delays the retry of a write that is not known to be stored. Messages that depend on it keep waiting. */
export function recordSaveFailure(delivery: Delivery, reason: string, now: number): void {
  delivery.saving = null;
  delivery.failures += 1;
  delivery.writeError = reason;
  delivery.notBeforeMs =
    now + computeBackoffMs(delivery.failures, delivery.name, { minMs: limits.saveRetryMinMs, maxMs: limits.saveRetryMaxMs });
}
