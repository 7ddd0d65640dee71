import { streamsAtPager } from "../../delivery/sending/alert-ends.ts";
import { type Part, newAlert } from "../../delivery/sending/joining.ts";
import { type SharedAlert, noteSharedAlert } from "../../delivery/stream/siblings.ts";
import { type DeliveryState, markUnsaved } from "../../delivery/stream/state.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { isAppStream, recordKeyOf } from "../../delivery/stream/told-apps.ts";
import { isWebhook } from "../../destination/kinds.ts";
import { shortHash } from "../../fleet/short-hash.ts";
import { alertKeysOf } from "./alert-keys.ts";
import type { AppChange } from "./app-pass.ts";
import { appRecordsOf, unsettledIn } from "./app-records.ts";

// A changed target or label can move a failing app to another stream with the same pager. The outage has paged already, so the
// new stream shares the former one's alert. The former stream then leaves the resolve to it (delivery/sending/alert-ends.ts).

export interface Opening extends Part {
  readonly changes: readonly AppChange[];
}

/** True if the failure ends only because the app, or a cluster on which it has failed, has left the stream. */
export function mayHaveMoved({ before, after, pass, details }: AppChange): boolean {
  if (details?.removal === "unreported") return true;
  const present = new Set(
    pass
      ?.bundleOf(recordKeyOf(after))
      ?.clusters()
      .map((it) => shortHash(it.key)),
  );
  return pass !== undefined && before?.record.failure?.clusters?.some((it) => !present.has(it)) === true;
}

/** The alert that is open at the pager for this outage; undefined if there is none. */
export function takeOverAlert(state: DeliveryState, opening: Opening): SharedAlert | undefined {
  const { config } = opening.rule;
  // An issue belongs to the thread of one stream.
  if (!isWebhook(config) || config.followUp !== null) return undefined;
  // The app has come back before its resolve was sent.
  const own = alertOfWaitingEnd(opening.stream, opening);
  if (own !== undefined) return own;
  for (const former of streamsAtPager(state, opening).filter((it) => isAppStream(it.identity))) {
    const alert = alertOfWaitingEnd(former, opening) ?? shareOpenAlert(state, former, opening);
    if (alert !== undefined) return { ...alert, escalations: undefined };
  }
  return undefined;
}

/** An alert with a new key, if another stream has taken over an alert with this stream's own key; otherwise undefined. */
export function avoidTakenKey(state: DeliveryState, part: Part): SharedAlert | undefined {
  const isTaken = streamsAtPager(state, part).some((it) => it.sharedAlert?.key === part.message.appNews?.alertKey);
  return isTaken ? newAlert(part) : undefined;
}

function alertOfWaitingEnd({ queue, front }: StreamState, opening: Opening): SharedAlert | undefined {
  const { cause, alertKey, harm, listed = [], mayHaveMoved: isOpen } = queue[0]?.appNews ?? {};
  if (isOpen !== true || cause === undefined || front.leftMs > 0) return undefined;
  const isEnded = ({ after }: AppChange) =>
    after.failure?.harm === harm && listed.some((it) => it.bundle === after.identity.bundle);
  return opening.changes.every(isEnded) ? { ...newAlert(opening, alertKey), id: cause } : undefined;
}

function shareOpenAlert(state: DeliveryState, former: StreamState, opening: Opening): SharedAlert | undefined {
  const records = unsettledIn(appRecordsOf(state, { rule: opening.rule, identity: former.identity }), former);
  const hasPaged = ({ after: { identity, failure } }: AppChange) =>
    records.some(({ identity: { bundle }, failure: open }) => {
      const isOnSameClusters = failure?.clusters?.every((it) => open?.clusters?.includes(it)) === true;
      return bundle === identity.bundle && open?.harm === failure?.harm && open?.isEscalated !== true && isOnSameClusters;
    });
  if (!opening.changes.every(hasPaged)) return undefined;
  const [ownKey] = alertKeysOf(former, { isEscalated: false, endsFailure: false });
  const alert = former.sharedAlert ?? newAlert(opening, ownKey);
  noteSharedAlert(former, alert);
  markUnsaved(state, former, { isUrgent: true, now: opening.message.createdMs });
  return alert;
}
