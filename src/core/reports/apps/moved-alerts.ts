import { streamsAtPager } from "../../delivery/sending/alert-ends.ts";
import { type Part, newAlert } from "../../delivery/sending/joining.ts";
import { type SharedAlert, noteSharedAlert } from "../../delivery/stream/siblings.ts";
import { type DeliveryState, markUnsaved } from "../../delivery/stream/state.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { isAppStream, isUnsettled, recordKeyOf } from "../../delivery/stream/told-apps.ts";
import { isWebhook } from "../../destination/kinds.ts";
import { shortHash } from "../../fleet/short-hash.ts";
import { alertKeysOf } from "./alert-keys.ts";
import type { AppChange, AppPass } from "./app-pass.ts";
import type { Batch } from "./batches.ts";

// A changed target or label can move a failing app to another stream with the same pager. The outage has paged already, so the
// new stream shares the former one's alert. The former stream then leaves the resolve to it (delivery/sending/alert-ends.ts).

export interface Opening extends Part {
  readonly changes: readonly AppChange[];
}

/** True if the failure ends only because the app, or a cluster on which it has failed, has left the stream. */
export function mayHaveMoved({ before, after, pass, details }: AppChange): boolean {
  if (details?.removal === "unreported") return true;
  if (pass === undefined) return false;
  const clusters = pass.bundleOf(recordKeyOf(after))?.clusters() ?? [];
  const present = new Set(clusters.map((it) => shortHash(it.key)));
  return before?.record.failure?.clusters?.some((it) => !present.has(it)) === true;
}

/** The alert that is open at the pager for this outage; undefined if there is none. */
export function takeOverAlert(state: DeliveryState, opening: Opening): SharedAlert | undefined {
  const { config } = opening.rule;
  // An issue belongs to the thread of one stream.
  if (!isWebhook(config) || config.followUp !== null) return undefined;
  const others = streamsAtPager(state, opening).filter((it) => isAppStream(it.identity));
  // The stream itself counts if the app has come back before its resolve was sent.
  const formers = opening.changes.map(
    (change) =>
      [opening.stream, ...others].find((it) => waitsToResolve(it, change)) ?? others.find((it) => hasAlertOpen(it, change)),
  );
  const [former] = formers;
  if (former === undefined || formers.includes(undefined)) return undefined;
  const end = former.queue[0]?.appNews;
  if (end?.mayHaveMoved === true && end.cause !== undefined) return { ...newAlert(opening, end.alertKey), id: end.cause };
  const [ownKey] = alertKeysOf(former, { isEscalated: false, endsFailure: false });
  const alert = former.sharedAlert ?? newAlert(opening, ownKey);
  noteSharedAlert(former, alert);
  markUnsaved(state, former, { isUrgent: true, now: opening.message.createdMs });
  return { ...alert, escalations: undefined };
}

/** An alert that is taken over pages nobody. So the apps that are about to fail must not join it, and need their own. */
export function withoutExpectedIfMoved(batch: Batch, { appRecords: { state, rule }, stream }: AppPass): Batch {
  if (batch.event !== "AppFailed" || batch.expected.length === 0) return batch;
  const others = streamsAtPager(state, { stream, rule }).filter((it) => isAppStream(it.identity));
  const hasPaged = (change: AppChange) => others.some((it) => waitsToResolve(it, change) || hasAlertOpen(it, change));
  return batch.changes.every(hasPaged) ? { ...batch, expected: [] } : batch;
}

/** An alert with a new key, if another stream has taken over an alert with this stream's own key; otherwise undefined. */
export function avoidTakenKey(state: DeliveryState, part: Part): SharedAlert | undefined {
  const isTaken = streamsAtPager(state, part).some((it) => it.sharedAlert?.key === part.message.appNews?.alertKey);
  return isTaken ? newAlert(part) : undefined;
}

function waitsToResolve({ queue, front }: StreamState, { after }: AppChange): boolean {
  const end = queue[0]?.appNews;
  if (end?.mayHaveMoved !== true || front.leftMs > 0) return false;
  return end.harm === after.failure?.harm && end.listed.some((it) => it.bundle === after.identity.bundle);
}

/** True if the stream's alert is about the same app on the same clusters. */
function hasAlertOpen({ apps }: StreamState, { after: { identity, failure } }: AppChange): boolean {
  return [...(apps?.records.values() ?? [])].some((record) => {
    const open = record.identity.bundle === identity.bundle && isUnsettled(record) ? record.failure : undefined;
    if (open === undefined || open.harm !== failure?.harm || open.isEscalated === true) return false;
    return failure?.clusters?.every((it) => open.clusters?.includes(it)) === true;
  });
}
