import { emptyLedger } from "../../pull-requests/ledger.ts";
import { repositoryKeyOf } from "../../git/parse-repository.ts";
import { type HostAccount, accountKey, areOnOneHost } from "../../destination/account.ts";
import { orphan } from "./orphan.ts";
import { withdrawWaiting, dropQueue } from "../../delivery/stream/queue.ts";
import { type DeliveryState, addStream, closeStream } from "../../delivery/stream/state.ts";
import { cleanupIdentityOf, writerOf } from "../../delivery/stream/cleanup-identity.ts";
import { becomeQueued } from "../../delivery/stream/front.ts";
import { type StreamState, streamKey } from "../../delivery/stream/stream.ts";
import { recordJournal } from "../../delivery/stream/observed.ts";
import { closePositions } from "../../delivery/stream/received.ts";
import { replaceAccount } from "../../delivery/stream/attachment.ts";

/**
 * Hands the pending marks to a cleanup stream, because the stream writes to another place from now on. The cleanup stream closes
 * them like any orphan, so new messages need not wait: the stream treats them as closed. Do not call while a message is in
 * flight.
 */
export function handMarksToCleanup(state: DeliveryState, stream: StreamState, now: number): void {
  const delivery = state.deliveryOf.get(stream.key);
  if (delivery === undefined) throw new Error(`stream ${stream.key} is not in any Delivery`);
  const place = `${stream.destinationType} ${stream.markName} ${repositoryKeyOf(stream.repo)}`;
  const identity = cleanupIdentityOf(stream.identity, place);
  const cleanup: StreamState = { ...stream, identity, key: streamKey(identity), rolloutMemory: "", ledger: emptyLedger };
  const former = state.streams.get(cleanup.key);
  if (former !== undefined) {
    const own = new Set(cleanup.journal.turns.flatMap((it) => (it.shows === "" ? [] : [it.commit])));
    const others = former.journal.turns.filter((it) => !own.has(it.commit));
    recordJournal(cleanup, {
      ...cleanup.journal,
      turns: [...others, ...cleanup.journal.turns.filter((it) => own.has(it.commit))],
    });
    // A muted stream may have queued a message that closes only its own marks. `orphan` makes a new one for both streams.
    withdrawWaiting(cleanup);
    closeStream(state, former, now);
  }
  // Use the same Delivery, so that one write stores both streams.
  addStream(state, cleanup, delivery);
  orphan(state, { stream: cleanup, reason: "unreported" }, now);
  closePositions(stream);
  dropQueue(stream);
}

/** Retries a refused cleanup stream, whose token may be outdated, with the destination's current account on the same server. */
export function changeAccount(state: DeliveryState, cleanup: StreamState, now: number): void {
  const successor = state.streams.get(writerOf(cleanup.key));
  if (
    successor === undefined ||
    isSame(successor.account, cleanup.account) ||
    !areOnOneHost([successor.account, cleanup.account])
  )
    return;
  replaceAccount(cleanup, successor.account);
  orphan(state, { stream: cleanup, reason: "unreported" }, now);
  becomeQueued(cleanup, now);
}

function isSame(one: HostAccount | null, other: HostAccount | null): boolean {
  return one === null || other === null ? one === other : accountKey(one) === accountKey(other);
}
