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
import { hasUnreadError } from "../../former/stream-errors.ts";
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
 * Returns a `save` or `remove` for each Delivery that is due, the longest due first, up to `savesInFlightMax` in
 * each namespace. One write has all that has changed in the Delivery by then.
 */
export function saveDue(state: DeliveryState, now: number): DeliveryEffect[] {
  const roomIn = roomForSaves(state);
  const due = [...state.unwritten].filter((delivery) => deliveryDueMs(delivery, state) <= now);
  due.sort((one, other) => deliveryDueMs(one, state) - deliveryDueMs(other, state) || one.place - other.place);
  const chosen = [...Map.groupBy(due, (it) => it.namespace)].flatMap(([namespace, deliveries]) =>
    deliveries.slice(0, roomIn(namespace)),
  );
  return chosen.map((delivery) => save(state, delivery, now));
}

/** The next time when `saveDue` has a Delivery to write; Infinity if there is none, or if a write must end first. */
export function saveDueMs(state: DeliveryState): number {
  const roomIn = roomForSaves(state);
  let next = Infinity;
  for (const delivery of state.unwritten)
    if (roomIn(delivery.namespace) > 0) next = Math.min(next, deliveryDueMs(delivery, state));
  return next;
}

/**
 * Returns a function that says how many more writes may begin in a namespace. Each namespace has a separate limit, so that writes
 * which hang there (on an admission webhook, for example) delay no other namespace.
 */
function roomForSaves({ unwritten }: DeliveryState): (namespace: string) => number {
  const inFlight = new Map<string, number>();
  for (const { saving, namespace } of unwritten) if (saving !== null) inFlight.set(namespace, (inFlight.get(namespace) ?? 0) + 1);
  return (namespace) => savesInFlightMax - (inFlight.get(namespace) ?? 0);
}

export function learnSave(state: DeliveryState, input: SaveInput, now: number): DeliveryEffect[] {
  const delivery = [...state.unwritten].find((it) => it.namespace === input.namespace && it.name === input.name);
  if (delivery === undefined) return [];
  const name = `${input.namespace}/${input.name}`;
  if (input.kind !== "saved") markDirty(state, delivery, { isUrgent: true, now });
  switch (input.kind) {
    case "saved": {
      const { failures } = delivery;
      saved(delivery);
      for (const stream of delivery.streams.values()) state.active.add(stream);
      for (const other of state.unwritten) if (other.after === delivery) other.after = null;
      if (delivery.dirtySinceMs === Infinity) state.unwritten.delete(delivery);
      if (delivery.streams.size === 0 && delivery.dirtySinceMs === Infinity) removeDelivery(state, delivery);
      return [{ kind: "note", note: { kind: "saved", delivery: name, failures } }];
    }
    case "saveFailed":
      saveFailed(delivery, input.reason, now);
      return [{ kind: "note", note: { kind: "saveFailed", delivery: name, reason: input.reason, failures: delivery.failures } }];
    case "saveConflicted": {
      const reason = input.stored === null ? "deleted" : "changed by another writer";
      adopt(state, { delivery, stored: input.stored }, now);
      saveFailed(delivery, reason, now);
      return [{ kind: "note", note: { kind: "saveConflicted", delivery: name, reason, failures: delivery.failures } }];
    }
  }
}

/**
 * Begins the write of a Delivery, or its removal if it is empty. An overfull Delivery is split: the new half is written first,
 * and may be split again. The old half follows once the new half is stored.
 */
function save(state: DeliveryState, delivery: Delivery, now: number): DeliveryEffect {
  const texts = storeStreams(delivery);
  if (isOverfull(delivery)) return save(state, moveHalf(state, delivery, now), now);
  const document = beginSave(delivery, texts);
  if (delivery.streams.size > 0) return { kind: "save", document };
  return { kind: "remove", namespace: delivery.namespace, name: delivery.name };
}

/** Moves half of the streams to a new Delivery, and returns the new Delivery. */
function moveHalf(state: DeliveryState, delivery: Delivery, now: number): Delivery {
  const to = addDelivery(state, delivery);
  split(delivery, to);
  for (const it of [to, delivery]) markDirty(state, it, { isUrgent: true, now });
  for (const key of to.streams.keys()) state.deliveryOf.set(key, to);
  return to;
}

/**
 * Restores the streams of a Delivery (see `addRestored`). A crash during a split leaves two copies of a stream. The older copy is
 * removed from its Delivery, or it would come back once the later copy is gone.
 */
export function load(state: DeliveryState, { namespace, name, spec }: DeliveryDocument, now: number): void {
  const { notification, destination, part: number } = spec;
  const delivery = putDelivery(state, {
    ...newDelivery({ notification, destination, namespace, shard: state.shard }, number),
    name,
  });
  for (const stream of spec.streams.flatMap((text) => restoreStream(text) ?? [])) {
    const known = state.streams.get(stream.key);
    if (known !== undefined && !isLater(stream, known)) {
      markDirty(state, delivery, { isUrgent: false, now });
      continue;
    }
    if (known !== undefined) closeStream(state, known, now);
    addRestored(state, { stream, delivery }, now);
  }
  // A Delivery without a usable stream may never get one, and marking it dirty leads to its removal. A Delivery with an earlier
  // version's unfiltered errors is written again too, because viewers may read it.
  if (delivery.streams.size === 0 || spec.streams.some(hasUnreadError)) markDirty(state, delivery, { isUrgent: false, now });
  delivery.bytes = bytesOf(spec.streams);
  delivery.ours = [digest(spec.streams)];
}
