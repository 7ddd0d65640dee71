import { limits } from "../../limits.ts";
import { backoffMs } from "../stream/backoff.ts";
import type { DeliveryDocument } from "../stream/delivery-document.ts";
import { failureOf } from "./reported-failure.ts";
import { type Delivery, digest } from "../stream/delivery.ts";
import { type StreamState, isPending, isUnhurried } from "../stream/stream.ts";
import { storedNow, storeStream } from "./stored-stream.ts";
import { raiseRevision, beginWrite, confirmWrite } from "../stream/saves.ts";

/** Writes of a Delivery with unknown outcome whose content is remembered. More than a handful in a row is rare. */
const ownWritesMax = 8;

/** Serializes the part's streams in order, and updates their revisions and `part.bytes`. */
export function storeStreams(part: Delivery): readonly string[] {
  const texts = [...part.streams.values()].map((stream) => {
    // A moved stream keeps its revision, so that this copy never looks later than the other shard's copy.
    if (stream.orphanedFor !== "moved") raiseRevision(stream, stream.revision + 1);
    return storeStream(stream);
  });
  part.bytes = bytesOf(texts);
  return texts;
}

/** UTF-8. */
export function bytesOf(texts: readonly string[]): number {
  return texts.reduce((sum, text) => sum + Buffer.byteLength(text), 0);
}

/** Begins a write of the texts from `storeStreams`. Returns the document, and keeps its intents in `part.saving`. */
export function beginSave(part: Delivery, texts: readonly string[]): DeliveryDocument {
  const saving = new Map<string, StreamState["stored"]>();
  for (const [key, stream] of part.streams) {
    const written = storedNow(stream);
    saving.set(key, written);
    beginWrite(stream, written);
  }
  part.saving = saving;
  part.dirtySinceMs = Infinity;
  part.isUrgent = false;
  part.ours = [...part.ours.slice(1 - ownWritesMax), digest(texts)];
  const streams = [...part.streams.values()];
  const lastSentMs = Math.max(0, ...streams.map((it) => it.lastSentMs));
  const failures = streams.map(failureOf).filter((it) => it !== "");
  return {
    namespace: part.namespace,
    name: part.name,
    spec: {
      notification: part.notification,
      destination: part.destination,
      shard: part.shard,
      part: part.part,
      streamCount: streams.length,
      // The message of an unhurried stream will have arrived long before the next write.
      pending: streams.filter((it) => isPending(it) && !isUnhurried(it)).length,
      failing: failures.length,
      abandoned: streams.reduce((sum, it) => sum + it.dropped, 0),
      lastSentTime: lastSentMs === 0 ? "" : new Date(lastSentMs).toISOString(),
      lastError: failures[0] ?? "",
      streams: texts,
    },
  };
}

/** Records a successful write. Its intents cover the streams' messages from now on. */
export function saved(part: Delivery): void {
  for (const [key, stored] of part.saving ?? []) {
    const stream = part.streams.get(key);
    if (stream !== undefined) confirmWrite(stream, stored);
  }
  part.saving = null;
  part.failures = 0;
  part.refusal = "";
  part.notBeforeMs = 0;
}

/** Delays the retry of a write that is not known to be stored. Messages that depend on it keep waiting. */
export function saveFailed(part: Delivery, reason: string, now: number): void {
  part.saving = null;
  part.failures += 1;
  part.refusal = reason;
  part.notBeforeMs = now + backoffMs(part.failures, part.name, { minMs: limits.saveRetryMinMs, maxMs: limits.saveRetryMaxMs });
}
