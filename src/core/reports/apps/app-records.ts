import { acknowledgementFlushMs } from "../../delivery/stream/delivery.ts";
import { type DeliveryState, closeStream, markUnsaved, listStreamsByName } from "../../delivery/stream/state.ts";
import { type StreamIdentity, type StreamState, getStreamGitRepoName, toStreamKey } from "../../delivery/stream/stream.ts";
import {
  type ReportedAppRecord,
  appSubjectPrefix,
  isAppUnsettled,
  putAppRecords,
  getAppRecordKey,
} from "../../delivery/stream/reported-apps.ts";
import { type Rule, withOrderEvery } from "../../notification/rule.ts";
import type { WakeTimer } from "../../verdict/wake-timer.ts";

/** An app's record, and the stream that has it. */
export interface RecordInStream {
  readonly record: ReportedAppRecord;
  readonly stream: StreamState;
}

/** Everything that one rule has reported about one GitRepo's apps (see `delivery/stream/reported-apps.ts`). */
export interface AppRecords {
  readonly state: DeliveryState;
  readonly rule: Rule;
  /** The identity of the GitRepo's own stream. */
  readonly identity: StreamIdentity;
  /** The GitRepo's own stream. Absent if it has ended with its GitRepo. */
  readonly own: StreamState | undefined;
  /** The streams of the apps that have a queued message, an open alert or a rollout that is reported as in progress. */
  readonly appStreams: readonly StreamState[];
  /** The newest record for each `getAppRecordKey`, which is the one with the greatest `serial`. */
  readonly byKey: Map<string, RecordInStream>;
}

export function collectAppRecords(
  state: DeliveryState,
  { rule, identity: anyIdentity }: { rule: Rule; identity: StreamIdentity },
): AppRecords {
  const identity = { ...anyIdentity, subject: "" };
  const key = toStreamKey(identity);
  const own = state.streams.get(key);
  const appStreams = listStreamsByName(state, getStreamGitRepoName({ identity })).filter((it) =>
    it.key.startsWith(`${key}:${appSubjectPrefix}`),
  );
  const byKey = new Map<string, RecordInStream>();
  for (const stream of own === undefined ? appStreams : [own, ...appStreams])
    for (const [name, record] of stream.apps?.records ?? [])
      if (record.serial >= (byKey.get(name)?.record.serial ?? 0)) byKey.set(name, { record, stream });
  return { state, rule, identity, own, appStreams, byKey };
}

/** The records for which the receiver expects another message in this stream. */
export function listUnsettledRecords({ byKey }: AppRecords, stream: StreamState): readonly ReportedAppRecord[] {
  return [...(stream.apps?.records ?? [])].flatMap(([key, record]) =>
    isAppUnsettled(record) && byKey.get(key)?.stream === stream ? record : [],
  );
}

/** Puts records into the stream `into`. By default each stays in the stream that has it, and a new one goes to `own`. */
export function storeAppRecords(
  appRecords: AppRecords,
  { records, into }: { records: readonly ReportedAppRecord[]; into?: StreamState },
  now: number,
): void {
  const byStream = Map.groupBy(records, (it) => into ?? appRecords.byKey.get(getAppRecordKey(it))?.stream ?? appRecords.own);
  for (const [stream, same] of byStream) {
    if (stream === undefined) continue;
    putAppRecords(stream, same);
    markUnsaved(appRecords.state, stream, { isUrgent: false, now });
    for (const record of same) appRecords.byKey.set(getAppRecordKey(record), { record, stream });
  }
}

/**
 * The rule for an app's stream. Its messages cannot be recreated from Fleet's objects, because the records count them as
 * reported. So they are all stored and sent, as under `order: every`, unless `queueBatch` replaces one.
 */
export function toAppStreamRule(rule: Rule): Rule {
  return withOrderEvery(rule);
}

/** The pause before the next try to close a finished app stream. The Delivery with its records is written by then. */
const releasePauseMs = 5_000;

/** Moves the records of finished app streams to the GitRepo's own stream, and closes the app streams once the move is stored. */
export function closeFinishedAppStreams(appRecords: AppRecords, timer: WakeTimer): void {
  const { state, own, appStreams } = appRecords;
  const { now } = timer;
  if (own === undefined) return;
  // Records are saved within `acknowledgementFlushMs`. An unsaved change that may wait longer is about something else.
  const isStored = ({ key }: StreamState) => {
    const { saving = null, dirtySinceMs = Infinity, flushMs = 0, isUrgent = false } = state.deliveryByStream.get(key) ?? {};
    const mayHaveUnsavedRecords = dirtySinceMs !== Infinity && flushMs <= acknowledgementFlushMs;
    return saving === null && !isUrgent && !mayHaveUnsavedRecords;
  };
  for (const stream of appStreams) {
    if (stream.queue.length > 0 || listUnsettledRecords(appRecords, stream).length > 0) continue;
    const records = [...(stream.apps?.records.values() ?? [])].filter((it) => {
      const key = getAppRecordKey(it);
      return appRecords.byKey.get(key)?.stream === stream && own.apps?.records.get(key) !== it;
    });
    if (records.length > 0) storeAppRecords(appRecords, { records, into: own }, now);
    // A stream that is opened again starts numbering at the current second, and must not reuse a number.
    if (isStored(own) && now > stream.sequence * 1_000) closeStream(state, stream, now);
    else timer.hasPassed(now + releasePauseMs);
  }
  // The record of a removed app only overrides older records in app streams, so it is dropped once no app stream is left.
  const gone = appStreams.length > 0 ? [] : [...appRecords.byKey].flatMap(([key, it]) => (it.record.isGone === true ? key : []));
  if (gone.length > 0) putAppRecords(own, [], gone);
}
