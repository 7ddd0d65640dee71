import { adopt } from "./adopt.ts";
import type { DeliveryDocument } from "../stream/delivery-document.ts";
import type { DeliveryEffect } from "../stream/effect.ts";
import { type Delivery, digest, isOverfull, newDelivery, saveDueMs as deliveryDueMs, split } from "../stream/delivery.ts";
import { beginSave, bytesOf, saved, saveFailed, storeStreams } from "./delivery-write.ts";
import {
  markDirty,
  type DeliveryState,
  addDelivery,
  addRestored,
  closeStream,
  putDelivery,
  removeDelivery,
} from "../stream/state.ts";
import { hasUnreadError } from "./stored-errors.ts";
import { restoreStream } from "./stored-stream.ts";
import { isLater } from "../stream/stream.ts";

/** Writes of Deliveries in flight in one namespace. Each needs a connection, and a TLS handshake costs more than a write. */
export const savesInFlightMax = 8;

/** The result of writing or removing a Delivery. */
export type SaveInput =
  | { readonly kind: "saved"; readonly namespace: string; readonly name: string }
  | {
      readonly kind: "saveConflicted";
      readonly namespace: string;
      readonly name: string;
      readonly stored: DeliveryDocument | null;
    }
  | { readonly kind: "saveFailed"; readonly namespace: string; readonly name: string; readonly reason: string };

/**
 * Returns a `save` or `remove` for each Delivery (`Delivery`) that is due, the longest due first, up to `savesInFlightMax` in
 * each namespace. One write has all that has changed in the Delivery by then.
 */
export function saveDue(state: DeliveryState, now: number): DeliveryEffect[] {
  const roomIn = roomForSaves(state);
  const due = [...state.unwritten].filter((part) => deliveryDueMs(part, state) <= now);
  due.sort((one, other) => deliveryDueMs(one, state) - deliveryDueMs(other, state) || one.place - other.place);
  const chosen = [...Map.groupBy(due, (it) => it.namespace)].flatMap(([namespace, parts]) => parts.slice(0, roomIn(namespace)));
  return chosen.map((part) => save(state, part, now));
}

/** The next time when `saveDue` has a part to write; Infinity if there is none, or if a write must end first. */
export function saveDueMs(state: DeliveryState): number {
  const roomIn = roomForSaves(state);
  let next = Infinity;
  for (const part of state.unwritten) if (roomIn(part.namespace) > 0) next = Math.min(next, deliveryDueMs(part, state));
  return next;
}

/** Counts by namespace, so that writes which hang in one (on an admission webhook, for example) delay no other namespace. */
function roomForSaves({ unwritten }: DeliveryState): (namespace: string) => number {
  const inFlight = new Map<string, number>();
  for (const { saving, namespace } of unwritten) if (saving !== null) inFlight.set(namespace, (inFlight.get(namespace) ?? 0) + 1);
  return (namespace) => savesInFlightMax - (inFlight.get(namespace) ?? 0);
}

export function learnSave(state: DeliveryState, input: SaveInput, now: number): DeliveryEffect[] {
  const part = [...state.unwritten].find((it) => it.namespace === input.namespace && it.name === input.name);
  if (part === undefined) return [];
  const delivery = `${input.namespace}/${input.name}`;
  if (input.kind !== "saved") markDirty(state, part, { isUrgent: true, now });
  switch (input.kind) {
    case "saved": {
      const { failures } = part;
      saved(part);
      for (const stream of part.streams.values()) state.active.add(stream);
      for (const other of state.unwritten) if (other.after === part) other.after = null;
      if (part.dirtySinceMs === Infinity) state.unwritten.delete(part);
      if (part.streams.size === 0 && part.dirtySinceMs === Infinity) removeDelivery(state, part);
      return [{ kind: "note", note: { kind: "saved", delivery, failures } }];
    }
    case "saveFailed":
      saveFailed(part, input.reason, now);
      return [{ kind: "note", note: { kind: "saveFailed", delivery, reason: input.reason, failures: part.failures } }];
    case "saveConflicted": {
      const reason = input.stored === null ? "deleted" : "changed by another writer";
      adopt(state, { part, stored: input.stored }, now);
      saveFailed(part, reason, now);
      return [{ kind: "note", note: { kind: "saveConflicted", delivery, reason, failures: part.failures } }];
    }
  }
}

/** An overfull part is split. The new part is written first, and may be split again. The old part follows once that is stored. */
function save(state: DeliveryState, part: Delivery, now: number): DeliveryEffect {
  const texts = storeStreams(part);
  if (isOverfull(part)) return save(state, moveHalf(state, part, now), now);
  const document = beginSave(part, texts);
  if (part.streams.size > 0) return { kind: "save", document };
  return { kind: "remove", namespace: part.namespace, name: part.name };
}

/** Returns the new part. */
function moveHalf(state: DeliveryState, part: Delivery, now: number): Delivery {
  const to = addDelivery(state, part);
  split(part, to);
  for (const it of [to, part]) markDirty(state, it, { isUrgent: true, now });
  for (const key of to.streams.keys()) state.deliveryOf.set(key, to);
  return to;
}

/**
 * Restores the streams of a Delivery (see `addRestored`). A crash during a split leaves two copies of a stream. The older copy is
 * removed from its part, or it would come back once the later copy is gone.
 */
export function load(state: DeliveryState, { namespace, name, spec }: DeliveryDocument, now: number): void {
  const { notification, destination, part: number } = spec;
  const part = putDelivery(state, { ...newDelivery({ notification, destination, namespace, shard: state.shard }, number), name });
  for (const stream of spec.streams.flatMap((text) => restoreStream(text) ?? [])) {
    const known = state.streams.get(stream.key);
    if (known !== undefined && !isLater(stream, known)) {
      markDirty(state, part, { isUrgent: false, now });
      continue;
    }
    if (known !== undefined) closeStream(state, known, now);
    addRestored(state, { stream, part }, now);
  }
  // The Delivery has no usable stream, and may never get one. Marking it dirty leads to its removal.
  // One with an earlier version's errors is written again too, because viewers may read it.
  if (part.streams.size === 0 || spec.streams.some(hasUnreadError)) markDirty(state, part, { isUrgent: false, now });
  part.bytes = bytesOf(spec.streams);
  part.ours = [digest(spec.streams)];
}
