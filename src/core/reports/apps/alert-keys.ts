import type { StreamState } from "../../delivery/stream/stream.ts";
import { appPrefix } from "../../delivery/stream/told-apps.ts";
import { alertKeyOf } from "../../message/app-news.ts";
import type { Rule } from "../../notification/rule.ts";
import type { AppChange } from "./app-pass.ts";
import { type AppRecords, unsettledIn } from "./app-records.ts";
import { getsWholeEvent, templatesReading } from "../../destination/templates-reading.ts";

// An alert has the key of its apps' stream. A pager calls nobody for a key that is open already, so an outage that follows an
// edit by hand gets a second key. The app has not recovered, so the edit's alert stays open too, and both end together.

/** True if the stream has both keys open once these changes are reported. Call this before `keepRecords` stores them. */
export function isEscalated(appRecords: AppRecords, stream: StreamState, changes: readonly AppChange[]): boolean {
  const outgrowsEdit = ({ before, after }: AppChange) =>
    before?.stream === stream &&
    before.record.failure?.harm === "edited" &&
    before.record.failure.isUnreported !== true &&
    after.failure?.harm === "down";
  return (
    unsettledIn(appRecords, stream).some((it) => it.failure?.isEscalated === true) ||
    (changes.some(outgrowsEdit) && readsAlertKey(appRecords.rule))
  );
}

/** True if an outage has grown behind the stream's open alert, or has reached a further stage. Call this before `keepRecords` too. */
export function worsensAlert(appRecords: AppRecords, stream: StreamState, changes: readonly AppChange[]): boolean {
  const down = unsettledIn(appRecords, stream).filter((it) => it.failure?.harm === "down");
  const isFurtherStage = ({ event, before, after }: AppChange) =>
    event === "AppFailed" &&
    (before === undefined || !down.includes(before.record)) &&
    after.failure?.harm === "down" &&
    down.some((it) => it.identity.bundle === after.identity.bundle && it.failure?.cause !== after.failure?.cause);
  return changes.some((it) => it.isWorse === true || isFurtherStage(it));
}

/** True if the destination uses the alert's key. A chat does not, and would show the end of an alert with two keys twice. */
function readsAlertKey({ config }: Rule): boolean {
  return getsWholeEvent(config) || templatesReading("alertKey", config).length > 0;
}

/** The keys under which a message is sent, one copy for each. */
export function alertKeysOf({ identity }: StreamState, alert: { isEscalated: boolean; endsFailure: boolean }): readonly string[] {
  const name = identity.subject.slice(appPrefix.length);
  const [first, second] = [alertKeyOf(identity, name), alertKeyOf(identity, `${name}+down`)];
  if (!alert.isEscalated) return [first];
  return alert.endsFailure ? [first, second] : [second];
}
