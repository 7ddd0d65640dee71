import { adoptConflictingWrite } from "./adopt.ts";
import type { DeliveryDocument } from "../stream/delivery-document.ts";
import type { DeliveryEffect } from "../stream/effect.ts";
import {
  type Delivery,
  digestStreams,
  isDeliveryOverfull,
  newDelivery,
  getSaveDueMs,
  splitDelivery,
} from "../stream/delivery.ts";
import { beginSave, sumUtf8Bytes, recordSaveSuccess, recordSaveFailure, storeStreams } from "./delivery-write.ts";
import {
  markDeliveryDirty,
  type DeliveryState,
  addDelivery,
  addRestoredStream,
  closeStream,
  putDelivery,
  removeDelivery,
} from "../stream/state.ts";
import { hasUnsanitizedError } from "../../legacy/stream-errors.ts";
import { restoreStream } from "./stored-stream.ts";
import { isNewerStreamCopy } from "../stream/stream.ts";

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
 * Returns a `save` or `remove` for each Delivery that is due, the most overdue first, up to `savesInFlightMax` in each
 * namespace. One write includes all of the Delivery's changes so far.
 */
export function startDueSaves(state: DeliveryState, now: number): DeliveryEffect[] {
  const countFreeSlots = createSaveSlotCounter(state);
  const due = [...state.unwritten].filter((delivery) => getSaveDueMs(delivery, state) <= now);
  due.sort((one, other) => getSaveDueMs(one, state) - getSaveDueMs(other, state) || one.order - other.order);
  const chosen = [...Map.groupBy(due, (it) => it.namespace)].flatMap(([namespace, deliveries]) =>
    deliveries.slice(0, countFreeSlots(namespace)),
  );
  return chosen.map((delivery) => startSave(state, delivery, now));
}

/** The next time when `startDueSaves` has a Delivery to write; Infinity if there is none, or if a write must finish first. */
export function getNextSaveMs(state: DeliveryState): number {
  const countFreeSlots = createSaveSlotCounter(state);
  let next = Infinity;
  for (const delivery of state.unwritten)
    if (countFreeSlots(delivery.namespace) > 0) next = Math.min(next, getSaveDueMs(delivery, state));
  return next;
}

/**
 * Returns a function that counts how many more writes may begin in a namespace. Each namespace has a separate limit, so that
 * writes which hang there (on an admission webhook, for example) delay no other namespace.
 */
function createSaveSlotCounter({ unwritten }: DeliveryState): (namespace: string) => number {
  const inFlight = new Map<string, number>();
  for (const { saving, namespace } of unwritten) if (saving !== null) inFlight.set(namespace, (inFlight.get(namespace) ?? 0) + 1);
  return (namespace) => savesInFlightMax - (inFlight.get(namespace) ?? 0);
}

export function handleSaveResult(state: DeliveryState, input: SaveInput, now: number): DeliveryEffect[] {
  const delivery = [...state.unwritten].find((it) => it.namespace === input.namespace && it.name === input.name);
  if (delivery === undefined) return [];
  const name = `${input.namespace}/${input.name}`;
  if (input.kind !== "saved") markDeliveryDirty(state, delivery, { isUrgent: true, now });
  switch (input.kind) {
    case "saved": {
      const { failures } = delivery;
      recordSaveSuccess(delivery);
      for (const stream of delivery.streams.values()) state.active.add(stream);
      for (const other of state.unwritten) if (other.waitsFor === delivery) other.waitsFor = null;
      if (delivery.dirtySinceMs === Infinity) state.unwritten.delete(delivery);
      if (delivery.streams.size === 0 && delivery.dirtySinceMs === Infinity) removeDelivery(state, delivery);
      return [{ kind: "note", note: { kind: "saved", delivery: name, failures } }];
    }
    case "saveFailed":
      recordSaveFailure(delivery, input.reason, now);
      return [{ kind: "note", note: { kind: "saveFailed", delivery: name, reason: input.reason, failures: delivery.failures } }];
    case "saveConflicted": {
      const reason = input.stored === null ? "deleted" : "changed by another writer";
      adoptConflictingWrite(state, { delivery, stored: input.stored }, now);
      recordSaveFailure(delivery, reason, now);
      return [{ kind: "note", note: { kind: "saveConflicted", delivery: name, reason, failures: delivery.failures } }];
    }
  }
}

/**
 * Begins the write of a Delivery, or its removal if it is empty. An overfull Delivery is split: the new half is written first,
 * and may be split again. The old half follows once the new half is stored.
 */
function startSave(state: DeliveryState, delivery: Delivery, now: number): DeliveryEffect {
  const texts = storeStreams(delivery);
  if (isDeliveryOverfull(delivery)) return startSave(state, moveHalf(state, delivery, now), now);
  const document = beginSave(delivery, texts);
  if (delivery.streams.size > 0) return { kind: "save", document };
  return { kind: "remove", namespace: delivery.namespace, name: delivery.name };
}

/** Moves half of the streams to a new Delivery, and returns the new Delivery. */
function moveHalf(state: DeliveryState, delivery: Delivery, now: number): Delivery {
  const created = addDelivery(state, delivery);
  splitDelivery(delivery, created);
  for (const it of [created, delivery]) markDeliveryDirty(state, it, { isUrgent: true, now });
  for (const key of created.streams.keys()) state.deliveryByStream.set(key, created);
  return created;
}

/**
 * Restores the streams of a Delivery (see `addRestoredStream`). A crash during a split leaves two copies of a stream. The older
 * copy is removed from its Delivery, or it would come back once the later copy is gone.
 */
export function loadDelivery(state: DeliveryState, { namespace, name, spec }: DeliveryDocument, now: number): void {
  const { notification, destination, part } = spec;
  const delivery = putDelivery(state, {
    ...newDelivery({ notification, destination, namespace, shard: state.shard }, part),
    name,
  });
  for (const stream of spec.streams.flatMap((text) => restoreStream(text) ?? [])) {
    const existing = state.streams.get(stream.key);
    if (existing !== undefined && !isNewerStreamCopy(stream, existing)) {
      markDeliveryDirty(state, delivery, { isUrgent: false, now });
      continue;
    }
    if (existing !== undefined) closeStream(state, existing, now);
    addRestoredStream(state, { stream, delivery }, now);
  }
  // A Delivery without a usable stream may never get one, and marking it dirty leads to its removal. A Delivery with an earlier
  // version's unfiltered errors is written again too, because viewers may read it.
  if (delivery.streams.size === 0 || spec.streams.some(hasUnsanitizedError))
    markDeliveryDirty(state, delivery, { isUrgent: false, now });
  delivery.bytes = sumUtf8Bytes(spec.streams);
  delivery.ownDigests = [digestStreams(spec.streams)];
}
