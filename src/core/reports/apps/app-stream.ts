import { openStream } from "../../delivery/stream/state.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { type ReportedAppRecord, appSubjectPrefix, getAppRecordKey } from "../../delivery/stream/reported-apps.ts";
import { type AppChange, countChangedBundles } from "./app-report-context.ts";
import { type AppRecords, listUnsettledRecords } from "./app-records.ts";
import { type ChangeBatch, isMassFailure } from "./batches.ts";

// Chooses the stream of a message about apps. Its subject is the key of the alert, and it holds the thread of a chat's message.

/** The stream of the open alert that lists all these failures as `expected`. */
export function findExpectingAlert(appRecords: AppRecords, changes: readonly AppChange[]): StreamState | undefined {
  const expects = ({ failure }: ReportedAppRecord) =>
    changes.every(
      (it) => it.event === "AppFailed" && failure?.cause === it.cause && failure.expected?.includes(getAppRecordKey(it.after)),
    );
  return appRecords.appStreams.find((it) => listUnsettledRecords(appRecords, it).some(expects));
}

/** The stream whose alert or message these changes continue, or else a stream that is named after their first app. */
export function selectAppStream(appRecords: AppRecords, batch: ChangeBatch): StreamState {
  const { event, appStream, changes } = batch;
  const [{ before, after, isUpdate = false }] = changes as [AppChange];
  const isOfOpenAlert = before?.record.failure !== undefined && (event !== "AppFailed" || isUpdate);
  const continues =
    appStream &&
    (listUnsettledRecords(appRecords, appStream).length === changes.length || event === "AppWaiting" || isOfOpenAlert);
  const known = continues ? appStream : findExpectingAlert(appRecords, changes);
  if (known !== undefined) return known;
  const { bundle } = after.identity;
  const isAlone =
    countChangedBundles(changes) === 1 &&
    !(event === "AppFailed" && isMassFailure(batch)) &&
    mayJoinOtherStages(appRecords, changes);
  const name = isAlone ? bundle : `${getAppRecordKey(after)}+${after.serial}`;
  return openStream(appRecords.state, { ...appRecords.identity, subject: appSubjectPrefix + name });
}

/**
 * True if the stream that is named after the app is free for these changes. The failures of its stages share that stream, and so
 * have one key. But nothing else may go into another stage's alert or message, and a manual edit never shares an alert with an
 * outage.
 */
function mayJoinOtherStages(appRecords: AppRecords, changes: readonly AppChange[]): boolean {
  const [{ event, after }] = changes as [AppChange];
  const stream = appRecords.appStreams.find((it) => it.identity.subject === appSubjectPrefix + after.identity.bundle);
  const own = new Set(changes.map((it) => getAppRecordKey(it.after)));
  const others = (stream === undefined ? [] : listUnsettledRecords(appRecords, stream)).filter(
    (it) => !own.has(getAppRecordKey(it)),
  );
  // An alert that other apps share is about one cause, and must not hide another.
  if (stream?.sharedAlert !== undefined && others.some((it) => it.failure?.cause !== after.failure?.cause)) return false;
  return others.every(({ failure }) => event === "AppFailed" && (failure === undefined || failure.harm === after.failure?.harm));
}
