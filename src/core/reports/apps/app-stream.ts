import { openStream } from "../../delivery/stream/state.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { type ReportedAppRecord, appSubjectPrefix, getAppRecordKey } from "../../delivery/stream/reported-apps.ts";
import { type AppChange, countChangedBundles } from "./app-report-context.ts";
import { type AppRecords, listUnsettledRecords } from "./app-records.ts";
import { type ChangeBatch, isMassFailure } from "./batches.ts";

// Chooses the stream for a message about apps. A pager's alert key is derived from the stream's subject, and a chat's thread is
// stored in the stream. So the recovery of an app must use the same stream as its failure.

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
  const followsUpAlert = before?.record.failure !== undefined && (event !== "AppFailed" || isUpdate);
  const coversAllApps = appStream !== undefined && listUnsettledRecords(appRecords, appStream).length === changes.length;
  // A batch about only some of the stream's apps leaves the stream, as when one of three deploying apps fails. It stays if it
  // only explains why the rollout is slow, or if it updates or resolves the stream's alert.
  const continues = appStream !== undefined && (coversAllApps || event === "AppWaiting" || followsUpAlert);
  const known = continues ? appStream : findExpectingAlert(appRecords, changes);
  if (known !== undefined) return known;
  const { bundle } = after.identity;
  // The alert of a mass failure may begin with one app, but the expected apps will join it.
  const isAboutOneApp = countChangedBundles(changes) === 1 && !(event === "AppFailed" && isMassFailure(batch));
  // The record's serial grows with each change, so a name such as `shop@prod+7` differs from those of the app's earlier streams.
  const name = isAboutOneApp && mayUseBundleStream(appRecords, changes) ? bundle : `${getAppRecordKey(after)}+${after.serial}`;
  return openStream(appRecords.state, { ...appRecords.identity, subject: appSubjectPrefix + name });
}

/**
 * True if these changes of one app may use the stream that is named after its bundle. If another stage of the app has an open
 * alert or message in that stream, only a failure may join it, so that the failures of all stages have one alert key.
 */
function mayUseBundleStream(appRecords: AppRecords, changes: readonly AppChange[]): boolean {
  const [{ event, after }] = changes as [AppChange];
  const stream = appRecords.appStreams.find((it) => it.identity.subject === appSubjectPrefix + after.identity.bundle);
  const own = new Set(changes.map((it) => getAppRecordKey(it.after)));
  const others = (stream === undefined ? [] : listUnsettledRecords(appRecords, stream)).filter(
    (it) => !own.has(getAppRecordKey(it)),
  );
  // An alert that other apps share is about one cause, and must not hide another.
  if (stream?.sharedAlert !== undefined && others.some((it) => it.failure?.cause !== after.failure?.cause)) return false;
  // `harm` must be equal, because a manual edit ("edited") never shares an alert with an outage ("down").
  return others.every(({ failure }) => event === "AppFailed" && (failure === undefined || failure.harm === after.failure?.harm));
}
