import { emptyLedger } from "../../pull-requests/ledger.ts";
import { parseRepositoryKey } from "../../git/parse-repository.ts";
import { type HostAccount, getAccountKey, areOnOneHost } from "../../destination/account.ts";
import { orphanStream } from "./orphan.ts";
import { withdrawWaitingMessages, dropQueue } from "../../delivery/stream/queue.ts";
import { type DeliveryState, addStream, closeStream } from "../../delivery/stream/state.ts";
import { toCleanupIdentity, getPublicStreamKey } from "../../delivery/stream/cleanup-identity.ts";
import { markHeadQueued } from "../../delivery/stream/queue-head.ts";
import { type StreamState, toStreamKey } from "../../delivery/stream/stream.ts";
import { recordJournal } from "../../delivery/stream/observed.ts";
import { closePositions } from "../../delivery/stream/received.ts";
import { replaceStreamAccount } from "../../delivery/stream/attachment.ts";

/**
 * Moves the pending marks to a cleanup stream, because the stream writes to another location from now on. The cleanup stream
 * closes them ("No longer reported", see `orphanStream`), so new messages need not wait. For example, when a status context is
 * renamed, it closes the pending statuses of the old context. Do not call while a message is in flight.
 */
export function moveMarksToCleanup(state: DeliveryState, stream: StreamState, now: number): void {
  const delivery = state.deliveryByStream.get(stream.key);
  if (delivery === undefined) throw new Error(`stream ${stream.key} is not in any Delivery`);
  const markLocation = `${stream.destinationType} ${stream.markName} ${parseRepositoryKey(stream.repo)}`;
  const identity = toCleanupIdentity(stream.identity, markLocation);
  const cleanup: StreamState = { ...stream, identity, key: toStreamKey(identity), rolloutMemory: "", ledger: emptyLedger };
  const existing = state.streams.get(cleanup.key);
  if (existing !== undefined) {
    // An earlier cleanup of this location is unfinished. Merge its commits with those that the stream has marked since.
    const marked = new Set(cleanup.journal.commits.flatMap((it) => (it.shows === "" ? [] : [it.commit])));
    const others = existing.journal.commits.filter((it) => !marked.has(it.commit));
    recordJournal(cleanup, {
      ...cleanup.journal,
      commits: [...others, ...cleanup.journal.commits.filter((it) => marked.has(it.commit))],
    });
    // A muted stream may have queued a message that closes only its own marks. `orphanStream` builds a new one for both streams.
    withdrawWaitingMessages(cleanup);
    closeStream(state, existing, now);
  }
  // Use the same Delivery, so that one write stores both streams.
  addStream(state, cleanup, delivery);
  orphanStream(state, { stream: cleanup, reason: "unreported" }, now);
  closePositions(stream);
  dropQueue(stream);
}

/** Retries a denied cleanup stream, whose token may be outdated, with the destination's current account on the same server. */
export function retryCleanupWithNewAccount(state: DeliveryState, cleanup: StreamState, now: number): void {
  const successor = state.streams.get(getPublicStreamKey(cleanup.key));
  if (
    successor === undefined ||
    isSameAccount(successor.account, cleanup.account) ||
    !areOnOneHost([successor.account, cleanup.account])
  )
    return;
  replaceStreamAccount(cleanup, successor.account);
  orphanStream(state, { stream: cleanup, reason: "unreported" }, now);
  markHeadQueued(cleanup, now);
}

function isSameAccount(one: HostAccount | null, other: HostAccount | null): boolean {
  return one === null || other === null ? one === other : getAccountKey(one) === getAccountKey(other);
}
