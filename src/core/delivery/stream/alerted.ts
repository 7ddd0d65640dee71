import type { Thread } from "../../message/webhook/webhook-thread.ts";
import { type Rule, authorOf } from "../../notification/rule.ts";
import { type Change, changeStream } from "./change.ts";

/** The room that a full queue leaves for these records in a Delivery. Beyond it, a further receiver is not remembered. */
const alertedBytesMax = 16_384;

/**
 * A webhook's receiver, as the way to make its rule again after an override is gone. The default's fields are not copied, because
 * a tenant may read its Deliveries.
 */
export interface AlertedReceiver {
  /** What each override wrote for the destination, the highest level first. It is checked again before it is used. */
  readonly overrides: readonly { readonly name: string; readonly written: { readonly webhook?: unknown } }[];
  /** Set if the first override has added the destination, so no default lies above it. */
  readonly isAdded?: true | undefined;
  readonly thread?: Thread | undefined;
}

export interface Alerted {
  /** The receivers that may have a failure whose end is not on its way yet. No two have the same `receiverKey`. */
  readonly alerted?: readonly AlertedReceiver[] | undefined;
}

const change: Change<Alerted> = changeStream;

export function receiverOf(rule: Rule): AlertedReceiver {
  const isAdded = authorOf(rule).name !== rule.notification.name;
  const writers = (rule.levels ?? []).flatMap(({ notification: { name }, written }) => (written ? { name, written } : []));
  return isAdded ? { overrides: writers, isAdded } : { overrides: writers.slice(1) };
}

/**
 * The names of the overrides that change the request. An edited address keeps its key: the former one may have been a mistake,
 * and its Secret may hold the new receiver's token by now.
 */
export function receiverKey({ overrides }: AlertedReceiver): string {
  return overrides.flatMap((it) => (it.written.webhook === undefined ? [] : it.name)).join(",");
}

export function noteAlerted(stream: Alerted, receiver: AlertedReceiver): void {
  const alerted = [...(stream.alerted ?? []).filter((it) => receiverKey(it) !== receiverKey(receiver)), receiver];
  if (Buffer.byteLength(JSON.stringify(alerted)) <= alertedBytesMax) change(stream, { alerted });
}

export function forgetAlerted(stream: Alerted): void {
  if (stream.alerted !== undefined) change(stream, { alerted: undefined });
}
