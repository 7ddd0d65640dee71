import type { StreamState } from "../../delivery/stream/stream.ts";
import { appSubjectPrefix } from "../../delivery/stream/reported-apps.ts";
import { buildAlertKey } from "../../message/app-update.ts";
import type { Rule } from "../../notification/rule.ts";
import type { AppChange } from "./app-report-context.ts";
import { type AppRecords, listUnsettledRecords } from "./app-records.ts";
import { receivesWholeEvent, findTemplatesUsing } from "../../destination/template-usage.ts";

// An alert has the key of its apps' stream. A pager does not page for a key that is already open, so an outage that follows a
// manual edit gets a second key. The app has not recovered, so the edit's alert stays open too, and both are resolved together.

/** True if the stream has both keys open once these changes are reported. Call this before `storeAppRecords` stores them. */
export function isEscalated(appRecords: AppRecords, stream: StreamState, changes: readonly AppChange[]): boolean {
  const escalatesEdit = ({ before, after }: AppChange) =>
    before?.stream === stream &&
    before.record.failure?.harm === "edited" &&
    before.record.failure.isUnreported !== true &&
    after.failure?.harm === "down";
  return (
    listUnsettledRecords(appRecords, stream).some((it) => it.failure?.isEscalated === true) ||
    (changes.some(escalatesEdit) && readsAlertKey(appRecords.rule))
  );
}

/**
 * True if an outage has grown while the stream's alert is open, or has reached another stage. Also call this before
 * `storeAppRecords`.
 */
export function worsensAlert(appRecords: AppRecords, stream: StreamState, changes: readonly AppChange[]): boolean {
  const down = listUnsettledRecords(appRecords, stream).filter((it) => it.failure?.harm === "down");
  const isAdditionalStage = ({ event, before, after }: AppChange) =>
    event === "AppFailed" &&
    (before === undefined || !down.includes(before.record)) &&
    after.failure?.harm === "down" &&
    down.some((it) => it.identity.bundle === after.identity.bundle && it.failure?.cause !== after.failure?.cause);
  return changes.some((it) => it.isWorse === true || isAdditionalStage(it));
}

/**
 * True if the destination uses the alert's key. A chat does not, and would show the recovery twice for an alert with two keys.
 */
function readsAlertKey({ config }: Rule): boolean {
  return receivesWholeEvent(config) || findTemplatesUsing("alertKey", config).length > 0;
}

/** The keys under which a message is sent, one copy for each. */
export function listAlertKeys(
  { identity }: StreamState,
  alert: { isEscalated: boolean; endsFailure: boolean },
): readonly string[] {
  const name = identity.subject.slice(appSubjectPrefix.length);
  const first = buildAlertKey(identity, name);
  const second = buildAlertKey(identity, `${name}+down`);
  if (!alert.isEscalated) return [first];
  return alert.endsFailure ? [first, second] : [second];
}
