import { acknowledgementFlushMs } from "../../delivery/stream/delivery.ts";
import { type DeliveryState, closeStream, markUnsaved, streamsNamed } from "../../delivery/stream/state.ts";
import { type StreamIdentity, type StreamState, gitRepoNameOf, streamKey } from "../../delivery/stream/stream.ts";
import { type ToldApp, appPrefix, isUnsettled, putApps } from "../../delivery/stream/told-apps.ts";
import type { Rule } from "../../notification/rule.ts";
import type { Alarm } from "../../verdict/alarm.ts";

/** An app's record, and the stream that has it. */
export interface Held {
  readonly record: ToldApp;
  readonly stream: StreamState;
}

/** All that one rule has told of one GitRepo's apps (see delivery/stream/told-apps.ts). */
export interface HeldApps {
  readonly state: DeliveryState;
  readonly rule: Rule;
  /** The identity of the GitRepo's own stream. */
  readonly identity: StreamIdentity;
  /** Absent if that stream has ended with its GitRepo. */
  readonly own: StreamState | undefined;
  readonly holders: readonly StreamState[];
  /** The record that counts, by bundle. */
  readonly byBundle: Map<string, Held>;
}

export function heldApps(state: DeliveryState, { rule, identity: some }: { rule: Rule; identity: StreamIdentity }): HeldApps {
  const identity = { ...some, subject: "" };
  const key = streamKey(identity);
  const own = state.streams.get(key);
  const holders = streamsNamed(state, gitRepoNameOf({ identity })).filter((it) => it.key.startsWith(`${key}:${appPrefix}`));
  const byBundle = new Map<string, Held>();
  for (const stream of own === undefined ? holders : [own, ...holders])
    for (const [bundle, record] of stream.apps?.records ?? [])
      if (record.serial >= (byBundle.get(bundle)?.record.serial ?? 0)) byBundle.set(bundle, { record, stream });
  return { state, rule, identity, own, holders, byBundle };
}

/** The records for which the receiver expects another message in this stream. */
export function unsettledIn({ byBundle }: HeldApps, stream: StreamState): readonly ToldApp[] {
  return [...(stream.apps?.records ?? [])].flatMap(([bundle, record]) =>
    isUnsettled(record) && byBundle.get(bundle)?.stream === stream ? record : [],
  );
}

/** Puts records into a stream, or without one into the streams that have their apps. */
export function keep(held: HeldApps, { records, into }: { records: readonly ToldApp[]; into?: StreamState }, now: number): void {
  const homes = Map.groupBy(records, (it) => into ?? held.byBundle.get(it.identity.bundle)?.stream ?? held.own);
  for (const [stream, same] of homes) {
    if (stream === undefined) continue;
    putApps(stream, same);
    markUnsaved(held.state, stream, { isUrgent: false, now });
    for (const record of same) held.byBundle.set(record.identity.bundle, { record, stream });
  }
}

const holdingRules = new WeakMap<Rule, Rule>();

/**
 * The rule for a stream that holds apps. Its messages cannot be made again from Fleet's objects, because the records have gone on. So
 * they are all stored and sent, as under `order: every`, unless `tell` replaces one.
 */
export function holdingRule(rule: Rule): Rule {
  const known = holdingRules.get(rule) ?? { ...rule, order: "every" };
  holdingRules.set(rule, known);
  return known;
}

/** The pause before a stream that has nothing left to say is looked at again. Its Delivery is written by then. */
const releasePauseMs = 5_000;

/** Hands the records of finished streams back to the GitRepo's own, and closes those streams once that is stored. */
export function release(held: HeldApps, alarm: Alarm): void {
  const { state, own, holders } = held;
  const { now } = alarm;
  if (own === undefined) return;
  // A change that can wait for an hour is none of these records.
  const isStored = ({ key }: StreamState) => {
    const { saving = null, dirtySinceMs = Infinity, flushMs = 0, isUrgent = false } = state.deliveryOf.get(key) ?? {};
    return saving === null && !isUrgent && (dirtySinceMs === Infinity || flushMs > acknowledgementFlushMs);
  };
  for (const stream of holders) {
    if (stream.queue.length > 0 || unsettledIn(held, stream).length > 0) continue;
    const records = [...(stream.apps?.records.values() ?? [])].filter((it) => {
      const { bundle } = it.identity;
      return held.byBundle.get(bundle)?.stream === stream && own.apps?.records.get(bundle) !== it;
    });
    if (records.length > 0) keep(held, { records, into: own }, now);
    // A stream that is opened again starts numbering at the current second, and must not reuse a number.
    if (isStored(own) && now > stream.sequence * 1_000) closeStream(state, stream, now);
    else alarm.passed(now + releasePauseMs);
  }
  const gone = holders.length > 0 ? [] : [...held.byBundle].flatMap(([bundle, it]) => (it.record.isGone === true ? bundle : []));
  if (gone.length > 0) putApps(own, [], gone);
}
