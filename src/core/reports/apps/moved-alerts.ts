import { listStreamsAtPager } from "../../delivery/sending/alert-resolves.ts";
import { type HeadMessage, newUnsharedAlert } from "../../delivery/sending/joining.ts";
import { type SharedAlert, setSharedAlert } from "../../delivery/stream/siblings.ts";
import { type DeliveryState, markUnsaved } from "../../delivery/stream/state.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { isAppStream, isAppUnsettled, getAppRecordKey } from "../../delivery/stream/reported-apps.ts";
import { isWebhook } from "../../destination/kinds.ts";
import { toShortHash } from "../../fleet/short-hash.ts";
import { listAlertKeys } from "./alert-keys.ts";
import type { AppChange, AppReportContext } from "./app-report-context.ts";
import type { ChangeBatch } from "./batches.ts";

// A changed target or label can move a failing app to another stream with the same pager. The outage has already paged, so the
// new stream shares the previous stream's alert, and becomes responsible for resolving it (`delivery/sending/alert-resolves.ts`).

export interface AlertOpening extends HeadMessage {
  readonly changes: readonly AppChange[];
}

/** True if the failure ends only because the app, or a cluster on which it has failed, has left the stream. */
export function mayHaveMoved({ before, after, context, details }: AppChange): boolean {
  if (details?.removal === "unreported") return true;
  if (context === undefined) return false;
  const clusters = context.getBundle(getAppRecordKey(after))?.clusters() ?? [];
  const present = new Set(clusters.map((it) => toShortHash(it.key)));
  return before?.record.failure?.clusters?.some((it) => !present.has(it)) === true;
}

/** The alert that is open at the pager for this outage; undefined if there is none. */
export function takeOverAlert(state: DeliveryState, opening: AlertOpening): SharedAlert | undefined {
  const { config } = opening.rule;
  // A webhook with `followUp`, such as an issue tracker, keeps its issue in one stream's thread, which cannot be taken over.
  if (!isWebhook(config) || config.followUp !== null) return undefined;
  const others = listStreamsAtPager(state, opening).filter((it) => isAppStream(it.identity));
  // The stream itself counts if the app has come back before its resolve was sent.
  const previousStreams = opening.changes.map(
    (change) =>
      [opening.stream, ...others].find((it) => waitsToResolve(it, change)) ?? others.find((it) => hasAlertOpen(it, change)),
  );
  const [previous] = previousStreams;
  // If one of the apps has no open alert, its failure is new and must page.
  if (previous === undefined || previousStreams.includes(undefined)) return undefined;
  // The previous stream has already queued the resolve. The alert's key and id are then taken from that message.
  const resolve = previous.queue[0]?.appUpdate;
  if (resolve?.mayHaveMoved === true && resolve.cause !== undefined)
    return { ...newUnsharedAlert(opening, resolve.alertKey), id: resolve.cause };
  // Otherwise the previous stream still has the alert open, and both streams share it from now on.
  const [ownKey] = listAlertKeys(previous, { isEscalated: false, endsFailure: false });
  const alert = previous.sharedAlert ?? newUnsharedAlert(opening, ownKey);
  setSharedAlert(previous, alert);
  markUnsaved(state, previous, { isUrgent: true, now: opening.message.createdMs });
  return { ...alert, escalations: undefined };
}

/** An alert that is taken over does not page. So the apps that are about to fail must not join it, and need their own alert. */
export function dropExpectedIfMoved(batch: ChangeBatch, { appRecords: { state, rule }, stream }: AppReportContext): ChangeBatch {
  if (batch.event !== "AppFailed" || batch.expected.length === 0) return batch;
  const others = listStreamsAtPager(state, { stream, rule }).filter((it) => isAppStream(it.identity));
  const hasPaged = (change: AppChange) => others.some((it) => waitsToResolve(it, change) || hasAlertOpen(it, change));
  return batch.changes.every(hasPaged) ? { ...batch, expected: [] } : batch;
}

/** An alert with a new key, if another stream has taken over an alert with this stream's own key; otherwise undefined. */
export function avoidTakenKey(state: DeliveryState, opening: HeadMessage): SharedAlert | undefined {
  const isTaken = listStreamsAtPager(state, opening).some((it) => it.sharedAlert?.key === opening.message.appUpdate?.alertKey);
  return isTaken ? newUnsharedAlert(opening) : undefined;
}

/** True if the stream's next message is an unsent resolve of this app's failure, queued because the app may have moved. */
function waitsToResolve({ queue, head }: StreamState, { after }: AppChange): boolean {
  const resolve = queue[0]?.appUpdate;
  if (resolve?.mayHaveMoved !== true || head.sentMs > 0) return false;
  return resolve.harm === after.failure?.harm && resolve.listed.some((it) => it.bundle === after.identity.bundle);
}

/** True if the stream's alert is about the same app on the same clusters. */
function hasAlertOpen({ apps }: StreamState, { after: { identity, failure } }: AppChange): boolean {
  return [...(apps?.records.values() ?? [])].some((record) => {
    const open = record.identity.bundle === identity.bundle && isAppUnsettled(record) ? record.failure : undefined;
    if (open === undefined || open.harm !== failure?.harm || open.isEscalated === true) return false;
    return failure?.clusters?.every((it) => open.clusters?.includes(it)) === true;
  });
}
